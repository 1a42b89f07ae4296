import type { Context } from "hono";
import { Limits } from "../../../foundations/base/mod.ts";
import { type OrderResult, Problem } from "../../../reports/status/mod.ts";
import type { CallerWorld, Dialect } from "../route.ts";
import type { PcsdWorld } from "../world.ts";
import { Feeds } from "./feeds.ts";
import { Guesses } from "./guesses.ts";
import { Kept } from "./kept.ts";
import { Sessions } from "./sessions.ts";

/** What lasts from one request to the next. */
export interface Site {
  sessions: Sessions;
  guesses: Guesses;
  feeds: Feeds;
  /** Answers of `muster look` that many ask for at once. */
  answers: Kept<string>;
  /** Changes, by the key that makes a retry harmless. */
  changes: Kept<{ digest: string; outcome: string }>;
  /** The daily commands that the page has started. */
  orders: Kept<OrderResult>;
  /** Only in a sandbox, which has neither passwords nor TLS: uses up the ticket of a one-time link. */
  redeem: ((ticket: string) => boolean) | null;
}

export function makeSite(world: PcsdWorld, redeem: Site["redeem"] = null): Site {
  return {
    sessions: new Sessions(world),
    guesses: new Guesses(),
    feeds: new Feeds(world),
    answers: new Kept(64, 1_000),
    changes: new Kept(Limits.pcsdRetryKeys, 3_600_000),
    orders: new Kept(64, 3_600_000),
    redeem,
  };
}

/** One request for the page, the API or the metrics. */
export interface WebRequest extends CallerWorld, Site {
  context: Context;
  /** Whether the caller, with the same groups, would still be let in. */
  stillValid(): Promise<boolean>;
}

/** Refusals are thrown, and then worded as JSON or as a page. */
export function throwing(method: "GET" | "POST", read: Dialect["read"]): Dialect {
  return {
    methods: [method],
    read,
    unauthenticated() {
      throw new Problem(
        401,
        "access",
        "You are not logged in",
        "Send 'Authorization: Bearer TOKEN'; POST /api/v1/tokens gives one.",
      );
    },
    denied() {
      throw notGranted();
    },
    invalid({ path, message }) {
      throw new Problem(
        400,
        "request",
        `${path.join(".") || "input"}: ${message}`.slice(0, 500),
        "See /api/docs for the parameters of this request.",
      );
    },
  };
}

export function notGranted(): Problem {
  return new Problem(
    403,
    "access",
    "You do not have pcsd's permission for this",
    "Log in as hacluster, or have an administrator grant it in /var/lib/pcsd/pcs_settings.conf.",
  );
}
