import {
  cleanupOf,
  type GraphAction,
  keepLocks,
  schedulerInput,
  stopsWithoutQuorum,
} from "../../engine/controller/mod.ts";
import { livesOnDisks, mayFeedWatchdog } from "../../engine/fencer/mod.ts";
import {
  type Node,
  primitivesOf,
  type Resource,
  type ScheduleOptions,
  schedule,
  unpackStatus,
  type WorkingSet,
} from "../../engine/scheduler/mod.ts";
import { isTrue, Ocf } from "../../foundations/base/mod.ts";
import { historiesOf, knownAgent, statesOf, upgradeCib } from "../../foundations/cib/mod.ts";
import { Element } from "../../foundations/xml/mod.ts";
import { winsTie } from "../../ring/quorum/mod.ts";
import { AmbiguousNode, StatusWriter } from "../crm-output/mod.ts";
import { restartDoubts } from "./agent-attributes.ts";
import { scoresLostWith } from "./commits.ts";
import { hasLease, resetCause } from "./emptying.ts";
import { awaitsFencing, membersCanFence } from "./fencing.ts";
import { idleDemotions, Journal } from "./journal.ts";
import {
  healthyCode,
  isFoundAgain,
  lastFailure,
  recordDeath,
  recordOwnProbe,
  recordUnreachable,
} from "./monitors.ts";
import {
  clearFailures,
  type FailureFilter,
  finishPending,
  hasFailures,
  setTransient,
} from "./node-states.ts";
import { primitivesNamed, resourceName } from "./placement.ts";
import { type PartitionVotes, usualVotes, withExpected, withMember } from "./quorum.ts";
import { asNamedOn, handOverScore, recordResult, recordUnfencing, timesTaken } from "./results.ts";
import { type OrderedAction, taskOf, upToAbort, walkGraph } from "./walk.ts";
import { type ForecastWarning, warning } from "./warnings.ts";

const TRANSITIONS_MAX = 12;

/** What a copy is told beside the CIB. */
export interface CopyOptions extends ScheduleOptions {
  votes?: PartitionVotes | null;
  /** Whether something could switch a node off; without it, all fencing succeeds. */
  canFence?(cib: Element, node: string): boolean;
  /** Members that have lost their SBD disks. */
  withoutDisks?: readonly string[];
}

/** A cluster on paper: things happen to it, and it acts on them with agents that never fail. */
export class ClusterCopy {
  cib: Element;
  readonly options: CopyOptions;
  readonly journal: Journal;
  /** By their text, so that none is repeated. */
  readonly warnings = new Map<string, ForecastWarning>();
  readonly unknowns = new Set<string>();
  /** On how many nodes the failures of a resource were cleared. */
  readonly cleared = new Map<string, number>();
  /** Nodes that fell silent here. */
  readonly silenced = new Set<string>();
  /** Nodes that were fenced here, or confirmed to be off. */
  readonly switchedOff = new Set<string>();
  /** The warnings that name a node which its watchdog would reset. */
  readonly watchdogResets: string[] = [];
  /** Lost nodes that are removed before their fencing. */
  readonly abandoned = new Set<string>();
  /** As it was when the copy was made. */
  readonly original: WorkingSet;
  /** What probes will find where a history was deleted, by resource and node. */
  readonly #unrecorded = new Map<string, number>();
  readonly #demotedOn = new Map<string, string>();
  /** Instances that were demoted here, and not promoted since. */
  readonly #demoted = new Set<string>();
  #atRest: WorkingSet | null = null;
  #votes: PartitionVotes;
  readonly #firstVotes: PartitionVotes;
  readonly #hadQuorum: boolean;

