import { schedule } from "../../../internal/engine/scheduler/mod.ts";
import { localTime, Ocf, withoutInstance } from "../../../internal/foundations/base/mod.ts";
import { cibVersion } from "../../../internal/foundations/cib/mod.ts";
import type { Element } from "../../../internal/foundations/xml/mod.ts";
import { watchAddress } from "./address-watch.ts";
import type { Administrator } from "./administrator.ts";
import { PeerViews } from "./agents/peer-views.ts";
import type { SimulatedCluster } from "./cluster.ts";
import { SINGLE } from "./configuration.ts";
import { FAIL_COUNT, FailCounts } from "./fail-counts.ts";
import { FencingWatch } from "./fencing-watch.ts";
import { HistoryTruth } from "./history-truth.ts";
import { HistoryWatch } from "./history-watch.ts";
import { Limits } from "./limits.ts";
import { watchLosses } from "./loss-watch.ts";
import type { Machine } from "./machine.ts";
import { OperationWatch } from "./operation-watch.ts";
import { OverlapWatch, tiedTo } from "./overlap-watch.ts";
import { FORGETTING_MS, watchParameters } from "./parameter-watch.ts";
import { ProgressWatch } from "./progress-watch.ts";
import { VoteWatch } from "./qdevice/vote-watch.ts";
import { QuorumWatch } from "./quorum-watch.ts";
import { sameText } from "./same-text.ts";
import { ResetWatch, watchFencings } from "./watchdogs/reset-watch.ts";
import { type Deed, effectOf, TIMED_OUT } from "./world.ts";
import { timeZone } from "./zones.ts";

/** How long two partitions that meet may both have a DC: until the members agree. */
const TWO_DCS_MS = 5_000;
/** A run that goes wrong says the same thing again and again. */
const VIOLATION_LIMIT = 20;
/** What only a promoted instance holds is told apart by this mark. */
const PROMOTED = "!";

/** What the last look saw of one machine. */
interface Seen {
  cib: Element | null;
  dcName: string | null;
  synced: boolean;
}

/**
 * Watches a simulated cluster from outside, by what really happens on its machines, all the time:
 * no resource active or promoted twice; nothing started elsewhere before its last node was fenced or
 * heard from; starts only where quorum allows them; one DC per partition; members that agreed hold one
 * CIB; fail counts and history do not go backwards, and history tells the truth; queues stay bounded;
 * only who must be is fenced; operations end by themselves.
 */
export class Checkers {
  readonly #found: { text: string; isGrave: boolean }[] = [];
  #cluster: SimulatedCluster;
  /** Where a resource was started and nobody has shown since that it is gone: `NODE/RESOURCE`. */
  #held = new Set<string>();
  /** Since when a pair of nodes has been DC in one partition. */
  #twoDcsSinceMs = new Map<string, number>();
  #seen: Seen[] = [];
  #ringSeen = -1;
  readonly #failCounts: FailCounts;
  readonly #history: HistoryWatch;
  readonly #truth: HistoryTruth;
  readonly #limits: Limits;
  readonly #quorum: QuorumWatch;
  readonly #fencing: FencingWatch;
  readonly #operations: OperationWatch;

