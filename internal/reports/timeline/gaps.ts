/** Follows where each resource runs, and notes the times in which it ran nowhere. */

import {
  engineStartsOf,
  isFoundDown,
  isFoundElsewhere,
  returnsOf,
  type Spell,
  spellBefore,
} from "./blind-spells.ts";
import type { Decision } from "./decisions.ts";
import type { Facts } from "./facts.ts";
import { byTime, is, type Line, type LineOf } from "./line.ts";
import { servedUntilMs } from "./lived-on.ts";
import type { Loss } from "./losses.ts";
import { confirmsStopped, type Operation, showsPromoted, showsUp } from "./operations.ts";
import { type OtherInstances, otherInstancesOf } from "./other-instances.ts";
import type { PowerCut } from "./power-cuts.ts";
import type { Instance, Snapshot } from "./snapshot.ts";
import { unreachedTimes } from "./unreached.ts";
import { waitingCommits } from "./waiting-commits.ts";

/** How the last instance ended. `unseen`: it was found stopped; `boot`: it was gone when its node came back. */
export type Ending =
  | { how: "operation"; operation: Operation }
  | { how: "loss"; loss: Loss }
  | { how: "power-cut"; cut: PowerCut }
  | { how: "check"; line: Line }
  | { how: "commits"; line: LineOf<"commits-changed"> }
  | { how: "reach"; line: LineOf<"reach-changed"> }
  | { how: "unseen" }
  | { how: "boot" };

/** `node` is where it ran; with `promoted`, that role alone is meant. */
export interface Gap extends Instance {
  /** Since when it had run there. */
  upMs: number;
  fromMs: number;
  toMs: number | null;
  after: string | null;
  ending: Ending;
  /** The stop or demotion that began it has failed, and nothing has ended it since. */
  mayRun?: boolean;
  /** It is not known to have run before: `node` is where it failed to come up. */
  neverRan?: boolean;
  /** The node was lost while it was stopping or starting the resource, which made the gap longer. */
  interruption?: Loss;
  /** It ended while the only witness was out: `toMs` is when that last knew it to be down. */
  endUnseen?: boolean;
}

/** An input that is taken this soon after an operation may not hold it yet. */
const SETTLED_MS = 1_000;
/** What a node stops this soon after a check has failed there is taken to have been useless since. */
const CURE_MS = 15_000;
const GOING_DOWN = new Set(["stop", "demote"]);

export function gapsOf(facts: Facts): Gap[] {
  const { operations, losses, decisions } = facts;
  const [engineStarts, returns] = [engineStartsOf(facts), returnsOf(facts)];
  const tracker = new Tracker(facts);
  const watchFrom = (sinceMs: number): void => {
    const untilMs = returns.find(({ atMs }) => atMs > sinceMs)?.atMs ?? Infinity;
    const within = ({ atMs }: { atMs: number }): boolean => atMs >= sinceMs && atMs < untilMs;
    const seen = operations.filter(within);
    for (const instance of runningAtFirst(seen, decisions.find(within), facts.places)) {
      const single = instance.promoted || !facts.places.get(instance.resource)?.isCloned;
      if (single) tracker.forgetOthers(instance, sinceMs);
      tracker.up(instance, sinceMs);
    }
  };
  const cameBack = (line: Line): void => {
    const { node, atMs } = line;
    const cut = facts.powerCuts.find(({ starts }) => starts.includes(line));
    if (cut?.starts[0] === line) tracker.powerCut(cut);
    if (engineStarts.includes(line)) tracker.engineStarted(node, atMs);
    if (cut !== undefined || !returns.includes(line)) return;
    tracker.forget(
      node,
      spellBefore(line, facts),
      (service) =>
        isFoundElsewhere(facts, service, line) ||
        !isFoundDown(facts, service.resource, service.promoted, atMs),
    );
    watchFrom(atMs);
  };
  const comebacks = new Set([...engineStarts, ...returns]);
  watchFrom(-Infinity);
  const snapshots = facts.witnesses > 1 ? [] : facts.lines.filter((line) => is(line, "snapshot"));
  const members = new Set(snapshots.flatMap(({ event }) => event.members));
  const steps = [
    ...operations,
    ...losses,
    ...decisions,
    ...comebacks,
    ...snapshots,
    ...facts.lines.filter((line) => is(line, "check-changed")),
    ...otherInstancesOf(facts),
  ];
  for (const step of steps.sort(byTime)) {
    if ("task" in step) tracker.operation(step);
    else if ("snapshot" in step) tracker.decision(step);
    else if ("fenced" in step) tracker.loss(step);
    else if ("instances" in step) tracker.learn(step);
    else if (is(step, "check-changed")) tracker.checked(step);
    else if (is(step, "snapshot")) {
      tracker.catchUp(step, members);
      tracker.keptRunning(step, facts);
    } else cameBack(step);
  }
  for (const gap of tracker.gaps)
    if (gap.ending.how === "loss") gap.fromMs = Math.max(gap.fromMs, servedUntilMs(gap, facts));
  return [...tracker.gaps, ...waitingCommits(facts), ...unreachedTimes(facts)].sort(
    (a, b) => a.fromMs - b.fromMs,
  );
}

