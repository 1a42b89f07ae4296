import {
  callEngine,
  cibPath,
  exitCodeOf,
  openCib,
  reasonOf,
} from "../../../internal/command-support/crm/mod.ts";
import { ExitCode } from "../../../internal/foundations/base/mod.ts";
import { upgradeCib } from "../../../internal/foundations/cib/mod.ts";
import { type Element, parseXml } from "../../../internal/foundations/xml/mod.ts";
import type { FenceEvent } from "../../../internal/reports/crm-output/mod.ts";

/** Everything that one report is made from. */
export interface Snapshot {
  cib: Element;
  /** Name of this node; null when reading a file. */
  onNode: string | null;
  daemonState: string | null;
  fencing: FenceEvent[] | null;
}

export type SnapshotResult =
  | { ok: true; value: Snapshot }
  | { ok: false; message: string; code: number };

/** The cluster as it is now, from a file or from the running engine. */
export async function takeSnapshot(): Promise<SnapshotResult> {
  return cibPath() === null ? fromEngine() : fromFile();
}

async function fromFile(): Promise<SnapshotResult> {
  const source = await openCib();
  const answer = source.ok ? await source.value.request({ operation: "query" }) : source;
  const output = answer.ok ? answer.value.output : null;
  const upgraded = output === null ? null : upgradeCib(output);
  if (upgraded?.ok === true) {
    const value = { cib: upgraded.value, onNode: null, daemonState: null, fencing: null };
    return { ok: true, value };
  }
  const why = answer.ok ? "Update does not conform to the configured schema" : answer.error.message;
  // A file that cannot be used is reported, but is no failure: a later one may be usable.
  return { ok: false, message: `Could not connect to the CIB: ${why}`, code: ExitCode.OK };
}

async function fromEngine(): Promise<SnapshotResult> {
  const [cib, info, fencing] = await Promise.all([
    callEngine("cib", { operation: "query" }),
    callEngine("info", {}),
    callEngine("fenceHistory", {}),
  ]);
  const parsed = cib.ok && cib.value.output !== null ? parseXml(cib.value.output) : null;
  const upgraded = parsed?.ok === true ? upgradeCib(parsed.value) : null;
  if (upgraded?.ok !== true) {
    const why = cib.ok ? "No such object" : reasonOf(cib.error);
    const message = `Connection to cluster failed: ${why}`;
    const denied = !cib.ok && exitCodeOf(cib.error) === ExitCode.INSUFFICIENT_PRIV;
    return { ok: false, message, code: denied ? ExitCode.INSUFFICIENT_PRIV : ExitCode.DISCONNECT };
  }
  const value: Snapshot = {
    cib: upgraded.value,
    onNode: info.ok ? info.value.nodeName : null,
    daemonState: info.ok ? (info.value.state === "stopping" ? "shutting_down" : "running") : null,
    fencing: fencing.ok ? fencing.value.entries : [],
  };
  return { ok: true, value };
}
