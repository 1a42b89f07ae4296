import { isGuest } from "../../../foundations/cib/mod.ts";
import type { Element } from "../../../foundations/xml/mod.ts";
import { type CibChange, findNodeState } from "../../controller/mod.ts";
import type { LocalOrder } from "../group/messages.ts";
import type { LocalResources } from "../history/local-resources.ts";
import { STARTS } from "../history/running-parameters.ts";
import type { LocalAnswer, WatchLine } from "../tools/local.ts";
import type { NodeEvent } from "../types.ts";
import { AbsentNodes } from "./absent.ts";
import { ConnectionAgent, type RemoteEffect } from "./connection-agent.ts";
import { RemoteInbox } from "./inbox.ts";
import { RemoteLifecycle } from "./lifecycle.ts";
import { isAnswering, linkAddress, newLink, type RemoteLink } from "./link.ts";
import { RemoteOperations } from "./operations.ts";
import type { RemoteLinksOptions } from "./options.ts";
import { RemoteOutput } from "./output.ts";
import { missedChanges } from "./state.ts";
import {
  connectionsHandedOver,
  connectionsToResume,
  lastParameters,
  leavingFrom,
  leavingThrough,
  leavingUnresumed,
  machineHere,
  machineMigratesFrom,
  supersededConnections,
} from "./takeover.ts";
import { RemoteTools } from "./tools.ts";

type RemoteEvent = Extract<NodeEvent, { type: "remote" }>["event"];

/**
 * This node's connections to remote nodes. Operations for a remote node go over its connection,
 * results come back over it, and its tools are answered here.
 */
export class RemoteLinks {
  readonly #options: RemoteLinksOptions;
  readonly #output: RemoteOutput;
  readonly #lifecycle: RemoteLifecycle;
  readonly #tools: RemoteTools;
  readonly #absent: AbsentNodes;
  readonly #agent: ConnectionAgent;
  readonly #operations: RemoteOperations;
  readonly #inbox: RemoteInbox;
  readonly #links = new Map<string, RemoteLink>();
  /** The serial of each node's last connection that was lost: its failure outlasts the link. */
  readonly #lostSerials = new Map<string, number>();
  /** Connections that this engine has made or taken over: their history in the CIB is its own. */
  readonly #own = new Set<string>();