/** What was started before the logs begin. */
function runningAtFirst(
  operations: Operation[],
  first: Decision | undefined,
  places: Facts["places"],
): Instance[] {
  const place = ({ resource, node }: Operation | Instance): string => `${resource} ${node}`;
  const earliest = new Map(operations.toReversed().map((each) => [place(each), each]));
  const roleChanges = operations.filter(({ task }) => task === "promote" || task === "demote");
  const firstChange = new Map(roleChanges.toReversed().map((each) => [place(each), each.task]));
  const starts = operations.filter(({ task }) => task === "start");
  const firstStartMs = new Map(starts.toReversed().map(({ resource, atMs }) => [resource, atMs]));
  // What is no clone ran nowhere when it was started: a second copy came later, as in a split.
  const cameLater = ({ resource, atMs }: Operation): boolean =>
    places.get(resource)?.wasCloned === false && (firstStartMs.get(resource) ?? Infinity) < atMs;
  const implied = [...earliest.values()]
    .filter(({ task, intervalMs }) => GOING_DOWN.has(task) || intervalMs > 0)
    .filter((operation) => !confirmsStopped(operation) && !cameLater(operation))
    .map((each) => ({
      resource: each.resource,
      node: each.node,
      promoted: firstChange.get(place(each)) === "demote",
    }));
  const seen = first?.snapshot.active.filter(
    (instance) => (earliest.get(place(instance))?.atMs ?? Infinity) > first.atMs,
  );
  return [...implied, ...(seen ?? [])];
}

/** Whether `next` is the failure of the stop or demotion that began the gap, or a new try of it. */
function failedToEnd({ ending, mayRun = false, resource }: Gap, next: Ending): boolean {
  if (ending.how !== "operation" || next.how !== "operation") return false;
  const { task, phase } = next.operation;
  if (next.operation.resource !== resource) return false;
  if (!GOING_DOWN.has(task) || !GOING_DOWN.has(ending.operation.task)) return false;
  if (phase === "failed") return mayRun || task === ending.operation.task;
  return mayRun && phase === "began";
}

/** What became of a gap that the witness saw a fault begin. Null for any other, of which it knows too little. */
function fateDuring(gap: Gap, { outMs, found }: Spell): "still-down" | "ended" | null {
  const { ending, resource, promoted } = gap;
  const loss = ending.how === "loss" ? ending.loss : gap.interruption;
  const hasFailed = ending.how === "operation" && ending.operation.phase === "failed";
  if (!(hasFailed && gap.fromMs <= outMs) && !(loss && loss.atMs < outMs)) return null;
  const places = found.filter((each) => each.resource === resource && (each.promoted || !promoted));
  if (places.length === 0) return "still-down";
  // The node that seemed lost may have been on the side that went on.
  return ending.how === "loss" && places.some(({ node }) => node === gap.node) ? null : "ended";
}

/** One role of one resource. */
interface Service {
  resource: string;
  promoted: boolean;
  /** Since when it runs on which nodes. */
  nodes: Map<string, number>;
  /** Those of them whose engine has started since, and when, until a probe finds it there. */
  unconfirmed: Map<string, number>;
  /** Other nodes that it ran on before the only witness was out, until a snapshot tells of them. */
  unseen: Set<string>;
  /** Where its numbered instances came up: a node may run several. */
  numbered: Map<string, string>;
  /** The nodes on which a check of it fails, and whether it runs there all the same. */
  failing: Map<string, boolean>;
  gap: Gap | null;
}

