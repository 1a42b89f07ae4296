import type { ToolRun } from "../../../internal/command-support/crm/mod.ts";
import {
  callEngine,
  cibPath,
  lastValue,
  NOT_CONNECTED,
} from "../../../internal/command-support/crm/mod.ts";
import type { LocalAnswer } from "../../../internal/engine/node/mod.ts";
import { ExitCode } from "../../../internal/foundations/base/mod.ts";
import { localNow, within } from "../../../internal/host/os/mod.ts";
import { notConnected, reportReplies } from "./answers.ts";
import {
  failure,
  namedNode,
  openResourceCall,
  plainFailure,
  requireResource,
  resourceId,
  timeoutMs,
} from "./context.ts";

const LONGEST_WAIT_MS = 3_600_000;

/** `--fail`: has the cluster believe that the resource failed on a node. */
export async function fail(tool: ToolRun): Promise<number> {
  const name = lastValue(tool.options, "node");
  resourceId(tool);
  if (typeof name !== "string") throw failure(ExitCode.USAGE, "Must supply a node name with -N");
  const call = await openResourceCall(tool);
  const node = namedNode(call)!;
  const resource = requireResource(call);
  if (!resource.isPrimitive) {
    throw failure(ExitCode.USAGE, `We can only process primitive resources, not ${resource.id}`);
  }
  // Who works on a copy does not mean the running service.
  if (call.source.kind === "file") throw notConnected(NOT_CONNECTED);
  const answer = await callEngine("resourceFail", {
    node: node.name,
    resource: resource.unique ? resource.id : resource.xml.id,
    class: resource.cls,
    type: resource.type,
    ...(resource.provider === null ? {} : { provider: resource.provider }),
  });
  if (!answer.ok) throw notConnected(answer.error);
  reportReplies(call, 1);
  return ExitCode.OK;
}

const LOOK_AGAIN_MS = 1_000;

/** Waits, for `--timeout` at most, until the cluster has nothing left to do, or nothing for the resources `only`. */
export async function settle(
  tool: ToolRun,
  only: string[] | null,
): Promise<LocalAnswer<"waitIdle">> {
  const limit = timeoutMs(tool) ?? LONGEST_WAIT_MS;
  const { readCib, showingProgress } = await import(
    "../../../internal/command-support/cluster/mod.ts"
  );
  const waiting = callEngine("waitIdle", { timeoutMs: limit }, { timeoutMs: limit + 5000 });
  const untilEnough = async (): Promise<LocalAnswer<"waitIdle">> => {
    while ((await within(LOOK_AGAIN_MS, waiting)) === null) {
      const { isAtRest } = await import("../../../internal/reports/forecast/mod.ts");
      const cib = await readCib();
      if (cib.ok && isAtRest(cib.value, localNow(), only!)) return { ok: true, value: {} };
    }
    return waiting;
  };
  return showingProgress(only !== null ? untilEnough() : waiting);
}

/** `--wait`: until the cluster has nothing left to do. */
export async function waitIdle(tool: ToolRun): Promise<number> {
  // A file does not change by waiting.
  if (cibPath() !== null) return ExitCode.OK;
  const answer = await settle(tool, lastValue(tool.options, "only")?.split(",") ?? null);
  if (answer.ok) return ExitCode.OK;
  if (answer.error.code === ExitCode.DISCONNECT) {
    throw failure(
      ExitCode.DISCONNECT,
      "Could not connect to the CIB: Transport endpoint is not connected",
    );
  }
  if (answer.error.code === ExitCode.TIMEOUT) await tellPending(tool);
  throw plainFailure(answer.error.code);
}

/** What a wait that ran out was waiting for. */
async function tellPending(tool: ToolRun): Promise<void> {
  const { A } = await import("../../../internal/engine/scheduler/mod.ts");
  const { working } = await openResourceCall(tool, true);
  tool.output.info("Pending actions:");
  for (const { id, key, node, flags, task } of working.actions.toReversed()) {
    if ((flags & (A.optional | A.pseudo | A.runnable)) !== A.runnable || task === "notify")
      continue;
    tool.output.info(`\tAction ${id}: ${key}${node === null ? "" : `\ton ${node.name}`}`);
  }
}
