import { AsyncLocalStorage } from "node:async_hooks";
import { existsSync } from "node:fs";
import type { EngineStandIn } from "../../administration/pcs/mod.ts";
import type { CibCall, CibReply, LocalFailure } from "../../engine/node/mod.ts";
import { ExitCode, ok, type Result } from "../../foundations/base/mod.ts";
import { type CibFailure, TEMPORARY_CLIENT } from "../../foundations/cib/mod.ts";
import { callEngine as callLocal, shutOut } from "../../host/clients/mod.ts";
import { Paths, underRoot } from "../../host/os/mod.ts";
import { errOut, noteChangeWithoutQuorum, noteUnsaved } from "../program/mod.ts";
import { remoteRefusal } from "./cib-choice.ts";

export const NOT_CONNECTED: CibFailure = {
  code: ExitCode.DISCONNECT,
  message: "Transport endpoint is not connected",
  legacy: -107,
};

/** Why a request failed, in the words of a tool that connects to one of Pacemaker's daemons. */
export function reasonOf(error: LocalFailure): string {
  return error.code === ExitCode.DISCONNECT && !shutOut(error)
    ? "Connection refused"
    : error.message;
}

/** The exit code that goes with {@link reasonOf}. */
export function exitCodeOf(error: LocalFailure): number {
  return shutOut(error) ? ExitCode.INSUFFICIENT_PRIV : error.code;
}

let told = false;

/** Whether the user means another machine's cluster; says once that it cannot be reached. */
function refusesRemote(): boolean {
  const refusal = remoteRefusal();
  if (refusal === null) return false;
  if (!told) errOut(`${refusal}\n`);
  told = true;
  return true;
}

/** Set while a tool runs as part of a dry run. */
export const standIn = new AsyncLocalStorage<EngineStandIn>();

/** Whether there is an engine to ask. */
export function hasEngine(): boolean {
  if (refusesRemote()) return false;
  return standIn.getStore() !== undefined || existsSync(underRoot(Paths.engineSocket));
}

/** The tools' way to this node's engine: closed when another cluster is meant. */
export const callEngine: typeof callLocal = async (command, request, options) => {
  if (refusesRemote()) return { ok: false, error: NOT_CONNECTED };
  const answer =
    (await standIn.getStore()?.(command, request)) ?? (await callLocal(command, request, options));
  if (answer.ok && "withoutQuorum" in Object(answer.value)) noteChangeWithoutQuorum();
  return answer;
};

/** Whether a change was made, and only this node's disk refused it: that is noted for the end. */
export function onlyUnsaved({ code, message }: LocalFailure): boolean {
  if (code !== ExitCode.IOERR) return false;
  noteUnsaved(message);
  return true;
}

const temporary = new AsyncLocalStorage<true>();

/** Marks the changes of `work` as ones that the command is going to take back, such as the stop of a restart. */
export function temporarily<T>(work: () => Promise<T>): Promise<T> {
  return temporary.run(true, work);
}

/** A request to the live CIB. */
export async function callCib(
  call: CibCall,
  user?: string,
): Promise<Result<Omit<CibReply, "version">, LocalFailure>> {
  const program = /[\w.-]{1,50}$/.exec(process.argv0)?.[0] ?? "muster";
  const client = temporary.getStore() ? program + TEMPORARY_CLIENT : program;
  const answer = await callEngine("cib", { ...call, client }, { user });
  if (answer.ok || call.operation === "query" || !onlyUnsaved(answer.error)) return answer;
  return ok({ output: null, changed: true });
}

/** Whether the scheduler could decide otherwise on what the ACLs let the caller read. */
export async function hasPartialView(): Promise<boolean> {
  const info = await callEngine("info", {});
  return info.ok && info.value.partialView === true;
}