  constructor(cluster: SimulatedCluster) {
    this.#cluster = cluster;
    const { fail, lesser } = this;
    this.#failCounts = new FailCounts(cluster, lesser);
    this.#history = new HistoryWatch(cluster, lesser);
    this.#truth = new HistoryTruth(cluster, lesser);
    this.#limits = new Limits(cluster, lesser);
    this.#quorum = new QuorumWatch(cluster, fail);
    this.#fencing = new FencingWatch(cluster, fail);
    this.#operations = new OperationWatch(cluster, lesser);
    new OverlapWatch(cluster, lesser).watch();
    new PeerViews(cluster, lesser).watch();
    new ProgressWatch(cluster, lesser).watch();
    watchLosses(cluster, lesser);
    watchParameters(cluster, lesser);
    if (cluster.isOfInit) {
      new ResetWatch(cluster, fail).watch();
      watchFencings(cluster, fail);
    }
    for (const address of cluster.world.earlyAddresses) watchAddress(cluster, address, fail);
    cluster.onCleanup = (resource, node) => this.#failCounts.cleared(resource, node);
    cluster.world.listeners.push((deed) => this.#deed(deed));
    cluster.onLeft.push((machine) => this.#left(machine));
    cluster.onConfirmed.push((target, action) => {
      if (action === "on") return;
      this.#forget(target);
      this.#failCounts.fenced(target);
    });
    const devices = cluster.machines.length === 2 ? cluster.quorumDevices : null;
    const votes = devices && new VoteWatch(cluster, devices, fail);
    const before = cluster.queue.afterEach;
    cluster.queue.afterEach = () => {
      before?.();
      votes?.check();
      this.#fencing.check();
      if (this.#twoDcsSinceMs.size > 0 || this.#somethingChanged()) this.#check();
    };
  }

  /** Everything that was found, with the simulated second before it. */
  get all(): string[] {
    return [...this.#found.map(({ text }) => text), ...this.#cluster.world.violations];
  }

  /** What was found of the first class. */
  get grave(): string[] {
    const own = this.#found.flatMap(({ text, isGrave }) => (isGrave ? text : []));
    return [...own, ...this.#cluster.world.violations];
  }

  /** A failure of the first class: a second copy, a lost change, or the fencing of a healthy node, or what leads to these. */
  readonly fail = (text: string): void => this.#report(text, true);

  /** Any other failure. */
  readonly lesser = (text: string): void => this.#report(text, false);

  #report(text: string, isGrave: boolean): void {
    if (this.#found.filter((each) => each.isGrave === isGrave).length >= VIOLATION_LIMIT) return;
    this.#cluster.note("-", "WRONG", text);
    this.#found.push({ text: `${(this.#cluster.elapsedMs / 1000).toFixed(3)} ${text}`, isGrave });
  }

  /** What is too dear for every event, the CIBs of members that are at the same point among it. */
  lookClosely(): void {
    this.#check();
    this.#fencing.check();
    this.#limits.check();
    const first = new Map<string, { name: string; cib: Element }>();
    for (const { name, nodeId, node } of this.#cluster.machines) {
      if (node === null || !this.#agreed(nodeId)) continue;
      const { side } = this.#cluster.ring.view(nodeId);
      const key = `${side} ${versionText(node.cib)}`;
      const other = first.get(key);
      if (other === undefined) first.set(key, { name, cib: node.cib });
      else if (!sameText(other.cib, node.cib))
        this.fail(`CIBs of ${other.name} and ${name} differ`);
    }
  }

  #deed(deed: Deed): void {
    const { node, resource, rc, atMs } = deed;
    const action = effectOf(deed.action);
    const key = `${node}/${resource}`;
    if (action === "start" && rc !== null) this.#quorum.startEnded(node, resource);
    if (action === "start" && rc === null) this.#start(node, resource, atMs);
    if (action === "promote" && rc === null) this.#hold(node, resource, PROMOTED, "is promoted");
    // A node that counts as fenced already is owed no second fencing.
    const holds = (rc === 0 || rc === TIMED_OUT) && !this.#isExpelled(node);
    if (action === "start" && holds) this.#held.add(key);
    if (action === "promote" && holds) this.#held.add(key + PROMOTED);
    if (action === "stop" && rc === 0) this.#release(key);
    if (action === "demote" && rc === 0) this.#held.delete(key + PROMOTED);
    if (action === "monitor" && rc === Ocf.notRunning) this.#release(key);
    if (action === "monitor" && rc === 0) this.#held.delete(key + PROMOTED);
  }

  /** An engine that leaves in order has stopped its services, unless it was to leave them alone. */
  #left({ name, node, forgotMs }: Machine): void {
    const { world, queue } = this.#cluster;
    const configuration = node!.cib.first("configuration");
    // Nobody can probe, or know of, what has neither a configuration nor a history.
    for (const resource of queue.nowMs - forgotMs < FORGETTING_MS ? world.activeOn(name) : []) {
      if (configuration?.byId(resource) !== null) continue;
      world.deceived.add(resource);
      this.#cluster.excuseGrave("L9", "a running resource was deleted with its history");
    }
    const hands = configuration?.descendants("nvpair") ?? [];
    const off = (option: string, value: string): boolean =>
      hands.some((pair) => pair.get("name") === option && pair.get("value") === value);
    const isLie = (resource: string): boolean =>
      world.deceived.has(resource) &&
      this.#cluster.excuseGrave(
        "an injected lie",
        "an engine has left a service that it takes for stopped",
      );
    const running = world.activeOn(name).filter((resource) => !isLie(resource));
    if (running.length === 0) return;
    const inMaintenance =
      off("maintenance-mode", "true") || off("maintenance", "true") || off("maintenance", "on");
    if (inMaintenance || off("is-managed", "false"))
      return void this.#cluster.excuse("services left running: something is unmanaged");
    const text = `${name} leaves with ${running.join(", ")} running`;
    if (configuration?.first("resources")?.elements().length !== 0) return this.fail(text);
    this.#cluster.knownLimits.push(`L9, the configuration was erased: ${text}`);
    for (const resource of running) world.deceived.add(resource);
  }

  #isExpelled(node: string): boolean {
    return this.#cluster.world.undead.has(node) && this.#cluster.machine(node).engine === null;
  }

  #release(key: string): void {
    this.#held.delete(key);
    this.#held.delete(key + PROMOTED);
  }

  #start(node: string, resource: string, atMs: number): void {
    this.#quorum.started(node, resource, atMs);
    const { world } = this.#cluster;
    if (world.clones.has(withoutInstance(resource)) || world.earlyAddresses.has(resource)) return;
    for (const active of world.where(resource)) {
      if (active === node || this.#excused(resource, active, node)) continue;
      this.fail(`${resource} starts on ${node}, is active on ${active}`);
    }
    this.#hold(node, resource, "", "starts");
  }

  /** Nobody else may hold what the node is about to have. */
  #hold(node: string, resource: string, mark: string, what: string): void {
    for (const { name } of this.#cluster.machines) {
      if (name === node || !this.#held.has(`${name}/${resource}${mark}`)) continue;
      if (this.#excused(resource, name, node)) continue;
      this.fail(`${resource} ${what} on ${node}, but ${name} was neither fenced nor asked`);
    }
  }

  /**
   * Whoever was lied to by an agent or a fencing device cannot know: neither that a node still holds what
   * it held, nor, on that node, that the others have taken it over, as long as they are cut off from it.
   */
  #excused(resource: string, holder: string, starter: string): boolean {
    const { deceived, undead } = this.#cluster.world;
    if (deceived.has(resource))
      return this.#cluster.excuseGrave(
        "an injected lie",
        "a second copy after a stop that lied, or beside an abandoned one",
      );
    const isMisled =
      undead.has(holder) || (undead.has(starter) && this.#sideOf(starter) !== this.#sideOf(holder));
    return (
      isMisled &&
      this.#cluster.excuseGrave(
        "an injected lie",
        "a second copy, since a living node was said to be off",
      )
    );
  }

