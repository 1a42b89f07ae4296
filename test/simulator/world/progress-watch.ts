import { leaseMs } from "../../../internal/engine/sbd/mod.ts";
import { schedule } from "../../../internal/engine/scheduler/mod.ts";
import { localTime, withoutInstance } from "../../../internal/foundations/base/mod.ts";
import { localDate, propertiesAt } from "../../../internal/foundations/cib/mod.ts";
import type { Element } from "../../../internal/foundations/xml/mod.ts";
import { FENCE_MS, type SimulatedCluster } from "./cluster.ts";
import { APP, NIGHTLY } from "./configuration.ts";
import type { Machine } from "./machine.ts";
import { tiedTo } from "./overlap-watch.ts";
import { SBD_TIMEOUTS } from "./sbd.ts";
import type { Deed } from "./world.ts";
import { timeZone } from "./zones.ts";

const LOOK_MS = 1_000;
/** The scheduler is dear, so it is asked only this often what could run. */
const ASK_MS = 10_000;
/** A notification is work only this often in one wait. After that, the cluster is going round in a circle. */
const REPEATS = 3;
/** After many failed fencings, the DC pauses for so long. */
const FENCING_RETRY_MS = 20_000;
/** A node runs so many operations at once. */
const NODE_LIMIT = 4;
/** With one of these, the administrator has asked that something is not started. */
const RESTRAINTS = new Map([
  ["standby", "on"],
  ["maintenance", "on true"],
  ["maintenance-mode", "true"],
  ["is-managed", "false"],
]);

/** A start or a promotion that is due, and has not begun. */
interface Wait {
  sinceMs: number;
  /** The part of that time for which there is no excuse. */
  idleMs: number;
  excuses: Set<string>;
  /** How often each notification has begun. */
  notices: Map<string, number>;
}

/**
 * Every service that can run again does so within a bound that follows from the cluster's own timeouts. The time
 * of operations that it depends on is added; with `independent-recovery`, that of all others is not.
 */
export class ProgressWatch {
  readonly #cluster: SimulatedCluster;
  readonly #fail: (text: string) => void;
  /** By `ACTION RESOURCE`. */
  readonly #waits = new Map<string, Wait>();
  /** By `NODE/LIFE/RESOURCE`. */
  readonly #underWay = new Map<string, Deed>();
  /** Those that have ended since the last look. */
  #ended: Deed[] = [];
  #circumstances = "";
  /** When the fence devices last failed or were slow, or were still busy with an order from that time. */
  #fencingBrokeMs = -Infinity;
  #asked: { cib: Element | null; atMs: number } = { cib: null, atMs: 0 };

  constructor(cluster: SimulatedCluster, fail: (text: string) => void) {
    this.#cluster = cluster;
    this.#fail = fail;
  }

  watch(): void {
    this.#cluster.world.listeners.push((deed) => this.#deed(deed));
    const look = (): void => {
      this.#look();
      this.#ended = [];
      this.#cluster.queue.after(LOOK_MS, look);
    };
    look();
  }

  #deed(deed: Deed): void {
    const { node, resource, action, rc, meta } = deed;
    if (action === "meta-data") return;
    const key = `${node}/${this.#cluster.machine(node).lives}/${resource}`;
    if (rc !== null) {
      this.#ended.push(deed);
      return void this.#underWay.delete(key);
    }
    // Only a monitor's first result is waited for, but an agent cannot tell which one that is.
    if (!(Number(meta("interval")) > 0)) this.#underWay.set(key, deed);
    this.#waits.delete(`${action} ${withoutInstance(resource)}`);
    for (const { notices } of action === "notify" ? this.#waits.values() : [])
      notices.set(wordsOf(deed), (notices.get(wordsOf(deed)) ?? 0) + 1);
  }