  constructor(options: RemoteLinksOptions) {
    this.#options = options;
    this.#output = new RemoteOutput((effect) => options.emit(effect));
    this.#tools = new RemoteTools(options, (link, message) => this.#output.tell(link, message));
    this.#absent = new AbsentNodes(options, this.#output);
    const lifecycle = {
      nodeName: options.nodeName,
      monotonicMs: () => options.now().monotonicMs,
      tick: (link: RemoteLink) => this.#inbox.tick(link),
      dropped: (link: RemoteLink) => this.#dropped(link),
      isAwaited: ({ name, resources }: RemoteLink) =>
        resources.awaitedKeys.size > 0 || options.isMonitored(name),
      isMigrating: ({ name }: RemoteLink) => machineMigratesFrom(options.cib(), options.uuid, name),
      lost: (link: RemoteLink) => {
        if (link.serial !== null && !link.handedOver) this.#lostSerials.set(link.name, link.serial);
        link.watched &&= options.isMonitored(link.name);
        if (this.#inbox.mayGo(link)) options.stop(link.name);
        else options.execute({ type: "recheck", resource: link.name });
      },
      abandoned: ({ name }: RemoteLink) => {
        this.#links.delete(name);
        this.#absent.missed(name);
      },
    };
    this.#lifecycle = new RemoteLifecycle(lifecycle, this.#output);
    const [output, links] = [this.#output, this.#links];
    this.#agent = new ConnectionAgent(options, output, links, this.#lifecycle, this.#absent);
    this.#operations = new RemoteOperations(options, output, links, this.#lifecycle);
    this.#inbox = new RemoteInbox(options, output, this.#lifecycle, this.#operations, this.#tools);
  }

  #dropped(link: RemoteLink): void {
    this.#tools.gone(link);
    this.#lifecycle.failWaiting(link);
    for (const outcome of link.resources.abandon()) this.#options.record(outcome, null);
  }

  // --- What the host, the clock and the cluster tell ------------------------------------------

  /** The host tells of a connection. */
  event(id: string, event: RemoteEvent): void {
    const link = [...this.#links.values()].find((each) => each.id === id);
    if (link === undefined) {
      if (event.type === "opened") this.#absent.opened(id, event.protocol);
      else if (event.type === "message") this.#absent.answered(id);
      else this.#absent.closed(id, event.reason);
    } else if (event.type === "opened") this.#inbox.opened(link, event.protocol);
    else if (event.type === "message") this.#inbox.receive(link, event.payload);
    else this.#lifecycle.closed(link, event.reason);
  }

  timer(id: string): void {
    const [what, ...rest] = id.split(":");
    const run = what === "run" ? rest.pop()! : "";
    // A replica's name has a colon if a resource has taken its usual one.
    const name = rest.join(":");
    const link = this.#links.get(name);
    if (what === "knock") this.#absent.knock(name, link !== undefined);
    else if (link !== undefined) this.#lifecycle.timer(link, what, run);
  }

  /** A node is connected again. Were its driver lost now, a failed start here would get it fenced. */
  arrived(name: string): void {
    this.#agent.departures.forget(name);
    this.#absent.knock(name, this.#links.has(name));
  }

  /** A node was fenced: whatever its connection looks like, nobody is there any more. */
  fenced(name: string): void {
    const link = this.#links.get(name);
    if (link?.phase === "up" || link?.resuming) this.#lifecycle.lost(link, "it was fenced");
    // Nobody is left to end their shutdown, which would keep them away for good.
    for (const remote of leavingThrough(this.#options.cib(), name))
      this.#options.forgetAttributes(remote);
  }

  /** The cluster waits for a node's watchdog, which sbd feeds for as long as it reaches the cluster. */
  selfFence(name: string): void {
    const link = this.#links.get(name);
    if (link === undefined || link.phase === "lost") return;
    if (link.phase === "up" && link.asksLeases) {
      this.#output.tell(link, { kind: "lease", askedMs: 0, required: true, isLast: true });
      // The message must not be discarded with the connection.
      this.#output.close(link);
    }
    this.#lifecycle.lost(link, "it must fence itself");
  }

  /**
   * An engine before this one held connections, as the CIB has it: they are made again, and what
   * runs on those nodes goes on.
   */
  takeOver(cib: Element, uuid: string, adopt: (resource: Element) => void): void {
    this.#absent.recall();
    this.resume(cib, uuid, adopt);
    // Nobody would end their shutdown either.
    const { shutdowns } = this.#options;
    const noted = [...shutdowns.inherited.keys()];
    for (const name of leavingUnresumed(cib, uuid, noted))
      if (!this.#links.has(name)) this.#options.forgetAttributes(name);
    for (const name of noted) if (!this.#links.has(name)) shutdowns.set(name, null);
  }

  /** Also at a later join: an engine that began alone learns only then what the last one held. */
  resume(cib: Element, uuid: string, adopt: (resource: Element) => void): void {
    const isInherited = ({ id }: Element): boolean => !this.#own.has(id);
    for (const resource of connectionsToResume(cib, uuid).filter(isInherited)) {
      const { id } = resource;
      this.#own.add(id);
      adopt(resource);
      this.#output.log("notice", `Taking over the connection to remote node ${id}`);
      const link = this.#lastLink(cib, id);
      link.resources.continueAfter(findNodeState(cib, id));
      link.unprobedMachine = machineHere(cib, uuid, resource);
      this.#links.set(id, link);
      this.#lifecycle.takeOver(link);
    }
    for (const resource of connectionsHandedOver(cib, uuid).filter(isInherited)) {
      this.#own.add(resource.id);
      adopt(resource);
      // Should the DC go on sending actions for the guest here, it is told of the loss.
      const link = this.#lastLink(cib, resource.id);
      this.#links.set(resource.id, { ...link, phase: "lost", handedOver: true });
    }
  }

  /** A machine that has ended meanwhile may start elsewhere. Driven from here, it would share this node's maintenance. */
  probed(machine: string, isGone: boolean): void {
    for (const link of this.#links.values()) {
      if (link.unprobedMachine !== machine) continue;
      link.unprobedMachine = undefined;
      // One that answers was migrated by hand.
      if (isGone && link.phase !== "up") this.#options.stop(link.name);
    }
  }

  #lastLink(cib: Element, id: string): RemoteLink {
    const parameters = lastParameters(cib, id, this.#options.ruleInput());
    return newLink(id, linkAddress(id, parameters, this.#options.port), false);
  }

  /** Back from a split: to have lost a connection to its next driver is no failure of that node. */
  giveWay(cib: Element, forget: (resource: string) => void): void {
    // The others have missed that it was let go, and connect to no node that is shutting down.
    for (const name of leavingFrom(cib, this.#options.uuid))
      if (!this.#links.has(name)) this.#options.forgetAttributes(name);
    const ended = [...this.#lostSerials].filter(([name]) => !this.#links.has(name));
    const had = [...this.#links.values(), ...ended.map(([name, serial]) => ({ name, serial }))];
    for (const name of supersededConnections(cib, this.#options.uuid, had)) {
      this.#lostSerials.delete(name);
      this.#output.log(
        "notice",
        `Another cluster node has taken over the connection to remote node ${name}`,
      );
      // First, to call off the monitor that would fail.
      forget(name);
      const link = this.#links.get(name);
      if (link !== undefined) this.#lifecycle.giveUp(link);
      this.#links.delete(name);
    }
  }

  /**
   * Ends connections as a reset of this node would: without a word, and without a failure that would get their nodes
   * fenced. Without `all`, only those to remote nodes that do not answer, since no stop may wait for them.
   */
  letGo(all: boolean, forget: (resource: string) => void): void {
    const [cib, nowMs] = [this.#options.cib(), this.#options.now().monotonicMs];
    for (const [name, link] of this.#links) {
      if (!all && (link.handedOver || isAnswering(link, nowMs) || isGuest(cib, name))) continue;
      this.#output.log("notice", `Giving up the connection to remote node ${name}`);
      this.#lostSerials.delete(name);
      forget(name);
      const awaited = link.resources.awaitedKeys;
      link.resources.abandon();
      this.#lifecycle.giveUp(link);
      this.#links.delete(name);
      for (const transitionKey of awaited) this.#options.declined(transitionKey);
    }
  }

  /** Back from a split: what was done on the nodes that are driven, or were let go, from here. */
  missedHistory(cib: Element): CibChange[] {
    const driven = this.driven.flatMap((name) => missedChanges(cib, this.#links.get(name)!));
    return [...driven, ...this.#agent.departures.missedBy(cib)];
  }

  /** The remote nodes that are driven from here. */
  get driven(): string[] {
    const links = [...this.#links.values()];
    return links
      .filter(({ phase, handedOver }) => phase === "up" && !handedOver)
      .map(({ name }) => name);
  }

  // --- What the other parts of this node ask --------------------------------------------------

  /** Undefined unless that node is driven from here. */
  resourcesOn(node: string): LocalResources | undefined {
    const link = this.#links.get(node);
    return link?.phase === "up" && !link.handedOver ? link.resources : undefined;
  }

  isLost(node: string): boolean {
    const link = this.#links.get(node);
    return link?.phase === "lost" && !link.handedOver;
  }

  /** A connection may leave because this node cannot reach its daemon, which waits only seconds for the next host. */
  aboutToMigrate(resource: string): void {
    const link = this.#links.get(resource);
    if (link !== undefined && !isGuest(this.#options.cib(), resource))
      this.#lifecycle.endMonitors(link);
  }

  operate(effect: RemoteEffect): void {
    if (STARTS.has(effect.operation)) this.#own.add(effect.resource);
    this.#agent.operate(effect);
  }

  execute(node: string, xml: string, transitionKey: string, notifies = false): boolean {
    return this.#operations.execute(node, xml, transitionKey, notifies);
  }

  order(node: string, order: LocalOrder, done: (error: string | null) => void): boolean {
    return this.#operations.order(node, order, done);
  }

  /** Maintenance may be followed at once by a stop, which needs the withdrawal. */
  reviewPromises(): void {
    for (const link of this.#links.values())
      if (link.phase === "up" && link.wasPromised) this.#options.promises.review(link, false);
  }

  reprobe(): void {
    this.#operations.reprobe();
  }

  probeDeleted(): void {
    this.#operations.probeDeleted();
  }

  /** True when it was a remote tool that had asked. */
  answer(id: number, answer: LocalAnswer): boolean {
    return this.#tools.answer(id, answer);
  }

  line(id: number, line: WatchLine): boolean {
    return this.#tools.line(id, line);
  }
}
