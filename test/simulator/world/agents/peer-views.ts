import type { Element } from "../../../../internal/foundations/xml/mod.ts";
import type { SimulatedCluster } from "../cluster.ts";
import type { Machine } from "../machine.ts";
import type { Deed } from "../world.ts";

const LOOK_MS = 1_000;
/** A DC also shows as idle while it gives a vanished engine five seconds to return, and a death needs a monitor to be found. */
const REST_MS = 20_000;

/** An instance whose history was erased gets no notifications until it has been probed. */
const PROBED_MS = 5_000;

/** What really happened to the instance on one node. Times are those of the queue. */
interface Instance {
  /** How often it was started. */
  starts: number;
  /** Its last operation that changes something, and when that began. */
  last: { action: string; atMs: number };
  promotedMs: number;
  /** When the cluster last acted on it, looked at it or fenced it. */
  knownMs: number;
  /** It had ended by then. Only the DC of that time can tell the others, so a later probe is no news. */
  isKnownGone: boolean;
  /** Its node has booted and joined since its last start, so no history shows it any more. */
  hasLeftHistory: boolean;
  /**
   * An operation has outlasted the DC that ordered it, and with it that DC's notifications. That ends with its next start,
   * or once all views of it have been corrected.
   */
  hasOutlastedDc: boolean;
  /** The same facts, as they were just before its last start. */
  beforeStart: Moments;
  /** Its node has declined the last start that was ordered, because it was being fenced or had no lease. */
  isDeclined: boolean;
  /** What its agent believes; null while it does not run. */
  view: View | null;
}

interface Moments {
  changedMs: number;
  knownMs: number;
  hasOutlastedDc: boolean;
}

interface View {
  /** The peers that run, each with the number of its start. */
  running: Map<string, number>;
  promoted: Set<string>;
}

/**
 * Each instance of a clone with `notify=true` keeps its own view of its peers, from nothing but what its agent is
 * told. That view must be true at rest, no notification may be untrue or late, and no restart may go untold.
 */
export class PeerViews {
  readonly #cluster: SimulatedCluster;
  readonly #fail: (text: string) => void;
  /** By resource and node. */
  readonly #instances = new Map<string, Map<string, Instance>>();
  /** Whom each node last had as its DC, and since when. */
  readonly #leaders = new Map<string, { dc: string; sinceMs: number }>();
  #leftAloneMs = -Infinity;
  #busyMs = 0;

  constructor(cluster: SimulatedCluster, fail: (text: string) => void) {
    this.#cluster = cluster;
    this.#fail = fail;
  }

