/** Why a health check or the check of a network does not pass. */
import { type Message, say } from "../messages/mod.ts";

export const MISSES = [
  "silent",
  "refused",
  "no-http",
  "broken-off",
  "not-on-address",
  "status",
  "exit",
  "foreign-address",
  "bad-program",
  "bad-setting",
  "cannot-ask",
  "no-interface",
  "no-carrier",
  "no-neighbour",
  "no-gateway",
] as const;

/** Why an attempt did not pass. `detail` is a number, a name or an address. */
export interface Miss {
  code: (typeof MISSES)[number];
  detail: string;
}

export function missMessage(miss: Miss | undefined): Message {
  return miss === undefined
    ? say("miss.no-result")
    : { code: `miss.${miss.code}`, values: { detail: miss.detail } };
}
