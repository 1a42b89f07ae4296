import { ExitCode } from "../../../foundations/base/mod.ts";
import type { Parts } from "../parts.ts";
import type { Peer } from "../types.ts";
import type { LocalAnswer, LocalCommand, LocalFailure, LocalRequest } from "./local.ts";

/** A request that is open. Only its first answer counts. */
export interface Asked<K extends LocalCommand = LocalCommand> {
  peer: Peer;
  answer(answer: LocalAnswer<K>): void;
  /** Set by whoever keeps something for the request: called when its tool goes away. */
  onGone?: () => void;
}

/** Gets a request that has passed its description's check and right. */
export type Handler<K extends LocalCommand> = (
  parts: Parts,
  call: LocalRequest<K>,
  asked: Asked<K>,
) => void;

export const DONE = { ok: true, value: {} } as const;

export function failed({ code, message, legacy }: LocalFailure): {
  ok: false;
  error: LocalFailure;
} {
  return { ok: false, error: { code, message, legacy } };
}

export function tooMany(what: string): { ok: false; error: LocalFailure } {
  const message = `Too many ${what} are waiting: try again later`;
  return failed({ code: ExitCode.TEMPFAIL, message, legacy: -11 });
}

export const NOT_CONNECTED = failed({
  code: ExitCode.DISCONNECT,
  message: "Transport endpoint is not connected",
  legacy: -107,
});

export function stillMember(node: string) {
  const message = `Node ${node} is a member of the cluster`;
  return failed({ code: ExitCode.UNSAFE, message, legacy: -1 });
}

export function noMember(node: string): { ok: false; error: LocalFailure } {
  const message = `Node ${node} is not a member of the cluster`;
  return failed({ code: ExitCode.NOHOST, message, legacy: -113 });
}
