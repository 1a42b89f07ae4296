import { ToolError, temporarily } from "../../../internal/command-support/crm/mod.ts";
import { type Node, type Resource, Role } from "../../../internal/engine/scheduler/mod.ts";
import { ExitCode } from "../../../internal/foundations/base/mod.ts";
import type { Element } from "../../../internal/foundations/xml/mod.ts";
import {
  namedNode,
  openResourceCall,
  plainFailure,
  type ResourceCall,
  requireResource,
  resourceId,
  undoable,
} from "./context.ts";
import { configured, deletePair, setPair } from "./edit.ts";
import { settle } from "./live.ts";
import { banForNow, onlyPromoted } from "./move.ts";

const SIGNALS = ["SIGINT", "SIGTERM", "SIGHUP"] as const;
const META = "meta_attributes";
const TARGET_ROLE = "target-role";

/** `--restart`: stops a resource, or its instances on one node, and lets it start again. */
export async function restart(call: ResourceCall): Promise<number> {
  const { output } = call.tool;
  const node = namedNode(call);
  const resource = restarted(requireResource(call), node);
  const { id } = resource.xml;
  const bannedFrom = resource.isClone || resource.isBundle ? node : null;
  const demoteOnly = bannedFrom !== null && onlyPromoted(call);
  const active = (now: ResourceCall, where: Node | null): Resource[] =>
    activeParts(now, id, where).filter((part) => !demoteOnly || part.currentRole === Role.promoted);
  requireRestartable(call, active(call, node), node);

  const keepStopped = () =>
    temporarily(() =>
      bannedFrom === null ? disableForNow(call, id) : banForNow(call, id, bannedFrom),
    );
  const stopped = await whileStopped(keepStopped, () => {
    output.info(`Waiting for 1 resources to stop:\n * ${id}`);
    return settled(call, id);
  });
  requireNone(call, `shutdown of ${id}`, active(stopped, bannedFrom));
  output.info(`Waiting for 1 resources to start again:\n * ${id}`);
  requireNone(
    call,
    `restart of ${id}`,
    notBack(active(call, null), active(await settled(call, id), null)),
  );
  return ExitCode.OK;
}

/** What keeps the resource stopped is released in any case: Ctrl-C must not leave a service down. */
export async function whileStopped<T>(
  keepStopped: () => Promise<() => Promise<void>>,
  work: () => Promise<T>,
): Promise<T> {
  const { promise: signalled, resolve } = Promise.withResolvers<string>();
  const giveUp = (signal: string): never => {
    throw new ToolError(
      ExitCode.ERROR,
      `Interrupted by ${signal}: the restart was abandoned, and the cluster is allowed to start the resource again`,
    );
  };
  // Not just once: when a terminal goes away, both the shell and the kernel send SIGHUP.
  for (const signal of SIGNALS) process.on(signal, resolve);
  let release: (() => Promise<void>) | null = null;
  try {
    release = await keepStopped();
    return await Promise.race([work(), signalled.then(giveUp)]);
  } finally {
    await release?.();
    for (const signal of SIGNALS) process.off(signal, resolve);
  }
}

/** A member of a cloned group can be stopped by itself on all nodes, but not on one. */
function restarted(named: Resource, node: Node | null): Resource {
  const top = named.top();
  return named.bundle() ?? (top.isClone && (named.parent === top || node !== null) ? top : named);
}

/** The primitives of a configured resource that are active, failed ones too; on one node, or any. */
function activeParts({ working }: ResourceCall, id: string, node: Node | null): Resource[] {
  const belongs = (part: Resource | null): boolean =>
    part !== null && (part.xml.id === id || belongs(part.parent));
  return [...working.resourcesById.values()].filter(
    (part) =>
      part.isPrimitive &&
      belongs(part) &&
      part.activeOn.some(({ name }) => node === null || name === node.name),
  );
}

function requireRestartable(
  { tool }: ResourceCall,
  parts: readonly Resource[],
  node: Node | null,
): void {
  // A ban from a replica would stop nothing.
  if (parts.length === 0 || node?.isBundle) {
    const where = node === null ? "anywhere" : `on ${node.name}`;
    tool.output.err(`${resourceId(tool)} is not running ${where} and so cannot be restarted`);
    const host = node?.isBundle ? node.connection?.launcher?.activeOn[0] : undefined;
    if (host !== undefined) tool.output.err(`To restart a replica, name its host: ${host.name}`);
    throw plainFailure(ExitCode.NOSUCH);
  }
  if (parts.every((part) => part.managed)) return;
  tool.output.err("Unmanaged resources cannot be restarted.");
  throw plainFailure(ExitCode.UNSATISFIED);
}

function requireNone({ tool }: ResourceCall, goal: string, left: readonly Resource[]): void {
  if (left.length === 0) return;
  tool.output.err(`Could not complete ${goal}, ${left.length} resources remaining`);
  for (const { id } of left) tool.output.info(` * ${id}`);
  throw plainFailure(ExitCode.TIMEOUT);
}

/** What ran well before and does not now. Instances are counted: their numbers may have changed. */
function notBack(before: readonly Resource[], after: readonly Resource[]): Resource[] {
  const runsWell = (part: Resource): boolean => !part.failed && !part.startPending;
  const running = after.filter(runsWell).map((part) => part.xml.id);
  const expected = before.some(runsWell) ? before.filter(runsWell) : before;
  return expected.filter((part) => {
    const at = running.indexOf(part.xml.id);
    if (at >= 0) running.splice(at, 1);
    return at < 0;
  });
}

/** The cluster once the resource is at rest, or the time is up: others may keep the cluster busy when we are done. */
async function settled({ tool, source }: ResourceCall, id: string): Promise<ResourceCall> {
  if (source.kind === "live") await settle(tool, [id]);
  return openResourceCall(tool);
}

/** Sets target-role, also where a member has its own; the function returned puts back what was. */
async function disableForNow(call: ResourceCall, id: string): Promise<() => Promise<void>> {
  const top = configured(call, id);
  if (top === null) throw plainFailure(ExitCode.NOSUCH);
  const owners = [...top.walk()]
    .map((owner) => ({ owner, role: targetRole(owner)?.get("value") ?? null }))
    .filter(({ owner, role }) => owner === top || role !== null);
  const disable = async (): Promise<void> => {
    for (const { owner } of owners) await setPair(call, owner, META, TARGET_ROLE, "stopped");
  };
  return undoable(disable(), async () => {
    const now = await openResourceCall(call.tool);
    for (const { owner, role } of owners) {
      const pair = targetRole(configured(now, owner.id));
      if (pair === undefined) continue;
      if (role === null) await deletePair(now, owner.id, pair);
      else await setPair(now, owner, META, TARGET_ROLE, role);
    }
  });
}

function targetRole(owner: Element | null): Element | undefined {
  const pairs = owner?.elements(META).flatMap((set) => set.elements("nvpair"));
  return pairs?.find((pair) => pair.get("name") === TARGET_ROLE);
}
