import { printable } from "../../../foundations/base/mod.ts";
import { type Dialect, jsonText, Refusal } from "../route.ts";

const LONGEST_FAULT = 500;

/** `/remote/NAME`: parameters in the query or in a form, which wins. */
export const form: Dialect = {
  methods: ["GET", "POST"],
  read: (query, body) => ({ ...query, ...fields(body) }),
  unauthenticated: () => jsonText('{"notauthorized":"true"}', 401),
  denied: () => new Response("Permission denied", { status: 403 }),
  invalid({ path, message }) {
    const fault = printable(`${path.join(".")} ${message}`, LONGEST_FAULT);
    return new Response(`Invalid input data format: ${fault}`, { status: 400 });
  },
};

/** URLSearchParams would put replacement characters in the place of escapes that are no UTF-8. */
function fields(body: string): Record<string, string> {
  try {
    decodeURIComponent(body.replace(/%(?![0-9a-f]{2})/gi, ""));
  } catch {
    throw new Refusal("The request cannot be read: its form is not proper UTF-8");
  }
  return Object.fromEntries(new URLSearchParams(body));
}
