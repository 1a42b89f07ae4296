import { ExitCode } from "../../internal/base/mod.ts";
import type { CibFailure } from "../../internal/cib/mod.ts";
import { callEngine as callLocal } from "../../internal/host/local-client.ts";
import { errOut } from "../io.ts";
import { remoteRefusal } from "./cib-choice.ts";

export const NOT_CONNECTED: CibFailure = {
  code: ExitCode.DISCONNECT,
  message: "Transport endpoint is not connected",
  legacy: -107,
};

let told = false;

/** Whether the user means another machine's cluster; says once that it cannot be reached. */
export function refusesRemote(): boolean {
  const refusal = remoteRefusal();
  if (refusal === null) return false;
  if (!told) errOut(`${refusal}\n`);
  told = true;
  return true;
}

/** The tools' way to this node's engine: closed when another cluster is meant. */
export const callEngine: typeof callLocal = async (command, request, options) =>
  refusesRemote() ? { ok: false, error: NOT_CONNECTED } : callLocal(command, request, options);