  watch(): void {
    const cluster = this.#cluster;
    cluster.world.listeners.push((deed) => this.#deed(deed));
    cluster.onConfirmed.push((node) => {
      for (const id of this.#instances.keys()) {
        // Each fencing is a new occasion to tell the others, as long as the history shows the instance.
        if (this.#of(id, node).hasLeftHistory) continue;
        this.#of(id, node).isKnownGone = false;
        this.#know(id, node, cluster.queue.nowMs);
      }
    });
    cluster.onNote.push((node, text) => {
      const [, resource] = /^(\S+?)(?::\d+)?_start_0 is not carried out/.exec(text) ?? [];
      if (resource !== undefined && this.#instances.has(resource))
        this.#of(resource, node).isDeclined = true;
      // A machine that resumes can lose and regain its quorum between two looks.
      if (text.startsWith("Quorum lost"))
        this.#leaders.set(node, { dc: "", sinceMs: cluster.queue.nowMs });
    });
    cluster.onScheduled.push((cib) => {
      if (this.#instances.keys().some((id) => isLeftAlone(cib, id)))
        this.#leftAloneMs = cluster.queue.nowMs;
    });
    const look = (): void => {
      this.#look();
      cluster.queue.after(LOOK_MS, look);
    };
    look();
  }

  #of(resource: string, node: string): Instance {
    const all = this.#instances.get(resource) ?? new Map<string, Instance>();
    this.#instances.set(resource, all);
    const last = { action: "", atMs: 0 };
    const beforeStart = { changedMs: 0, knownMs: 0, hasOutlastedDc: false };
    if (!all.has(node))
      all.set(node, {
        starts: 0,
        last,
        promotedMs: 0,
        knownMs: 0,
        isKnownGone: false,
        hasLeftHistory: false,
        hasOutlastedDc: false,
        beforeStart,
        isDeclined: false,
        view: null,
      });
    return all.get(node)!;
  }

  #know(resource: string, node: string, atMs: number): void {
    const own = this.#of(resource, node);
    if (!own.isKnownGone) own.knownMs = atMs;
    own.isKnownGone = !this.#cluster.world.where(resource).includes(node);
  }

  #deed(deed: Deed): void {
    const { node, resource, action, rc, atMs, meta } = deed;
    if (meta("notify") !== "true") return;
    const own = this.#of(resource, node);
    if (action === "notify") return rc === null ? this.#hear(deed, own.view) : undefined;
    if (action === "start" && rc === null) own.beforeStart = momentsOf(own);
    if (action === "start") own.isKnownGone = false;
    if (!(Number(meta("interval")) > 0)) this.#know(resource, node, atMs);
    if (!["start", "stop", "promote", "demote"].includes(action)) return;
    if (rc !== null) {
      own.hasOutlastedDc ||= this.#leaders.get(node)!.sinceMs > own.last.atMs + LOOK_MS;
      return;
    }
    own.last = { action, atMs };
    if (action === "promote") own.promotedMs = atMs;
    if (action === "stop") own.view = null;
    if (action !== "start") return;
    own.starts += 1;
    own.isDeclined = false;
    own.hasLeftHistory = false;
    own.hasOutlastedDc = false;
    own.view = { running: new Map(), promoted: new Set() };
    this.#learn(deed, own.view);
  }

  /** An agent takes the lists as Pacemaker's manual says: what ran before the transition, without what that ends. */
  #learn(deed: Deed, view: View): void {
    const ended = (task: string, peer: string): boolean => listOf(deed, task).includes(peer);
    for (const peer of listOf(deed, "active"))
      if (!ended("stop", peer) && !view.running.has(peer))
        view.running.set(peer, this.#of(deed.resource, peer).starts);
    for (const peer of listOf(deed, "promoted"))
      if (!ended("stop", peer) && !ended("demote", peer)) view.promoted.add(peer);
  }

  #hear(deed: Deed, view: View | null): void {
    const { node, resource, meta } = deed;
    if (view === null || meta("notify_type") !== "post") return;
    const task = meta("notify_operation")!;
    for (const peer of listOf(deed, task)) {
      const { starts, beforeStart, isDeclined } = this.#of(resource, peer);
      // As in Pacemaker, the notification follows even so. No stop corrects it, since nothing runs there.
      if (task === "start" && isDeclined) {
        this.#cluster.excuse("a notification of a start that its node has declined");
        continue;
      }
      const isUntold = task === "start" && (view.running.get(peer) ?? starts) !== starts;
      if (isUntold)
        this.#wrong(resource, node, peer, "hears of its start, but not of its stop", beforeStart);
      if (this.#isLate(resource, peer, task))
        this.#wrong(resource, node, peer, `hears too late of its ${task}`);
      if (task === "start") view.running.set(peer, starts);
      if (task === "stop") view.running.delete(peer);
      if (task === "promote") view.promoted.add(peer);
      else view.promoted.delete(peer);
    }
    if (task === "start") this.#learn(deed, view);
  }

  /** The peer runs again, or another one has been promoted in its place. */
  #isLate(resource: string, peer: string, task: string): boolean {
    const { world } = this.#cluster;
    const { last } = this.#of(resource, peer);
    const running = world.where(resource);
    if (task === "stop") return running.includes(peer) && last.action !== "stop";
    const isSuccessor = (other: string): boolean =>
      other !== peer &&
      world.isPromoted(other, resource) &&
      this.#of(resource, other).promotedMs > last.atMs;
    return task === "demote" && running.some(isSuccessor);
  }

  #look(): void {
    const cluster = this.#cluster;
    const { nowMs } = cluster.queue;
    for (const machine of cluster.machines) {
      this.#noteLeader(machine);
      this.#noteReturn(machine);
    }
    const isAtRest = cluster.machines.every(
      ({ engine, node }) => engine === null || (engine.quorum?.quorate && node!.synced),
    );
    if (!isAtRest || cluster.ring.forming || !cluster.settled()) this.#busyMs = nowMs;
    if (nowMs - this.#busyMs < REST_MS) return;
    this.#busyMs = nowMs;
    for (const [resource, all] of this.#instances) {
      const viewers = cluster.world.where(resource).filter((node) => all.get(node)?.view);
      const present = viewers.filter((node) => cluster.machine(node).engine !== null);
      for (const node of present) this.#compare(resource, node, all.get(node)!.view!);
      if (present.length < viewers.length) continue;
      for (const [peer, instance] of all)
        if (!cluster.world.diedOn(peer).includes(resource)) instance.hasOutlastedDc = false;
    }
  }

