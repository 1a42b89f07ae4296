/** Makes the planned change, or leaves the configuration as it was. */

import { err, isTrue, type Result } from "../../../foundations/base/mod.ts";
import { haveSameSettings } from "../../../foundations/changes/mod.ts";
import {
  applyStop,
  applyStopsIn,
  connectsToRemote,
  LEASE_MS,
  upgradeCib,
  usualNvpairs,
} from "../../../foundations/cib/mod.ts";
import { Element } from "../../../foundations/xml/mod.ts";
import { IdProvider, localNow, type PcsEnvironment, stateOf } from "../../pcs/mod.ts";
import type { Lock } from "../../work/mod.ts";
import { liftedBans } from "./bans.ts";
import type { Drafted } from "./draft.ts";
import { type Waiting, waitForIdle } from "./wait.ts";
import { type Failure, OUTDATED, versionOf, write, writeDraft } from "./write.ts";

const MOST_REPEATS = 3;

export interface Prepared {
  /** The CIB that the plan was made for. */
  stored: Element;
  draft: Drafted;
  /** Works the same file into a later CIB. */
  draftFor(cib: Element): Drafted;
}

/** The ids of what is deleted or renamed. Fence devices stay in use to the end: a stop that fails needs them. */
export function mustStopFirst({ cib }: PcsEnvironment, { deleted, renamed }: Drafted): string[] {
  if (!cib.live || cib.standIn === true) return [];
  return [...deleted, ...renamed]
    .filter(
      (each) =>
        each.name === "bundle" || (each.name === "primitive" && each.get("class") !== "stonith"),
    )
    .map(({ id }) => id);
}

/**
 * One atomic change, unless resources are deleted or renamed: those are stopped first, while the
 * constraints that order their stops still exist. A trial on a copy needs no lock.
 */
export async function carryOut(
  env: PcsEnvironment,
  prepared: Prepared,
  waiting: Waiting,
  lock?: Lock,
): Promise<Result<null, Failure>> {
  const { stored, draft } = prepared;
  const leaving = mustStopFirst(env, draft);
  if (leaving.length === 0) return writeAtOnce(env, prepared);
  if (!isTrue(stored.get("have-quorum")) && draft.renamed.some(({ id }) => leaving.includes(id)))
    return failed(
      "A resource cannot be renamed without quorum: the missing nodes may run it under its old name.",
    );
  const leaseEndMs = lock?.leaseEndMs ?? ((): number => waiting.nowMs() + LEASE_MS);
  const stopping = await write(env, stored, withStops(stored, leaving, leaseEndMs()));
  if (!stopping.ok) return stopping;
  const stopsIn = (cib: Element): Element[] => applyStopsIn(cib, versionOf(stored));
  await lock?.keep(stopsIn);
  const idle = await waitForIdle(env, waiting, leaving.length > 0 ? leaving : null);
  // A renewal would make the last write look outdated.
  await lock?.keep(() => []);
  const done = idle.ok ? await finish(env, prepared, leaving) : failed(idle.error);
  if (!done.ok) {
    const undone = await lock?.edit((cib) => stopsIn(cib).map((set) => removeStop(set, stored)));
    const undoing = undone?.ok
      ? "The resources that were stopped for this change start again."
      : `If the change was not made, the resources that were stopped for it start again within ${Math.round((leaseEndMs() - waiting.nowMs()) / 1000)} s.`;
    return err({ ...done.error, next: `${done.error.next} ${undoing}` });
  }
  for (const name of draft.deleted.flatMap(remoteNodeOf))
    await env.tool(["crm_node", "--force", "--remove", name]);
  return done;
}

/** What an agent has written since the plan, such as a database's record, is nobody's change that the plan could undo. */
async function writeAtOnce(
  env: PcsEnvironment,
  prepared: Prepared,
): Promise<Result<null, Failure>> {
  let written = await writeDraft(env, prepared.stored, prepared.draft);
  for (let left = MOST_REPEATS; left > 0; left--) {
    if (written.ok || written.error.kind !== "outdated") break;
    const read = await env.cib.read();
    if (!read.ok || !haveSameSettings(read.value, prepared.stored)) break;
    written = await writeIfAsPlanned(env, prepared, read.value);
  }
  return written;
}

async function writeIfAsPlanned(
  env: PcsEnvironment,
  { draft, draftFor }: Prepared,
  cib: Element,
): Promise<Result<null, Failure>> {
  const upgraded = upgradeCib(cib);
  const again = draftFor(upgraded.ok ? upgraded.value : cib);
  const isRefused = again.remarks.some(({ severity }) => severity === "error");
  if (isRefused || gistOf(again) !== gistOf(draft)) return err(OUTDATED);
  return writeDraft(env, cib, again);
}

function failed(cause: string): Result<never, Failure> {
  return err({ kind: "failed", cause, next: "Nothing was changed." });
}

/** The stops belong to the version of `stored`, on which only one apply can build. */
function withStops(stored: Element, leaving: readonly string[], endMs: number): Element {
  const cib = stored.clone();
  for (const set of applyStopsIn(cib)) set.remove();
  const ids = new IdProvider(cib);
  for (const id of leaving) {
    const resource = cib.ensure("configuration").ensure("resources").byId(id)!;
    // pcs writes into a resource's first set, which must not be one that expires.
    if (resource.first("meta_attributes") === null)
      resource.append(
        new Element("meta_attributes", { id: ids.allocate(`${id}-meta_attributes`) }),
      );
    resource.append(applyStop(id, versionOf(stored), endMs));
  }
  return cib;
}

function removeStop(set: Element, stored: Element): void {
  const first = set.parent!.first("meta_attributes")!;
  if (first.children.length === 0 && first.has("id") && stored.byId(first.id) === null)
    first.remove();
  set.remove();
}

/** After the stops: makes the change if it is still the one that was planned. */
async function finish(
  env: PcsEnvironment,
  prepared: Prepared,
  leaving: readonly string[],
): Promise<Result<null, Failure>> {
  const owner = versionOf(prepared.stored);
  const read = await env.cib.read();
  if (!read.ok) return failed(read.error);
  if (applyStopsIn(read.value, owner).length !== leaving.length) return err(OUTDATED);
  const state = await stateOf(read.value, localNow(env));
  const running = leaving.filter((id) => !state.isStopped(id));
  if (running.length > 0) {
    return failed(
      `Cannot stop ${running.join(", ")} before deleting or renaming: a resource that is unmanaged, ` +
        "in maintenance, on a lost node or has failed to stop needs your attention first.",
    );
  }
  // Agents may write attributes while they stop, so the version alone cannot tell.
  return writeIfAsPlanned(env, prepared, read.value);
}

function gistOf({ changes, base, cib }: Drafted): string {
  return JSON.stringify([changes, liftedBans(base, cib)]);
}

/** The name of the remote node or guest that goes with a resource. */
function remoteNodeOf(resource: Element): string[] {
  if (resource.name !== "primitive") return [];
  if (connectsToRemote(resource)) return [resource.id];
  const guest = usualNvpairs(resource, "meta_attributes").get("remote-node");
  return guest === undefined ? [] : [guest];
}