  #look(): void {
    const { machines, queue, ring } = this.#cluster;
    const dc = machines.find(
      ({ name, node, engine }) => node?.dcName === name && engine!.quorum?.quorate,
    );
    const { fencing, fencingMs, devices } = this.#cluster;
    const goesOn = devices.underWay.size > 0 && queue.nowMs - this.#fencingBrokeMs <= LOOK_MS;
    if (fencing !== "works" || fencingMs > FENCE_MS || goesOn) this.#fencingBrokeMs = queue.nowMs;
    const engines = machines.map(({ engine }) => engine?.pid);
    const circumstances = `${ring.changes} ${engines} ${dc?.name} ${dc?.node?.cib.get("epoch")}`;
    if (circumstances !== this.#circumstances) this.#waits.clear();
    this.#circumstances = circumstances;
    if (dc === undefined) return;
    if (queue.nowMs - this.#asked.atMs >= ASK_MS) this.#ask(dc);
    for (const [what, wait] of this.#waits) this.#judge(dc, what, wait);
  }

  #ask(dc: Machine): void {
    const cluster = this.#cluster;
    const { cib } = dc.node!;
    const isKnown = cib === this.#asked.cib && this.#waits.size === 0;
    this.#asked = { cib, atMs: cluster.queue.nowMs };
    const due = (isKnown ? [] : plannedIn(cluster, dc)).filter((what) => isMissing(cluster, what));
    // This one depends on nothing, so it also shows a scheduler that plans too little.
    if (cluster.world.where(APP).length === 0 && cluster.machines.some(couldStartApp))
      due.push(`start ${APP}`);
    for (const what of this.#waits.keys()) if (!due.includes(what)) this.#waits.delete(what);
    for (const what of due.filter((each) => !this.#waits.has(each)))
      this.#waits.set(what, {
        sinceMs: cluster.queue.nowMs,
        idleMs: 0,
        excuses: new Set(),
        notices: new Map(),
      });
  }

  #judge(dc: Machine, what: string, wait: Wait): void {
    const cluster = this.#cluster;
    const excuse = this.#trouble(dc) ?? this.#work(dc, what.split(" ")[1]!, wait);
    if (excuse === null) wait.idleMs += LOOK_MS;
    const boundMs = boundOf(cluster, dc);
    if (cluster.queue.nowMs - wait.sinceMs <= boundMs) return;
    if (excuse !== null && !wait.excuses.has(excuse)) cluster.excuse(`a late service: ${excuse}`);
    if (excuse !== null) wait.excuses.add(excuse);
    if (wait.idleMs <= boundMs) return;
    this.#waits.delete(what);
    this.#fail(`the ${what.replace(" ", " of ")} is due, and has waited ${boundMs} ms for nothing`);
  }

  /** What keeps the whole cluster from deciding. */
  #trouble(dc: Machine): string | null {
    const { machines, queue, ring, world } = this.#cluster;
    if (ring.rough || ring.forming) return "the ring does not work";
    if (machines.some(({ engine }) => engine?.paused)) return "an engine stands still";
    if (dc.schedulerLagMs > 0 || queue.nowMs < dc.scheduledUntilMs) return "the scheduler is slow";
    const isBroken = queue.nowMs - this.#fencingBrokeMs <= FENCING_RETRY_MS;
    // An order that was given can still take effect, even if its node has returned.
    const isNeeded = isFencingDue(dc) || this.#cluster.devices.isSwitching;
    if (isBroken && !this.#cluster.isOfInit && isNeeded) return "the fence devices do not work";
    // Its watchdog may be off, so that only the administrator can go on.
    const mayRunServices = ({ name, engine }: Machine): boolean =>
      engine === null && (world.activeOn(name).length > 0 || isMarked(dc, name));
    return machines.some(mayRunServices) ? "a node without an engine may run services" : null;
  }

  /** Why an operation that is under way holds this resource up. */
  #work(dc: Machine, resource: string, { notices }: Wait): string | null {
    const { machines } = this.#cluster;
    const isAlive = (key: string): boolean =>
      machines.some(({ name, lives }) => key.startsWith(`${name}/${lives}/`));
    const all = [
      ...[...this.#underWay].flatMap(([key, deed]) => (isAlive(key) ? deed : [])),
      ...this.#ended.filter(({ rc, action }) => action !== "monitor" || ![0, 8].includes(rc!)),
    ].filter((deed) => (notices.get(wordsOf(deed)) ?? 0) <= REPEATS);
    if (all.length === 0) return null;
    const { cib } = dc.node!;
    const tied = tiedTo(resource, cib.first("configuration")!, true);
    // A resource that was deleted may be the same service under another name.
    const isTied = ({ resource: id }: Deed): boolean =>
      tied.has(id) || cib.byId(id, "primitive") === null;
    if (all.some(isTied)) return "an operation that it depends on";
    const properties = propertiesAt(cib, localDate(timeOf(this.#cluster, dc)));
    if (!properties.get("independent-recovery")) return "any operation, without the property";
    const byNode = [...Map.groupBy(all, ({ node }) => node).values()];
    const batchLimit = Number(properties.configured("batch-limit") ?? Infinity);
    if (all.length >= batchLimit || byNode.some(({ length }) => length >= NODE_LIMIT))
      return "a limit on operations";
    if (dc.engine!.stopping) return "the DC waits for an operation in order to leave";
    return isFencingDue(
      dc,
      all.flatMap(({ node, meta }) => [node, meta("migrate_target") ?? node]),
    )
      ? "a fencing waits for an operation on its node"
      : null;
  }
}

/** The DC's waits at its start, three rounds of the ring, and a fencing for each absent node. */
function boundOf(cluster: SimulatedCluster, dc: Machine): number {
  const { machines, ring, watchdogMs, devices, fencingMs, sbd } = cluster;
  const properties = propertiesAt(dc.node!.cib, localDate(timeOf(cluster, dc)));
  const { tokenMs } = ring;
  const timers = {
    tokenMs,
    consensusMs: 1.2 * tokenMs,
    deviceSyncMs: ring.files.plan.deviceSyncMs ?? 0,
  };
  const oneFencingMs = cluster.isOfInit
    ? Math.max(
        properties.get("stonith-watchdog-timeout"),
        leaseMs(watchdogMs!, timers) + 2 * watchdogMs!,
      )
    : fencingMs + devices.lagMs + (sbd === null ? 0 : 1000 * SBD_TIMEOUTS.msgwait);
  const absent = machines.length - machines.filter(({ node }) => node?.dcName === dc.name).length;
  // The waits for watchdogs overlap.
  const fencings = cluster.isOfInit ? 1 : Math.max(1, absent);
  const ringMs = 3 * (tokenMs + timers.consensusMs) + timers.deviceSyncMs;
  return Math.round(properties.get("dc-deadtime") + ringMs + fencings * oneFencingMs);
}

function timeOf(cluster: SimulatedCluster, { clockMs }: Machine): ReturnType<typeof localTime> {
  return localTime(clockMs, timeZone(cluster.zone));
}

/**
 * A service that runs may wait for its move to a better node until the next decision. So may one that a `date_spec`
 * allows, which `hour-rule.ts` judges.
 */
function isMissing({ world }: SimulatedCluster, what: string): boolean {
  const [task, resource = ""] = what.split(" ");
  if (resource === NIGHTLY) return false;
  return !world
    .where(resource)
    .some((node) => task === "start" || world.isPromoted(node, resource));
}

/** The starts and promotions that the scheduler would plan now, as `ACTION RESOURCE`. */
function plannedIn(cluster: SimulatedCluster, dc: Machine): string[] {
  const { graph } = schedule(dc.node!.cib, { ...timeOf(cluster, dc), rules: "muster" });
  const actions = graph.descendants("action_set").flatMap((set) => set.elements());
  fencedBy.set(
    dc,
    actions.flatMap((each) => (each.get("operation") === "stonith" ? each.get("on_node")! : [])),
  );
  return actions.flatMap((action) => {
    const [task, resource] = [action.get("operation")!, action.first("primitive")];
    const isService = resource !== null && resource.get("class") !== "stonith";
    return isService && ["start", "promote"].includes(task)
      ? `${task} ${withoutInstance(resource.id)}`
      : [];
  });
}

/** The nodes that the last plan of each DC fences. */
const fencedBy = new WeakMap<Machine, string[]>();

function isFencingDue(dc: Machine, among?: string[]): boolean {
  return (fencedBy.get(dc) ?? []).some(
    (node) => node === dc.name || (among?.includes(node) ?? true),
  );
}

/** The others cannot see that a node which was stopped with its services has rebooted since. */
function isMarked({ node }: Machine, name: string): boolean {
  return node!.cib
    .descendants("node")
    .filter((entry) => entry.get("uname") === name)
    .flatMap((entry) => entry.descendants("nvpair"))
    .some((pair) => pair.get("name") === "#left-running");
}

function wordsOf({ node, resource, action, meta }: Deed): string {
  return `${node} ${resource} ${action} ${meta("notify_type")} ${meta("notify_operation")}`;
}

function couldStartApp({ engine, node, name }: Machine): boolean {
  if (engine?.quorum?.quorate !== true || engine.stopping) return false;
  const pairs = node!.cib.descendants("nvpair");
  return (
    node!.cib.byId(APP, "primitive") !== null &&
    // After an erasure the cluster has no leases, and then waits for a node that runs only its ring.
    pairs.some((pair) => pair.get("name") === "watchdog-lease") &&
    node!.cib.byId(`voter-${name}`) === null &&
    !pairs.some((pair) => pair.get("name")?.startsWith(`fail-count-${APP}#start`)) &&
    !pairs.some((pair) => RESTRAINTS.get(pair.get("name") ?? "")?.includes(pair.get("value") ?? ""))
  );
}
