/** How a service comes to use the files that a sync brings. */
import { NotStarted, type SyncWish } from "../../internal/administration/daily/mod.ts";
import type { Snapshot } from "../../internal/administration/work/mod.ts";
import type { Service } from "../../internal/foundations/cib/mod.ts";
import { print, reloadable } from "../../internal/operations/daily/mod.ts";
import { unitsToRestart } from "../../internal/operations/sync/mod.ts";
import { listed } from "../../internal/reports/check/mod.ts";
import { isSteady, partsOf, serviceState } from "../../internal/reports/status/mod.ts";
import type { Prepared } from "./prepare.ts";

/** A service that keeps failing runs for a moment between two failures. */
const FAILING_MS = 60_000;

/**
 * Says so where that is not a plain reload. Equal files are reloaded too, because the sync of another service may have
 * brought them, as with a certificate that two services share.
 */
export async function wayToUse(
  now: Snapshot,
  service: Service,
  { own, listings, transfer }: Prepared,
  given: { restart?: boolean | undefined; "no-reload"?: boolean | undefined },
): Promise<SyncWish["then"]> {
  const { name, programs } = service;
  const { nodes, managed, state } = serviceState(now.facts, service);
  const hasFiles = transfer.writes.size > 0;
  if (given["no-reload"]) return null;
  if (managed && hasFiles && isFailing(now, service)) {
    print(`${name} has failed, so all its nodes get the files, and it is then started again.`);
    return "start";
  }
  if (!managed || nodes.length === 0 || state === "stopped") {
    if (hasFiles)
      print(`The cluster does not run ${name} now, so no start shows whether the files work.`);
    return null;
  }
  if (!nodes.some((node) => listings.has(node))) {
    if (!hasFiles) return null;
    throw new NotStarted(
      `not started: no node that runs ${name} can try the files; to copy them all the same, add --no-reload`,
    );
  }
  if (given.restart) return "restart";
  const able = await reloadable(now.working, programs);
  const running = [...listings].filter(([node]) => nodes.includes(node));
  const due = unitsToRestart(own, transfer, programs, able, new Map(running));
  if (due.length > 0) {
    print(
      `A reload would not make ${listed(due)} use the files, so ${name} will be restarted; --no-reload only copies.`,
    );
    return "restart";
  }
  const unable = programs.filter((id) => !able.includes(id));
  if (unable.length > 0 && !hasFiles)
    print(`${listed(unable)} cannot reload; if it has yet to read its files, add --restart.`);
  return able.length > 0 ? "reload" : null;
}

function isFailing({ facts, time }: Snapshot, service: Service): boolean {
  const programs = partsOf(facts, service.programs);
  const { state } = serviceState(facts, service);
  if (state === "stopped" || programs.every(({ failCounts }) => !Object.keys(failCounts)[0]))
    return false;
  // Copies that run must try the files one after the other.
  if (service.kind !== "single")
    return !programs.some(({ instances }) => instances.some((each) => isSteady(each.state)));
  const isRecent = facts.failures.some(
    ({ resource, at }) => service.programs.includes(resource) && time.nowMs - at < FAILING_MS,
  );
  // A service is also down while its address is not reached, which no restart would change.
  return programs.some(({ serving }) => !serving) || isRecent;
}
