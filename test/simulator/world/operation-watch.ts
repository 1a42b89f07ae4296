import type { Element } from "../../../internal/foundations/xml/mod.ts";
import type { SimulatedCluster } from "./cluster.ts";
import { type Deed, KILLED, PROMOTED } from "./world.ts";

/** A result is in the CIB within this; a notification may wait its turn behind slow operations. */
const RECORD_MS = 5_000;
const NOTIFY_MS = 200_000;
const CHANGING = new Set(["start", "stop", "promote", "demote", "migrate_to", "migrate_from"]);

/**
 * What follows an operation: nothing but its timeout ends one that changes a service; its failure is
 * recorded; and those that were told of a promotion or demotion before are told after it, also when it
 * failed. The last two are owed only while the cluster's members stay as they are.
 */
export class OperationWatch {
  readonly #cluster: SimulatedCluster;
  readonly #fail: (text: string) => void;
  /** The members when each operation under way began, by `NODE/RESOURCE`. */
  readonly #began = new Map<string, string | null>();
  /** Those whose last recurring monitor found all well. */
  readonly #healthy = new Set<string>();
  readonly #unrecorded = new Set<Deed>();
  readonly #unannounced = new Set<Deed>();

  constructor(cluster: SimulatedCluster, fail: (text: string) => void) {
    this.#cluster = cluster;
    this.#fail = fail;
    cluster.world.listeners.push((deed) => this.#deed(deed));
  }

  /** To be called after every change of a CIB. */
  check(): void {
    for (const deed of this.#unrecorded) {
      const cib = this.#cluster.machine(deed.node).node?.cib;
      if (cib !== undefined && recorded(cib, deed)) this.#unrecorded.delete(deed);
    }
  }

  #deed(deed: Deed): void {
    const { node, resource, action, rc, meta } = deed;
    if (action === "notify" && meta("notify_type") === "post") this.#announced(deed);
    if (action === "monitor" && Number(meta("interval")) > 0) this.#monitored(deed);
    else if (action === "monitor") this.#probed(deed);
    if (!CHANGING.has(action) || rc === 0) return;
    if (rc === null) this.#goesOn(deed);
    const what = `${action} of ${resource} on ${node}`;
    if (rc === null) this.#began.set(`${node}/${resource}`, steadyMembers(this.#cluster));
    else if (rc === KILLED) this.#fail(`${what} was ended by something else than its timeout`);
    else {
      this.#owe(this.#unrecorded, deed, RECORD_MS, `the failed ${what} was never recorded`);
      if (meta("notify") !== "true" || (action !== "promote" && action !== "demote")) return;
      this.#owe(this.#unannounced, deed, NOTIFY_MS, `nobody was notified after the failed ${what}`);
    }
  }

  /** Only a change of its result is reported, and only by an engine that lives. */
  #monitored(deed: Deed): void {
    const { node, resource, rc } = deed;
    const key = `${node}/${resource}`;
    if (rc === null || rc === KILLED) return;
    if (rc === 0 || rc === PROMOTED) this.#healthy.add(key);
    else if (this.#healthy.delete(key) && this.#cluster.machine(node).engine !== null) {
      this.#began.set(key, steadyMembers(this.#cluster));
      const complaint = `the failed monitor of ${resource} on ${node} was never recorded`;
      this.#owe(this.#unrecorded, deed, RECORD_MS, complaint);
    }
  }

  /** A cleanup that has waited behind a slow operation also calls off a monitor that is under way. The probe stands in for that. */
  #probed({ node, resource }: Deed): void {
    for (const deed of this.#unrecorded)
      if (deed.action === "monitor" && deed.node === node && deed.resource === resource)
        this.#unrecorded.delete(deed);
  }

  #announced({ resource, meta }: Deed): void {
    for (const deed of this.#unannounced) {
      if (deed.resource !== resource || deed.action !== meta("notify_operation")) continue;
      this.#unannounced.delete(deed);
    }
  }

  /** The notification must come before the instance's recovery, whose own notifications would pass for it. */
  #goesOn({ node, resource }: Deed): void {
    if (this.#began.get(`${node}/${resource}`) !== (steadyMembers(this.#cluster) ?? "")) return;
    for (const deed of this.#unannounced)
      if (deed.node === node && deed.resource === resource && this.#unannounced.delete(deed))
        this.#fail(`nobody was notified after the failed ${deed.action} of ${resource} on ${node}`);
  }

  /** Complains when the deed is still among the debts once the cluster is at rest, or after `leftMs`. */
  #owe(debts: Set<Deed>, deed: Deed, leftMs: number, complaint: string): void {
    const cluster = this.#cluster;
    const members = this.#began.get(`${deed.node}/${deed.resource}`) ?? null;
    const dueMs = deed.atMs + leftMs;
    const collect = (): void => {
      if ((members === null || members !== steadyMembers(cluster)) && debts.delete(deed))
        cluster.excuse("a failure not recorded or not notified: the members have changed");
      if (!debts.has(deed)) return;
      if (cluster.queue.nowMs < dueMs && !cluster.settled())
        cluster.queue.after(RECORD_MS, collect);
      else if (debts.delete(deed)) this.#fail(complaint);
    };
    debts.add(deed);
    cluster.queue.after(RECORD_MS, collect);
  }
}

/** A text that stays the same while the same engines work together; null when they do not now. */
export function steadyMembers({ machines, ring }: SimulatedCluster): string | null {
  const running = machines.filter((machine) => machine.engine !== null);
  const together = running.every(
    ({ nodeId, engine }) =>
      engine!.node.synced && !engine!.paused && ring.reaches(nodeId, running[0]!.nodeId),
  );
  if (!together || ring.rough || ring.forming) return null;
  const lives = running.map(({ name, engine, resumedMs }) => [name, engine!.pid, resumedMs]);
  return `${ring.changes} ${lives.join(" ")}`;
}

function recorded(cib: Element, { node, resource, action }: Deed): boolean {
  const states = cib.first("status")?.elements("node_state") ?? [];
  const history = states.find((state) => state.get("uname") === node)?.descendants("lrm_rsc_op");
  return (history ?? []).some(
    (op) => op.id === `${resource}_last_failure_0` && op.get("operation") === action,
  );
}