/** Strikes the operation's instance out, and tells whether another one is left on its node. */
function endsOneOfSeveral({ numbered }: Service, { instance, node }: Operation): boolean {
  if (instance === undefined) return false;
  if (numbered.get(instance) === node) numbered.delete(instance);
  return numbered.values().some((each) => each === node);
}

function forgetNumbers({ numbered }: Service, node: string): void {
  for (const [instance, each] of numbered) if (each === node) numbered.delete(instance);
}

class Tracker {
  readonly gaps: Gap[] = [];
  readonly #services = new Map<string, Service>();
  readonly #touchedMs = new Map<string, number>();
  /** Their own view of what runs on them counts again when they are online in another's. */
  readonly #lostMs = new Map<string, number>();
  /** Where each resource's stop or demotion is under way: a new DC's input does not tell. */
  readonly #goingDown = new Map<string, string>();
  /** Where each resource has an operation of any kind under way. */
  readonly #busyOn = new Map<string, string>();
  /** By node, the last check that has failed there unless it has passed or its resource was restarted since. */
  readonly #failedChecks = new Map<string, LineOf<"check-changed">>();
  readonly #guests: Snapshot["guests"];
  readonly #places: Facts["places"];
  readonly #hasBothSides: boolean;
  #lastSeen: Snapshot | null = null;
  #startedMs = -Infinity;

  constructor({ decisions, places, witnesses }: Facts) {
    this.#hasBothSides = witnesses > 1;
    this.#guests = new Map(decisions.flatMap(({ snapshot }) => [...snapshot.guests]));
    this.#places = places;
  }

  operation(operation: Operation): void {
    const { atMs, resource, node, task, phase } = operation;
    this.#touchedMs.set(resource, atMs);
    if (phase === "began" && GOING_DOWN.has(task)) this.#goingDown.set(resource, node);
    else this.#goingDown.delete(resource);
    if (phase === "began") this.#busyOn.set(resource, node);
    else if (this.#busyOn.get(resource) === node) this.#busyOn.delete(resource);
    // All probes come before a start.
    if (task === "start") this.#dropUnconfirmed(resource);
    if (task === "start" && phase === "began") this.#dropUnseen(operation);
    // What is started is not promoted, whether or not a log tells how that ended.
    const role = this.#service(resource, true);
    if (task === "start" && phase !== "failed" && !endsOneOfSeveral(role, operation))
      role.nodes.delete(node);
    for (const promoted of [false, true])
      this.#weighDoubt(this.#service(resource, promoted), operation);
    const check = this.#failedChecks.get(node);
    if (task === "start" && check?.event.resource === resource) this.#failedChecks.delete(node);
    if (task === "stop" && phase === "began" && check && atMs - check.atMs < CURE_MS)
      this.#downByCheck(this.#service(resource, false), check);
    if (GOING_DOWN.has(task) || phase === "failed") {
      const ending = { how: "operation", operation } as const;
      if (task === "start" || task === "promote") this.#missFrom(operation);
      for (const service of task === "demote" ? [role] : [role, this.#service(resource, false)])
        if (!endsOneOfSeveral(service, operation)) this.#down(service, node, atMs, ending);
    } else if (showsUp(operation, false))
      this.up({ resource, node, promoted: showsUp(operation, true) }, atMs, operation.instance);
  }

  /** A start or promotion has failed, of what ran nowhere and was not missed so far. */
  #missFrom(operation: Operation): void {
    const { resource, node, task, atMs } = operation;
    const promoted = task === "promote";
    const service = this.#service(resource, promoted);
    if (service.gap !== null || service.nodes.size > 0) return;
    // Other instances may be older than the logs.
    const isAlone =
      this.#places.get(resource)?.isCloned === false ||
      this.#lastSeen?.active.every(
        (each) => each.resource !== resource || (promoted && !each.promoted),
      );
    if (!isAlone) return;
    const ending = { how: "operation", operation } as const;
    const times = { upMs: atMs, fromMs: atMs, toMs: null };
    service.gap = { resource, promoted, node, ...times, after: null, ending, neverRan: true };
    this.gaps.push(service.gap);
  }

  /** What is found running after a failed stop, with no start between, was never away. */
  #weighDoubt(service: Service, operation: Operation): void {
    const { gap, promoted } = service;
    const { node, task, phase } = operation;
    if (gap?.mayRun !== true || gap.node !== node) return;
    if (task === "start" || task === "promote") gap.mayRun = false;
    if (task !== "monitor" || phase !== "ended" || confirmsStopped(operation)) return;
    gap.mayRun = false;
    if (promoted && !showsPromoted(operation)) return;
    this.gaps.splice(this.gaps.indexOf(gap), 1);
    service.gap = null;
    service.nodes.set(node, gap.upMs);
  }