  #sideOf(name: string): number {
    return this.#cluster.ring.view(this.#cluster.machine(name).nodeId).side;
  }

  #forget(node: string): void {
    for (const key of Array.from(this.#held))
      if (key.startsWith(`${node}/`)) this.#held.delete(key);
  }

  #somethingChanged(): boolean {
    const { machines, ring } = this.#cluster;
    let changed = ring.changes !== this.#ringSeen;
    this.#ringSeen = ring.changes;
    for (let at = 0; at < machines.length; at++) {
      const node = machines[at]!.node;
      const cib = node?.cib ?? null;
      const dcName = node?.dcName ?? null;
      const synced = node?.synced ?? false;
      const seen = this.#seen[at];
      if (seen?.cib === cib && seen.dcName === dcName && seen.synced === synced) continue;
      this.#seen[at] = { cib, dcName, synced };
      changed = true;
    }
    return changed;
  }

  #check(): void {
    const now = this.#cluster.queue.nowMs;
    const dcs = new Map<number, string>();
    const versions = new Map<number, { name: string; text: string }>();
    const pairs = new Set<string>();
    this.#quorum.check();
    this.#operations.check();
    this.#failCounts.observe();
    for (const { name, nodeId, node } of this.#cluster.machines) {
      const { side, quorate } = this.#cluster.ring.view(nodeId);
      if (node === null) continue;
      if (node.dcName === name) {
        const other = dcs.get(side);
        if (other !== undefined && !this.#stalls(nodeId)) pairs.add(`${other} and ${name}`);
        dcs.set(side, name);
        if (!node.synced) this.#history.exchanging();
        if (quorate && node.synced) {
          this.#failCounts.check(name, node.cib);
          this.#history.check(name, node.cib);
          this.#truth.check(node.cib);
        }
      }
      if (!node.synced || !this.#cluster.ring.atOnce) continue;
      const text = versionText(node.cib);
      const other = versions.get(side);
      if (other === undefined) versions.set(side, { name, text });
      else if (other.text !== text && this.#agreed(nodeId)) {
        this.fail(`${other.name} has CIB ${other.text}, ${name} has ${text}`);
      }
    }
    this.#pairs(pairs, now);
  }

  /** All engines of the node's partition have agreed, and none of them stands still. */
  #agreed(nodeId: number): boolean {
    const { ring, machines } = this.#cluster;
    const { side } = ring.view(nodeId);
    const peers = machines.filter((m) => m.node !== null && ring.view(m.nodeId).side === side);
    return peers.every((peer) => peer.node?.synced && !peer.engine?.paused);
  }

  /** Its ring counts on a member that has ended: until the token is given up, nobody hears anybody. */
  #stalls(nodeId: number): boolean {
    const { ring, machines } = this.#cluster;
    const { side, members } = ring.view(nodeId);
    const others = machines.filter((m) => m.ringRuns && ring.view(m.nodeId).side === side);
    return others.length < members;
  }

  /** A new ring delivers nothing while a member waits for the vote of an arbitrator that refuses it. */
  get #voteWaitMs(): number {
    const { isOfInit, quorumDevices, ring } = this.#cluster;
    return isOfInit && quorumDevices !== null ? (ring.files.plan.deviceSyncMs ?? 0) : 0;
  }

  #pairs(pairs: Set<string>, now: number): void {
    for (const pair of Array.from(this.#twoDcsSinceMs.keys())) {
      if (!pairs.has(pair)) this.#twoDcsSinceMs.delete(pair);
    }
    for (const pair of pairs) {
      const since = this.#twoDcsSinceMs.get(pair) ?? now;
      this.#twoDcsSinceMs.set(pair, since);
      const paused = this.#cluster.machines.some((machine) => machine.engine?.paused);
      if (paused) this.#twoDcsSinceMs.set(pair, now);
      else if (now - since > TWO_DCS_MS + this.#voteWaitMs) {
        this.lesser(`${pair} are both DC`);
        this.#twoDcsSinceMs.set(pair, Number.POSITIVE_INFINITY);
      }
    }
  }
}

