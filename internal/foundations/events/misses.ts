/** Why a health check or the check of a network does not pass. */
import { type Message, say } from "../messages/mod.ts";

/**
 * What each miss shows. `answer`: the service has answered wrongly, so its process lives. `pass`: it
 * works, but not on this address. `inconclusive`: the check itself is at fault. `certain`: the kernel
 * is sure of it, so the check fails as soon as a second attempt confirms it.
 */
const MEANINGS = {
  silent: "no-answer",
  refused: "no-answer",
  "no-http": "answer",
  "broken-off": "answer",
  unexpected: "answer",
  "not-on-address": "pass",
  status: "answer",
  exit: "answer",
  "disk-full": "answer",
  "foreign-address": "inconclusive",
  "bad-program": "inconclusive",
  "bad-setting": "no-answer",
  "cannot-ask": "inconclusive",
  "no-interface": "certain",
  "no-carrier": "certain",
  "no-neighbour": "no-answer",
  "no-gateway": "no-answer",
} as const;

export const MISSES = Object.keys(MEANINGS) as Miss["code"][];

export function meaningOf(miss: Miss | undefined): (typeof MEANINGS)[Miss["code"]] {
  return miss === undefined ? "pass" : MEANINGS[miss.code];
}

/** Why an attempt did not pass. `detail` is a number, a name or an address. */
export interface Miss {
  code: keyof typeof MEANINGS;
  detail: string;
}

export function missMessage(miss: Miss | undefined): Message {
  return miss === undefined
    ? say("miss.no-result")
    : { code: `miss.${miss.code}`, values: { detail: miss.detail } };
}
