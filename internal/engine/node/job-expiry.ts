/** The DC clears up after a job that was killed, or whose node was lost. */
import {
  applyStopsIn,
  JOB_RECORD,
  jobBansIn,
  jobOfBan,
  jobRecordsIn,
  LEASE_MS,
  LONGEST_LEASE_MS,
  leaseEndMs,
  leaseUntil,
  readJobBan,
  servicesOf,
  statesOf,
} from "../../foundations/cib/mod.ts";
import { Element } from "../../foundations/xml/mod.ts";
import type { Applied } from "./group/replica.ts";
import type { Parts } from "./parts.ts";

const CHECK_MS = 2_000;
/** How long the DC goes on with the move of a dead job. */
const LONGEST_MOVE_MS = 900_000;

function leasedIn(cib: Element): Element[] {
  return [jobBansIn(cib), applyStopsIn(cib), jobRecordsIn(cib)].flat();
}

/** Every member watches, since any may become DC. */
export function watchJobs({ cib, effects }: Parts): void {
  if (leasedIn(cib).length > 0) effects.setTimer("node:jobs", CHECK_MS);
}

export function expireJobs(parts: Parts): void {
  const { changes, cib, leadership, nowMs } = parts;
  watchJobs(parts);
  if (!isInCharge(parts)) return;
  // Another clock has dated these: that of an earlier DC, or this one's before it was set back.
  for (const each of leasedIn(cib)) {
    if (leaseEndMs(each) <= nowMs + LONGEST_LEASE_MS + CHECK_MS) continue;
    const input = leaseUntil(nowMs + LEASE_MS, each.clone());
    changes.own("client", [{ operation: "replace", scope: "all", input }], null, null);
  }
  const isRecent = jobRecordsIn(cib).some((each) => nowMs < leaseEndMs(each) + LONGEST_MOVE_MS);
  const moves = jobBansIn(cib).filter(
    (ban) => isRecent && leaseEndMs(ban) > nowMs && (isOfDrill(ban) || readJobBan(ban).promoted),
  );
  // The record of a dead job says since when its move has been going on.
  const expired = leasedIn(cib).filter(
    (each) => leaseEndMs(each) <= nowMs && (each.name !== JOB_RECORD || moves.length === 0),
  );
  remove(parts, expired, "its job no longer runs");
  for (const move of moves) {
    if (leaseEndMs(move) - nowMs >= LEASE_MS / 3 || leadership.state === "S_IDLE") continue;
    // Without its constraint, a half-made switchover would be turned back.
    const input = leaseUntil(nowMs + (2 * LEASE_MS) / 3, move.clone());
    changes.own("client", [{ operation: "replace", scope: "constraints", input }], null, null);
  }
}

function isOfDrill(ban: Element): boolean {
  return jobOfBan(ban) === "drill";
}

/** A job's ban allows only some nodes. No failover may wait for the job to notice that one of them has failed. */
export function releaseFailedMove(parts: Parts, { before, after }: Applied): void {
  for (const ban of isInCharge(parts) ? jobBansIn(after) : []) {
    const node = readJobBan(ban).except.find((name) => {
      const known = faultsOf(before, name);
      return faultsOf(after, name).some(
        (fault) => !known.includes(fault) && concerns(fault, ban, after),
      );
    });
    if (node !== undefined) remove(parts, [ban], `${node} has had a failure, or is leaving`);
  }
}

/** A drill ends at any failure. A person's move must not end because another service keeps failing. */
function concerns(fault: string, ban: Element, cib: Element): boolean {
  if (isOfDrill(ban) || !/^(fail-count|#check)-/.test(fault)) return true;
  const id = ban.get("rsc") ?? "";
  const service = servicesOf(cib).find(({ main, attached, resources }) =>
    [main, ...attached.map((each) => each.id), ...resources].includes(id),
  );
  return (service?.resources ?? [id]).some((each) => fault.includes(`-${each}`));
}

function faultsOf(cib: Element, node: string): string[] {
  const nodes = cib.first("configuration")?.first("nodes");
  return statesOf(cib, node).flatMap((state) => [
    ...["in_ccm", "crmd"].filter((name) => /^(0|false|offline)$/.test(state.get(name) ?? "")),
    ...[state.first("transient_attributes"), nodes?.child("node", state.id)]
      .flatMap((holder) => holder?.descendants("nvpair") ?? [])
      .map((pair) => `${pair.get("name")}=${pair.get("value")}`)
      .filter((pair) =>
        /^(fail-count-.*|shutdown)=[^0]|^#check-.*=failing|^standby=(on|[ty1])/i.test(pair),
      ),
  ]);
}

/** Such a change must not abort the transition that is under way. Unchanged elements are shared between versions. */
export function changesOnlyLock({ before, after, configChanged }: Applied): boolean {
  const [old, now] = [before, after].map((cib) => new Set(cib.first("status")?.elements()));
  const changed = [...old!.symmetricDifference(now!)];
  return !configChanged && changed.length > 0 && changed.every(({ name }) => name === JOB_RECORD);
}

function isInCharge({ leadership, membership }: Parts): boolean {
  return leadership.isDc && membership.quorum?.quorate === true;
}

function remove({ changes, effects }: Parts, elements: Element[], why: string): void {
  if (elements.length === 0) return;
  effects.log("notice", `Deleting ${elements.map(({ id }) => id).join(", ")}: ${why}`);
  const requests = elements.map(
    ({ name, id }) =>
      ({ operation: "delete", scope: "all", input: new Element(name, { id }) }) as const,
  );
  changes.own("client", requests, null, null);
}