function versionText(cib: Element): string {
  const { adminEpoch, epoch, numUpdates } = cibVersion(cib);
  return `${adminEpoch}.${epoch}.${numUpdates}`;
}

/** Nothing is left to do on any machine, and all hold what was agreed on. */
export function whole(cluster: SimulatedCluster): boolean {
  return cluster.settled() && cluster.machines.every((machine) => machine.node?.synced);
}

/** Services with a monitor that run nowhere although no failure of theirs is known. */
export function unnoticed(cluster: SimulatedCluster): string[] {
  const cib = cluster.machines[0]!.node!.cib;
  const failed = cib
    .descendants("nvpair")
    .map((pair) => FAIL_COUNT.exec(pair.get("name") ?? "")?.[1]);
  const disabled = cib
    .descendants("nvpair")
    .flatMap((pair) => (pair.get("name") === "target-role" ? pair.parent!.parent!.id : []));
  const isHeldUp = (resource: string): boolean =>
    !tiedTo(resource, cib.first("configuration")!).isDisjointFrom(
      new Set([...failed, ...disabled]),
    ) &&
    cluster.excuse("a stopped service: it, or one that it is tied to, has failed or is disabled");
  const monitored = SINGLE.filter((resource) => resource !== "d3");
  return monitored
    .filter((resource) => cluster.world.where(resource).length === 0 && !isHeldUp(resource))
    .map((resource) => `${resource} runs nowhere, and nobody has noticed`);
}

/** The failures of the first class that show when a cluster has come to rest. */
export function lostAtRest(cluster: SimulatedCluster, admin: Administrator): string[] {
  const bad: string[] = [];
  const [first, ...others] = cluster.machines.map((machine) => machine.node!.cib);
  if (others.some((cib) => !sameText(first!, cib))) bad.push("at rest, but the CIBs differ");
  const names = new Set(first!.descendants("nvpair").map((pair) => pair.get("name")));
  for (const name of admin.acknowledged) {
    if (!names.has(name)) bad.push(`acknowledged change ${name} is lost`);
  }
  for (const resource of SINGLE) {
    const nodes = cluster.world.where(resource);
    if (nodes.length > 1) bad.push(`at rest, but ${resource} runs on ${nodes.join(" and ")}`);
  }
  return bad;
}

/** What a cluster that has come to rest has left undone. */
export function unfinishedAtRest(cluster: SimulatedCluster): string[] {
  const first = cluster.machines[0]!.node!.cib;
  const bad = SINGLE.filter((resource) => cluster.world.where(resource).length === 0).map(
    (resource) => `at rest, but ${resource} runs on none`,
  );
  for (const machine of cluster.machines) {
    const entry = first
      .first("configuration")
      ?.first("nodes")
      ?.child("node", String(machine.nodeId));
    if (entry == null) bad.push(`at rest, but ${machine.name} is not among the nodes`);
    const waiting = machine.node!.waitingChanges;
    if (waiting > 0) bad.push(`at rest, but ${waiting} changes wait on ${machine.name}`);
    const { requests } = machine.engine!.open;
    if (requests > 0) bad.push(`at rest, but ${requests} requests wait on ${machine.name}`);
  }
  const { graph } = schedule(
    first,
    localTime(cluster.lastDecision.clockMs, timeZone(cluster.zone)),
  );
  if (graph.children.length > 0) bad.push("at rest, but the scheduler wants more");
  return bad;
}
