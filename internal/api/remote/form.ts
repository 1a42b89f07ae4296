import { printable } from "../../base/mod.ts";
import { type Dialect, jsonText } from "../route.ts";

const LONGEST_FAULT = 500;

/** `/remote/NAME`: parameters in the query or in a form, which wins. */
export const form: Dialect = {
  methods: ["GET", "POST"],
  read: (query, body) => ({ ...query, ...Object.fromEntries(new URLSearchParams(body)) }),
  unauthenticated: () => jsonText('{"notauthorized":"true"}', 401),
  denied: () => new Response("Permission denied", { status: 403 }),
  invalid({ path, message }) {
    const fault = printable(`${path.join(".")} ${message}`, LONGEST_FAULT);
    return new Response(`Invalid input data format: ${fault}`, { status: 400 });
  },
};