  /** `unpacked` is the `original` of another copy of the same CIB, which saves reading it again. */
  constructor(cib: Element, options: CopyOptions, unpacked?: WorkingSet) {
    this.cib = cib.clone();
    // The question is what muster would do, also with the CIB of a cluster that it is to take over.
    this.options = { ...options, rules: "muster" };
    this.journal = new Journal(timesTaken(cib));
    this.original = unpacked ?? unpackStatus(upgraded(cib), this.options);
    this.#votes = options.votes ?? usualVotes(this.original);
    this.#firstVotes = this.#votes;
    this.#hadQuorum = hadQuorum(this.original);
  }

  /** Runs one transition after the other until none is left; the scheduler's last decision. */
  settle(): WorkingSet {
    finishPending(this.cib);
    this.journal.beginCause();
    const most = TRANSITIONS_MAX + this.#unrecorded.size;
    const met = new Set<string>();
    for (;;) {
      this.#resetByWatchdog();
      const { working, graph } = schedule(this.#schedulerInput(), this.options);
      this.#atRest = working;
      if (!working.nodes.some((node) => node.online)) return working;
      const planned = walkGraph(graph, (action) => this.#succeeds(action));
      const actions = upToAbort(planned, (action) => this.#aborts(action));
      const real = actions.filter(
        ({ action }) => action.kind !== "pseudo_event" && action.operation !== "cancel",
      );
      if (real.length === 0) return working;
      const key = real.map(({ action }) => `${action.operationKey} ${action.node}`).join();
      if (met.has(key) || met.size >= most || !this.#carryOut(actions, working)) {
        this.unknowns.add("What follows these steps: the simulated cluster never becomes idle.");
        return working;
      }
      met.add(key);
    }
  }

  warn(found: ForecastWarning): void {
    this.warnings.set(found.text, found);
  }

  isOnline(name: string): boolean {
    return this.#node(name)?.online === true;
  }

  /** Whether the members that were lost here have the votes for a quorum of their own. */
  lostHaveQuorum(): boolean {
    return this.#firstVotes.total - this.#votes.total >= this.#votes.needed;
  }

  /** A node's cluster software starts. */
  startNode(name: string): void {
    const node = this.#node(name);
    if (node === undefined) this.unknowns.add(`What moves to ${name}: it is new to the cluster.`);
    if (node === undefined && !isTrue(this.cib.get("have-quorum")))
      this.unknowns.add(
        `Whether the vote of ${name} arrives in time: this prediction does not count it.`,
      );
    if (node === undefined || node.online) return;
    const writer = this.#writer();
    writer.nodeState(name, node.id);
    const locks = new Element("lrm", { id: node.id });
    keepLocks(locks, this.cib);
    const state = writer.setNodeState(name, true);
    writer.forgetHistory(state);
    state.append(locks);
    this.#setMember(node, true);
  }

  /** A node asks to leave in good order. Its ring may have voted without an engine. */
  stopNode(name: string): void {
    const node = this.#node(name);
    if (node?.online) this.setAttribute(name, "shutdown", String(this.original.nowSeconds));
    else if (node !== undefined) this.#setMember(node, false);
  }

  /** Sets a transient attribute; null removes it. */
  setAttribute(node: string, name: string, value: string | null): void {
    for (const state of statesOf(this.cib, node)) setTransient(state, name, value);
  }

  /** A node falls silent. */
  loseNode(name: string): void {
    const node = this.#node(name);
    if (node?.online !== true) return;
    this.silenced.add(name);
    this.#loseServices(node);
    if (node.isBareRemote && !this.original.config.fencingEnabled)
      recordUnreachable(this.#writer(), this.cib, name);
    if (node.connection !== null)
      return this.failResource(node.connection.launcher ?? node.connection);
    for (const state of statesOf(this.cib, name))
      state.set("in_ccm", "false").set("crmd", "offline").set("join", "down");
    this.#setMember(node, false);
  }

  /** A node is known to be off. */
  confirmDown(name: string): void {
    const node = this.#node(name);
    if (node === undefined) return;
    this.loseNode(name);
    this.#recordDown(node, true);
  }

  /** A node is about to be removed. That does not wait for a fencing which is due, and cancels it. */
  abandon(name: string): void {
    if (!awaitsFencing(this.original, name) || this.switchedOff.has(name)) return;
    this.abandoned.add(name);
    this.unknowns.add(
      `Whether a fencing of ${name} succeeds before its removal: this prediction assumes that it does not.`,
    );
  }

  /** A monitor finds a resource dead. */
  failResource(resource: Resource): void {
    const writer = this.#writer();
    for (const { name, id } of resource.activeOn) {
      this.journal.lose(resource, name);
      if (recordDeath(writer, writer.nodeState(name, id), resource)) continue;
      this.warn(warning("no-monitor", { resource: resource.id }));
    }
  }

  clearFailures(filter: FailureFilter & { node?: string }): void {
    for (const state of statesOf(this.cib, filter.node)) {
      for (const id of clearFailures(state, filter))
        this.cleared.set(id, (this.cleared.get(id) ?? 0) + 1);
    }
  }

  /** A cleanup or refresh of a resource with its group or clone, or of all; on one node, or on those that are online. */
  probeAgain(id?: string, node?: string): void {
    const { resources, nodes } = this.original;
    const tops =
      id === undefined ? resources : primitivesNamed(this.original, id).map((each) => each.top());
    for (const { name } of nodes.filter((each) =>
      node === undefined ? each.online : each.name === node,
    )) {
      for (const part of [...new Set(tops)].flatMap(primitivesOf)) {
        this.clearFailures({ resource: resourceName(part), node: name });
        this.forgetHistory(name, part.nameInHistory);
      }
    }
  }

  /** Deletes the history of a resource on a node, or of all. What runs goes on running. */
  forgetHistory(node: string, resource?: string): void {
    const active = (this.#atRest ?? this.original).nodesByName.get(node)?.active ?? [];
    for (const history of statesOf(this.cib, node).flatMap((state) =>
      historiesOf(state, resource),
    )) {
      if (cleanupOf(this.cib, node, history.id).erases === "failure") {
        lastFailure(history)?.remove();
        history.unset("shutdown-lock");
        continue;
      }
      const running = active.find((each) => each.nameInHistory === history.id);
      if (running !== undefined && isFoundAgain(running, history)) {
        if (running.failed)
          this.unknowns.add(
            `Whether ${history.id} still runs on ${node} after its failure: this prediction assumes that it does. If not, the steps differ.`,
          );
        if (running.orphan) {
          recordOwnProbe(this.#writer(), history, node, running);
          continue;
        }
        this.#unrecorded.set(`${history.id} ${node}`, healthyCode(running));
      }
      history.remove();
    }
  }

  /** The quorum device gets other votes. A new one is taken to cast them, as pcs adds no other. */
  changeDevice(before: number, after: number): void {
    const ofNodes = this.#votes.members.reduce((sum, { votes }) => sum + votes, 0);
    const casts = before === 0 || this.#votes.total > ofNodes;
    const device = this.#votes.device && { device: { votes: after, casts } };
    if (before !== after && casts)
      this.#votes = { ...this.#votes, ...device, total: ofNodes + after };
  }

  /** The ring waits for absent nodes no longer, or expects another number of votes. */
  recount(expected?: number, twoNode = false): void {
    if (expected !== undefined) this.#votes = withExpected(this.#votes, expected, twoNode);
    const { total, needed, tie, waitsForAll } = this.#votes;
    const waits = waitsForAll === true && total < (this.#votes.expected ?? 0);
    const quorate = !waits && (total >= needed || (total === tie && this.#winsTie()));
    this.cib.set("have-quorum", quorate ? "1" : "0");
  }

  /** A node that shuts down disarms its device. */
  #resetByWatchdog(): void {
    const { config, haveQuorum } = this.original;
    const { total, needed, members, expected = this.#firstVotes.total } = this.#votes;
    if (!config.haveWatchdog || !haveQuorum) return;
    const quorate = isTrue(this.cib.get("have-quorum"));
    const votes = { expectedVotes: expected, neededVotes: needed, totalVotes: total };
    if (mayFeedWatchdog({ quorate, members, ...votes })) return;
    for (const { name } of members) {
      const node = this.#node(name);
      if (node?.online !== true || node.shutdown) continue;
      const lostDisks = this.options.withoutDisks?.includes(name) === true;
      if (!quorate && this.#livesOnLease(name)) continue;
      if (!lostDisks && livesOnDisks(this.cib, node, this.original.now)) continue;
      const reset = warning("watchdog-reset", { node: name, lostDisks, quorate });
      this.warn(reset);
      this.watchdogResets.push(reset.text);
      this.loseNode(name);
    }
  }

  /** Whether a node has a lease, and could prove that it is empty. */
  #livesOnLease(name: string): boolean {
    const working = unpackStatus(upgraded(this.cib), this.options);
    const node = working.nodesByName.get(name)!;
    return hasLease(node) && resetCause(working, node) === null;
  }

  #schedulerInput(): Element {
    const { config, nodes, properties } = this.original;
    const quorumLost = this.#hadQuorum && !isTrue(this.cib.get("have-quorum"));
    const policy = properties.get("no-quorum-policy") ?? "stop";
    return schedulerInput(upgraded(this.cib), {
      feedsWatchdog: config.haveWatchdog,
      quorumLost,
      stopsAll: quorumLost && nodes.some(hasLease) && stopsWithoutQuorum(policy),
    });
  }

  /** The ring goes by the last members that had quorum. */
  #winsTie(): boolean {
    const { nodes, haveQuorum } = this.original;
    const all = nodes.filter(({ isRemote }) => !isRemote);
    const idsOf = (members: readonly { name: string }[]): number[] =>
      all
        .filter((node) => members.some(({ name }) => name === node.name))
        .map(({ id }) => Number(id));
    const previous = idsOf(haveQuorum ? this.#firstVotes.members : all);
    const present = idsOf(this.#votes.members);
    return winsTie(this.#votes.tieRule ?? "lowest", { present, previous, lastQuorate: previous });
  }

  #node(name: string): Node | undefined {
    return unpackStatus(upgraded(this.cib), this.options).nodesByName.get(name);
  }

  #writer(): StatusWriter {
    return new StatusWriter(this.cib, this.original.nowSeconds, () => {}, false);
  }

  #succeeds(action: GraphAction): boolean {
    const node = action.node ?? "";
    if (action.kind !== "pseudo_event" && this.abandoned.has(node)) return false;
    if (action.kind !== "crm_event" || action.operation !== "stonith") return true;
    if (taskOf(action) === "unfence") {
      return this.#warnUnless(
        membersCanFence(this.cib, node, this.options, "on"),
        warning("cannot-unfence", { node }),
      );
    }
    return this.#warnUnless(
      this.options.canFence?.(this.cib, node) !== false,
      warning("cannot-fence", { node }),
    );
  }

  #warnUnless(can: boolean, otherwise: ForecastWarning): boolean {
    // It is tried again, and a device may have been started meanwhile.
    if (can) this.warnings.delete(otherwise.text);
    else this.warn(otherwise);
    return can;
  }

  /** A transition ends at a cleared fail count, a fenced remote node, or a probe that finds a resource running. */
  #aborts(action: GraphAction): boolean {
    if (action.operation === "clear_failcount")
      return hasFailures(this.cib, action.node ?? "", action.resource?.id ?? "");
    if (taskOf(action) === "fence")
      return this.#atRest?.nodesByName.get(action.node ?? "")?.isBareRemote === true;
    const isProbe = action.operation === "monitor" && action.intervalMs === 0;
    return isProbe && this.#unrecorded.has(placeOf(action));
  }

  /** False when the status section is too damaged to take the results. */
  #carryOut(actions: readonly OrderedAction[], working: WorkingSet): boolean {
    const writer = this.#writer();
    const idle = idleDemotions(working);
    try {
      for (const { action } of actions) this.#record(writer, action, working);
    } catch (error) {
      if (error instanceof AmbiguousNode) return false;
      throw error;
    } finally {
      this.journal.transition(actions, working, idle);
    }
    return true;
  }

  #record(writer: StatusWriter, action: GraphAction, working: WorkingSet): void {
    const node = working.nodesByName.get(action.node ?? "");
    if (node === undefined) return;
    const task = taskOf(action);
    if (task === "fence") this.#loseServices(node);
    if (task === "fence" || task === "do_shutdown") return this.#recordDown(node, task === "fence");
    if (task === "unfence")
      return recordUnfencing(writer.nodeState(node.name, node.id), action, working.nowSeconds);
    if (action.resource === null) return;
    if (this.#lacksPromotion(task, action)) {
      this.unknowns.add(
        `Whether a monitor of ${action.resource.id} fails on ${node.name}: it is promoted only in the second transition, and the monitor may run before that.`,
      );
      return;
    }
    const found = task === "monitor" ? this.#unrecorded.get(placeOf(action)) : undefined;
    recordResult(writer, asNamedOn(node, action), found ?? action.targetRc);
    this.#unrecorded.delete(placeOf(action));
    const { id } = action.resource;
    if (task === "demote") {
      this.#demotedOn.set(id, node.name);
      for (const doubt of restartDoubts(node, id)) this.unknowns.add(doubt);
    }
    if (task === "promote" && !knownAgent(action.resource.type).keepsScore)
      handOverScore(this.cib, id, this.#demotedOn.get(id) ?? node.name, node.name);
  }

  /** After an unfencing, the monitor of the promoted role is planned without the promotion. */
  #lacksPromotion(task: string, action: GraphAction): boolean {
    if (task === "demote") this.#demoted.add(placeOf(action));
    if (task === "promote") this.#demoted.delete(placeOf(action));
    const expectsIt = task === "monitor" && action.targetRc === Ocf.promoted;
    return expectsIt && this.#demoted.has(placeOf(action));
  }

  #loseServices(node: Node): void {
    for (const resource of node.active) this.journal.lose(resource, node.name);
    for (const [standby, score] of scoresLostWith(this.original, node.name))
      this.setAttribute(standby, score, "-INFINITY");
  }