  /** What fails its check is down for its clients, although it runs. A primary is so even if its replicas pass. */
  checked(line: LineOf<"check-changed">): void {
    const { resource, node, state } = line.event;
    const role = this.#service(resource, true);
    // Nothing leaves a node because a primary or a replica fails its check there.
    const isReplicated = role.nodes.size > 0 || role.gap !== null;
    if (state === "failing" && !isReplicated) this.#failedChecks.set(node, line);
    if (state === "passing") this.#failedChecks.delete(node);
    for (const promoted of [false, true]) {
      const service = this.#service(resource, promoted);
      const { failing, nodes } = service;
      if (state !== "failing") {
        const runs = failing.get(node);
        failing.delete(node);
        if (runs && state !== "stopped") this.up({ resource, node, promoted }, line.atMs);
      } else if (!failing.has(node)) {
        const runs = nodes.has(node);
        this.#downByCheck(service, line);
        failing.set(node, runs);
      }
    }
  }

  #downByCheck(service: Service, line: LineOf<"check-changed">): void {
    const { node, missedMs = 0 } = line.event;
    const fromMs = line.atMs - missedMs;
    const last = this.gaps.findLast(
      ({ resource, promoted }) => resource === service.resource && promoted === service.promoted,
    );
    const upMs = service.nodes.size === 1 ? service.nodes.get(node) : undefined;
    // A start after which the check has never passed did not end the outage.
    if (last?.ending.how === "check" && last.toMs === upMs && fromMs - upMs < SETTLED_MS) {
      service.nodes.clear();
      service.gap = Object.assign(last, { toMs: null, after: null });
      return;
    }
    const others = service.failing.keys().filter((each) => service.failing.get(each));
    const event = { ...line.event, node: [node, ...others].sort().join(", ") };
    this.#down(service, node, fromMs, { how: "check", line: { ...line, event } });
  }

  engineStarted(node: string, atMs: number): void {
    this.#lostMs.delete(node);
    this.#goingDown.clear();
    this.#busyOn.clear();
    this.#startedMs = atMs;
    for (const service of this.#services.values()) {
      const { nodes, unconfirmed, gap } = service;
      // The only witness has missed any check that passed while it was out. A gap needs its check until it ends.
      for (const [each, runs] of service.failing)
        if (each === node || !(this.#hasBothSides || (runs && gap))) service.failing.delete(each);
      forgetNumbers(service, node);
      if (nodes.has(node)) unconfirmed.set(node, atMs);
      if (gap?.node === node) gap.mayRun = false;
    }
  }

  /** Of what ran on this node or was away, drops what others may have started unseen. */
  forget(node: string, spell: Spell | null, mayRun: (service: Service) => boolean): void {
    for (const service of this.#services.values()) {
      const { nodes, gap } = service;
      service.unseen = new Set(nodes.keys().filter((other) => other !== node));
      if ((gap === null && !nodes.has(node)) || !mayRun(service)) continue;
      const fate = gap && spell && fateDuring(gap, spell);
      if (fate === "still-down") continue;
      nodes.delete(node);
      if (fate === "ended") Object.assign(gap!, { toMs: spell!.outMs, endUnseen: true });
      else if (gap !== null) this.gaps.splice(this.gaps.indexOf(gap), 1);
      service.gap = null;
      if (!this.#hasBothSides) service.failing.clear();
    }
  }

  /** What differs from before the witness was out has happened unseen, and is no fault. `members`: all cluster nodes. */
  catchUp({ atMs, node: witness, event }: LineOf<"snapshot">, members: Set<string>): void {
    for (const { nodes, unseen } of this.#services.values()) {
      const told = [...unseen].filter((node) => event.members.includes(node) || !members.has(node));
      for (const node of told) {
        unseen.delete(node);
        nodes.delete(node);
      }
    }
    for (const instance of event.instances)
      if (instance.node !== witness && event.members.includes(instance.node))
        this.#takenOver(instance, witness, atMs);
    const unknown = event.instances.filter(({ resource, node, promoted }) => {
      const { nodes, gap } = this.#service(resource, false);
      // Without fencing, the other side of a split may have started a second copy.
      const isFurther = !promoted && event.members.includes(node);
      return node !== witness && gap === null && (nodes.size === 0 || isFurther);
    });
    for (const instance of unknown) this.up(instance, atMs);
  }

  /** Another node has started what was down, or ran on the witness, when the witness's engine last started. */
  #takenOver(instance: Instance, witness: string, atMs: number): void {
    const { resource } = instance;
    if ((this.#touchedMs.get(resource) ?? -Infinity) > this.#startedMs) return;
    const service = this.#service(resource, instance.promoted);
    const isSingle = instance.promoted || this.#places.get(resource)?.isCloned === false;
    const hasMoved = isSingle && service.unconfirmed.has(witness) && service.nodes.delete(witness);
    if (hasMoved || (service.gap?.fromMs ?? Infinity) < this.#startedMs) this.up(instance, atMs);
  }

  /** A node that comes back unfenced, as after a short split, may never have stopped its services. */
  keptRunning({ atMs, event }: LineOf<"snapshot">, facts: Facts): void {
    for (const service of this.#services.values()) {
      const { gap, resource, promoted } = service;
      if (gap?.ending.how !== "loss" || gap.ending.loss.remote || !event.members.includes(gap.node))
        continue;
      const { fenced, backMs } = gap.ending.loss;
      if ((fenced && (backMs ?? Infinity) <= atMs) || isFoundDown(facts, resource, promoted, atMs))
        continue;
      if (!event.instances.some((each) => each.resource === resource && each.node === gap.node))
        continue;
      this.gaps.splice(this.gaps.indexOf(gap), 1);
      service.gap = null;
      service.nodes.set(gap.node, gap.upMs);
    }
  }

  /** One node's files do not tell whether the others went on for a while after it. */
  powerCut(cut: PowerCut): void {
    const fromMs = (this.#hasBothSides && cut.silentMs) || cut.atMs;
    for (const service of this.#services.values())
      for (const node of service.nodes.keys())
        this.#down(service, node, fromMs, { how: "power-cut", cut });
  }

  /** Drops the other nodes that it came to before `atMs`: it has left them unseen. */
  forgetOthers({ resource, node, promoted }: Instance, atMs: number): void {
    const { nodes } = this.#service(resource, promoted);
    for (const [other, upMs] of nodes) if (other !== node && upMs < atMs) nodes.delete(other);
  }

  /** It neither begins nor ends a gap: when the instances came or went is not known. */
  learn({ atMs, untold, resource, instances }: OtherInstances): void {
    for (const promoted of [false, true]) {
      const { nodes, numbered, gap } = this.#service(resource, promoted);
      if (gap !== null) continue;
      numbered.clear();
      const found = instances.filter((each) => each.promoted || !promoted).map(({ node }) => node);
      for (const node of nodes.keys())
        if (![...untold, ...found].includes(node)) nodes.delete(node);
      for (const node of found) if (!nodes.has(node)) nodes.set(node, atMs);
    }
  }

  #dropUnconfirmed(resource: string): void {
    for (const service of [this.#service(resource, true), this.#service(resource, false)]) {
      for (const [node, atMs] of service.unconfirmed)
        this.#down(service, node, atMs, { how: "boot" });
    }
  }

  /** What is no clone is started only when it runs nowhere. A new DC may repeat a start. */
  #dropUnseen({ resource, node: starter, atMs }: Operation): void {
    // The other side of a split knows nothing of what runs on this one.
    if (this.#hasBothSides && this.#lostMs.has(starter)) return;
    const place = this.#places.get(resource);
    if (place?.isCloned !== false || place.newLimits.some((limit) => limit.atMs > atMs)) return;
    const service = this.#service(resource, false);
    for (const [node, upMs] of service.nodes)
      if (atMs - upMs > SETTLED_MS) this.#down(service, node, atMs, { how: "unseen" });
  }

  loss(loss: Loss): void {
    this.#lostMs.set(loss.node, loss.atMs);
    const ending = { how: "loss", loss } as const;
    for (const { gap, resource } of this.#services.values())
      if (gap !== null && this.#busyOn.get(resource) === loss.node) gap.interruption ??= loss;
    this.#learnFrom(loss);
    this.#allDown(loss.node, loss.silentMs, ending);
    if (!loss.remote) return;
    const connection = this.#service(loss.node, false);
    for (const driver of connection.nodes.keys())
      this.#down(connection, driver, loss.silentMs, ending);
  }

  /** What ran on a lost node may have come there before the log begins, or while its node was out. */
  #learnFrom({ node, services = [], silentMs }: Loss): void {
    for (const name of services) {
      const [resource = "", role] = name.split(" ");
      const service = this.#service(resource, role !== undefined);
      if (service.gap === null)
        service.nodes = new Map([[node, service.nodes.get(node) ?? silentMs]]);
    }
  }

  /** Makes up for what the logs lack. */
  decision({ atMs, snapshot, node: dc }: Decision): void {
    const settled = (sinceMs = -Infinity): boolean => atMs - sinceMs > SETTLED_MS;
    for (const node of snapshot.online) {
      if (snapshot.online.length > 1 && settled(this.#lostMs.get(node))) this.#lostMs.delete(node);
    }
    if (this.#lostMs.has(dc)) return;
    this.#lastSeen = snapshot;
    for (const instance of snapshot.active) {
      if (this.#goingDown.get(instance.resource) === instance.node) continue;
      const trusted = instance.healthy && !this.#lostMs.has(instance.node);
      if (trusted && settled(this.#touchedMs.get(instance.resource))) this.up(instance, atMs);
    }
    this.#dropVanished(snapshot, atMs);
    for (const resource of snapshot.stopped.filter((id) => settled(this.#touchedMs.get(id)))) {
      this.#dropUnconfirmed(resource);
      for (const service of [this.#service(resource, true), this.#service(resource, false)]) {
        for (const node of snapshot.online) this.#down(service, node, atMs, { how: "unseen" });
      }
    }
  }

  /** No log tells of an instance that was stopped by hand. Kept, it would hide all later outages. */
  #dropVanished({ active, online }: Snapshot, atMs: number): void {
    for (const [resource, instances] of Map.groupBy(active, (each) => each.resource)) {
      for (const promoted of [false, true]) {
        const { nodes } = this.#service(resource, promoted);
        const seen = instances.filter((each) => each.promoted || !promoted).map(({ node }) => node);
        if (!seen.some((node) => nodes.has(node))) continue;
        for (const [node, upMs] of nodes)
          if (online.includes(node) && !seen.includes(node) && atMs - upMs > SETTLED_MS)
            nodes.delete(node);
      }
    }
  }

  up({ resource, node, promoted }: Instance, atMs: number, instance?: string): void {
    for (const role of promoted ? [false, true] : [false]) {
      const service = this.#service(resource, role);
      if (service.failing.has(node)) {
        service.failing.set(node, true);
        continue;
      }
      service.unconfirmed.delete(node);
      service.unseen.delete(node);
      if (!service.nodes.has(node)) {
        service.nodes.set(node, atMs);
        forgetNumbers(service, node);
      }
      if (instance !== undefined) service.numbered.set(instance, node);
      const { gap, failing } = service;
      // All instances of a clone have failed their checks, and none has moved.
      if (gap && failing.get(gap.node)) gap.node = node;
      if (gap) Object.assign(gap, { toMs: atMs, after: node });
      service.gap = null;
    }
  }

  #down(service: Service, node: string, atMs: number, ending: Ending): void {
    const { resource, promoted, nodes } = service;
    if (service.failing.has(node)) service.failing.set(node, false);
    const upMs = nodes.get(node) ?? atMs;
    const fromMs = Math.max(atMs, upMs);
    if (service.gap?.node === node) service.gap.mayRun = failedToEnd(service.gap, ending);
    if (!nodes.delete(node) || nodes.size > 0) return;
    service.gap = { resource, promoted, node, upMs, fromMs, toMs: null, after: null, ending };
    service.gap.mayRun = failedToEnd(service.gap, ending);
    this.gaps.push(service.gap);
    // What ran inside ends with it, and no log says so.
    const guest = this.#guests.get(resource);
    if (guest !== undefined) this.#allDown(guest, atMs, ending);
  }

  #allDown(node: string, atMs: number, ending: Ending): void {
    for (const service of this.#services.values()) this.#down(service, node, atMs, ending);
  }

  #service(resource: string, promoted: boolean): Service {
    const key = `${resource} ${promoted}`;
    const service = this.#services.get(key) ?? {
      resource,
      promoted,
      nodes: new Map(),
      unconfirmed: new Map(),
      unseen: new Set(),
      numbered: new Map(),
      failing: new Map(),
      gap: null,
    };
    this.#services.set(key, service);
    return service;
  }
}