  #noteLeader({ name, node, engine }: Machine): void {
    const leader = this.#cluster.machines.find((each) => each.name === node?.dcName);
    const dc = `${engine?.pid} ${engine?.quorum?.quorate} ${leader?.name} ${leader?.engine?.pid}`;
    if (this.#leaders.get(name)?.dc !== dc)
      this.#leaders.set(name, { dc, sinceMs: this.#cluster.queue.nowMs });
  }

  /** A node that has booted replaces its history when it joins, before any probe. */
  #noteReturn({ name, node, engine, cleanStartMs }: Machine): void {
    if (!engine?.quorum?.quorate || !node?.synced) return;
    for (const id of this.#instances.keys()) {
      const own = this.#of(id, name);
      if (own.knownMs < cleanStartMs) this.#know(id, name, this.#cluster.queue.nowMs);
      if (own.last.atMs < cleanStartMs) own.hasLeftHistory = true;
    }
  }

  #compare(resource: string, node: string, view: View): void {
    const { machines, world } = this.#cluster;
    for (const { name: peer } of machines) {
      const [runs, leads] = [
        world.where(resource).includes(peer),
        world.isPromoted(peer, resource),
      ];
      const isTrue = view.running.has(peer) === runs && view.promoted.has(peer) === leads;
      // The death of an instance is news only once a monitor has found it, and a stop follows.
      if (peer === node || isTrue || world.diedOn(peer).includes(resource)) continue;
      const belief = view.promoted.has(peer)
        ? "promoted"
        : view.running.has(peer)
          ? "running"
          : "stopped";
      this.#wrong(resource, node, peer, `takes it for ${belief} at rest`);
      // The cluster was told that this machine is off, so it will not report the real end of its instance.
      if (world.undead.has(peer)) continue;
      if (runs) view.running.set(peer, this.#of(resource, peer).starts);
      else view.running.delete(peer);
      view.promoted[leads ? "add" : "delete"](peer);
    }
  }

  #wrong(
    resource: string,
    node: string,
    peer: string,
    how: string,
    moments = momentsOf(this.#of(resource, peer)),
  ): void {
    const excuse = this.#excuse(resource, node, peer, moments);
    if (excuse === null) this.#fail(`${resource} on ${node} is wrong about ${peer}: it ${how}`);
    else this.#cluster.excuse(`a wrong view of a peer: ${excuse}`);
  }

  #excuse(
    resource: string,
    node: string,
    peer: string,
    { changedMs, knownMs, hasOutlastedDc }: Moments,
  ): string | null {
    const cluster = this.#cluster;
    const [own, other] = [cluster.machine(node), cluster.machine(peer)];
    this.#noteLeader(own);
    if (cluster.world.undead.has(peer) || cluster.world.deceived.has(resource))
      return "an agent or an administrator has lied";
    if (this.#leftAloneMs >= changedMs) return "the clone was unmanaged or deleted";
    if (hasOutlastedDc || this.#leaders.get(node)!.sinceMs >= knownMs)
      return "the DC, the quorum or the engine has changed since";
    if (Math.max(own.forgotMs, other.forgotMs) >= changedMs - PROBED_MS)
      return "a history was erased";
    return null;
  }
}

function momentsOf({ last, knownMs, hasOutlastedDc }: Instance): Moments {
  return { changedMs: last.atMs, knownMs, hasOutlastedDc };
}

function listOf({ meta }: Deed, name: string): string[] {
  return (meta(`notify_${name}_uname`) ?? "").split(" ").filter((node) => node !== "");
}

function isLeftAlone(cib: Element, resource: string): boolean {
  const configuration = cib.first("configuration")!;
  const clone = configuration.byId(resource, "primitive")?.parent;
  const has = (scope: Element | null | undefined, name: string, values: RegExp): boolean =>
    (scope?.descendants("nvpair") ?? []).some(
      (pair) => pair.get("name") === name && values.test(pair.get("value") ?? ""),
    );
  return (
    clone == null ||
    has(clone, "is-managed", /false/) ||
    has(configuration.first("crm_config"), "maintenance-mode", /true/) ||
    has(configuration.first("nodes"), "maintenance", /on|true/)
  );
}