  #recordDown(node: Node, fenced: boolean): void {
    const writer = this.#writer();
    const state = writer.nodeState(node.name, node.id);
    writer.setNodeState(node.name, false);
    state.first("transient_attributes")?.remove();
    if (fenced) this.switchedOff.add(node.name);
    if (fenced) state.first("lrm")?.remove();
    if (fenced && node.isBareRemote) recordUnreachable(writer, this.cib, node.name);
    if (node.isRemote)
      state.set("remote_node", "true").set("node_fenced", String(this.original.nowSeconds));
    else this.#setMember(node, false);
  }

  #setMember(node: Node, present: boolean): void {
    const before = this.#votes;
    this.#votes = withMember(before, node.name, present);
    const { total, needed, members } = this.#votes;
    if (present || (total < before.total && total < needed)) this.recount();
    const heir = this.original.nodesByName.get(members[0]?.name ?? "");
    if (!present && heir !== undefined && this.cib.get("dc-uuid") === node.id)
      this.cib.set("dc-uuid", heir.id);
  }
}

function hadQuorum({ cib, dcNode, haveQuorum }: WorkingSet): boolean {
  if (haveQuorum || dcNode?.online !== true) return haveQuorum;
  return statesOf(cib, dcNode.name).some((state) => state.get("quorum_seen") !== "0");
}

function upgraded(cib: Element): Element {
  const result = upgradeCib(cib);
  return result.ok ? result.value : cib;
}

function placeOf({ resource, node }: GraphAction): string {
  return `${resource?.id} ${node}`;
}
