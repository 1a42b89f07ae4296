import {
  type CibSource,
  exitCodeText,
  isGiven,
  lastValue,
  openCib,
  ToolError,
  type ToolRun,
} from "../../../internal/command-support/crm/mod.ts";
import type { Node, Resource, WorkingSet } from "../../../internal/engine/scheduler/mod.ts";
import { didYouMean, ExitCode } from "../../../internal/foundations/base/mod.ts";
import { parseIntervalMs, upgradeCib } from "../../../internal/foundations/cib/mod.ts";
import type { Element } from "../../../internal/foundations/xml/mod.ts";
import { localNow } from "../../../internal/host/os/mod.ts";
import { findResource } from "../../../internal/reports/crm-output/mod.ts";

/** A crm_resource call: where the CIB is, and what it holds. */
export interface ResourceCall {
  tool: ToolRun;
  source: CibSource;
  /** The CIB as configured. */
  cib: Element;
  working: WorkingSet;
}

/** Reads the CIB, and decides nothing yet: options, nodes, resources and their states. */
export async function openResourceCall(
  tool: ToolRun,
  decide = false,
  explain = false,
): Promise<ResourceCall> {
  const opened = await openCib();
  if (!opened.ok) {
    const { code, message } = opened.error;
    throw failure(code, `Could not connect to the CIB: ${message}`);
  }
  const source = opened.value;
  const answer = await source.request({ operation: "query" });
  if (!answer.ok || answer.value.output === null) {
    const code = answer.ok ? ExitCode.NOSUCH : answer.error.code;
    throw failure(code, "Could not get the CIB");
  }
  const cib = answer.value.output;
  return { tool, source, cib, working: await workingSet(cib, decide, explain) };
}

async function workingSet(cib: Element, decide: boolean, explain: boolean): Promise<WorkingSet> {
  const { schedule, unpackStatus } = await import("../../../internal/engine/scheduler/mod.ts");
  const upgraded = upgradeCib(cib);
  if (!upgraded.ok) throw failure(ExitCode.CONFIG, "Schema transform failed");
  const options = { ...localNow(), explain, ...(explain ? { rules: "muster" as const } : {}) };
  return decide ? schedule(upgraded.value, options).working : unpackStatus(upgraded.value, options);
}

/** A failure with what it means on a second line. */
export function failure(code: number, message: string): ToolError {
  if (code === ExitCode.USAGE) return new ToolError(code, message);
  return new ToolError(code, `${message}\nError performing operation: ${exitCodeText(code)}`);
}

/** A failure that its exit code says all about. */
export function plainFailure(code: number): ToolError {
  return new ToolError(code, `Error performing operation: ${exitCodeText(code)}`);
}

export function resourceId({ options }: ToolRun): string {
  const id = lastValue(options, "resource");
  if (typeof id === "string") return id;
  throw failure(ExitCode.USAGE, "Must supply a resource id with -r");
}

/** The resource named by -r. Instances are also known by the id of their primitive or group. */
export function requireResource(call: ResourceCall): Resource {
  const id = resourceId(call.tool);
  const found = findResource(call.working, id) ?? instanceOf(call, id);
  if (found === null)
    throw notFound(
      "Resource",
      id,
      [...call.working.resourcesById.values()].map(({ xml }) => xml.id),
    );
  return found;
}

function notFound(kind: string, name: string, known: readonly string[]): ToolError {
  const error = failure(ExitCode.NOSUCH, `${kind} '${name}' not found`);
  error.hint = didYouMean(name, known);
  return error;
}

/** These commands concern the configuration, which the instances of a globally unique clone share. */
const ON_CONFIGURATION = /^((get|set|delete)-parameter|query-xml(-raw)?)$/;

function instanceOf({ working, tool }: ResourceCall, id: string): Resource | null {
  const anyInstance = tool.options.given.some(({ name }) => ON_CONFIGURATION.test(name));
  for (const resource of working.resourcesById.values()) {
    const isInstance = resource.parent !== null && resource.clone === null;
    if (isInstance && (anyInstance || !resource.unique) && resource.xml.id === id) return resource;
  }
  return null;
}

/** The node named by -N, null when none is. */
export function namedNode(call: ResourceCall): Node | null {
  const name = lastValue(call.tool.options, "node");
  if (typeof name !== "string") return null;
  const lower = name.toLowerCase();
  const node = call.working.nodes.find((each) => each.name.toLowerCase() === lower);
  if (node === undefined)
    throw notFound(
      "Node",
      name,
      call.working.nodes.map((each) => each.name),
    );
  return node;
}

export function isForced({ options }: ToolRun): boolean {
  return isGiven(options, "force");
}

export function isQuiet({ options }: ToolRun): boolean {
  return isGiven(options, "quiet");
}

/** Says what was done, unless only values are wanted. */
export function tell({ tool }: ResourceCall, text: string): void {
  if (!isQuiet(tool)) tool.output.info(text);
}

/** The time named by `--timeout`; null for none, or zero. */
export function timeoutMs({ options }: ToolRun): number | null {
  const given = lastValue(options, "timeout");
  if (typeof given !== "string") return null;
  const ms = parseIntervalMs(given);
  if (ms === null)
    throw failure(ExitCode.USAGE, `Invalid --timeout '${given}': use a time such as 30s`);
  return ms > 0 ? ms : null;
}

/** For commands that can only act on all instances of a clone, where -r names one. */
export function refuseInstance(call: ResourceCall): void {
  const id = lastValue(call.tool.options, "resource") ?? "";
  if (!id.includes(":") || !requireResource(call).top().isClone) return;
  throw failure(ExitCode.INVALID_PARAM, `Cannot operate on clone resource instance '${id}'`);
}

/** Gives `undo` after a change. One that fails is undone at once: it may be in effect, or part of it. */
export async function undoable(
  change: Promise<void>,
  undo: () => Promise<void>,
): Promise<() => Promise<void>> {
  try {
    await change;
    return undo;
  } catch (error) {
    await undo().catch(() => undefined);
    throw error;
  }
}
