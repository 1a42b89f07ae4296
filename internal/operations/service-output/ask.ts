/** Gets a service's output from any node, and shows it. */

import { askNode } from "../../command-support/peers/mod.ts";
import { printable, shell } from "../../foundations/base/mod.ts";
import { isPrivileged } from "../../foundations/cib/mod.ts";
import { localOffset, namedCaller, rootPrefix } from "../../host/os/mod.ts";
import { type OutputRequest, ServiceOutput } from "../../reports/status/mod.ts";
import { stamp } from "../../reports/timeline/mod.ts";

const TIMEOUT_MS = 8_000;

/** pcsd runs commands as root in its callers' names. A sandbox's owner stands for root. */
export function isAdministrator(): boolean {
  return (
    (process.getuid?.() === 0 || rootPrefix() !== "") && isPrivileged(namedCaller()?.user ?? "root")
  );
}

/** `self` is this node's name. It never fails: what went wrong is among the answer's problems. */
export async function askOutput(
  request: OutputRequest,
  self: string | null,
): Promise<ServiceOutput> {
  const { node } = request;
  const without = (problem: string): ServiceOutput => ({ lines: [], problems: [problem] });
  if (node === self)
    return (await import("./own.ts"))
      .ownOutput(request)
      .catch((error: Error) => without(error.message));
  const answer = await askNode(node, "serviceOutput", request, TIMEOUT_MS);
  if (answer.ok)
    return (
      ServiceOutput.safeParse(answer.value).data ?? without("its answer has an unexpected format")
    );
  const next = {
    unauthorized: `run '${shell`pcs host auth ${node}`}'`,
    older: "read its journal and its pacemaker.log",
    unreachable: `run '${shell`muster logs ${request.resource}`}' there`,
  };
  return without(`${answer.error.reason}; ${next[answer.error.cause]}`);
}

/** With the local time, and safe for a terminal whatever the other node has sent. */
export function lineText(atMs: number, text: string): string {
  const offset = localOffset(Math.floor(atMs / 1000));
  return `${stamp(atMs, { node: "", offset }).slice(0, 19)}  ${printable(text)}`;
}
