import { shell } from "../../../foundations/base/mod.ts";
import { aclEnabled, propertiesOf } from "../../../foundations/cib/mod.ts";
import type { Element } from "../../../foundations/xml/mod.ts";
import { findNodeState } from "../../controller/mod.ts";
import type { AgentId } from "../../executor/mod.ts";
import { checkedWatchdogs } from "../../fencer/mod.ts";
import { Complaints } from "../complaints.ts";
import { hasAclTarget } from "../tools/views.ts";
import { RECEIPT } from "./flow.ts";
import type { RemoteLifecycle } from "./lifecycle.ts";
import type { RemoteLink } from "./link.ts";
import { DriverSession } from "./lrmd/driver-session.ts";
import { type FromRemote, readFromRemote, type ToRemote } from "./messages.ts";
import type { RemoteOperations } from "./operations.ts";
import type { RemoteLinksOptions } from "./options.ts";
import type { RemoteOutput } from "./output.ts";
import { type RemoteProtocol, sealedSession } from "./session.ts";
import {
  awaitsProbes,
  connectionSerial,
  inMaintenance,
  mayRun,
  recordActiveOnRemote,
  upChanges,
} from "./state.ts";
import {
  inheritedMonitor,
  isRecorded,
  renewalChanges,
  staleFailureChanges,
  unfinishedChanges,
  usesHostAttributes,
} from "./takeover.ts";
import type { RemoteTools } from "./tools.ts";
import { checkWatchdog, grantLease, keepsPromise } from "./watchdog-check.ts";

/** Shorter than any pause that costs a machine its membership. */
const PROMPT_MS = 250;

/** What a remote node says over its connection, from its welcome on. */
export class RemoteInbox {
  readonly #options: RemoteLinksOptions;
  readonly #output: RemoteOutput;
  readonly #lifecycle: RemoteLifecycle;
  readonly #operations: RemoteOperations;
  readonly #tools: RemoteTools;
  readonly #drops = new Complaints((line) => this.#output.log("warning", line));

  constructor(
    options: RemoteLinksOptions,
    output: RemoteOutput,
    lifecycle: RemoteLifecycle,
    operations: RemoteOperations,
    tools: RemoteTools,
  ) {
    this.#options = options;
    this.#output = output;
    this.#lifecycle = lifecycle;
    this.#operations = operations;
    this.#tools = tools;
  }

  /** The handshake is done. */
  opened(link: RemoteLink, protocol: RemoteProtocol): void {
    if (link.needsQuorum) this.#catchUp(link, () => this.#greet(link, protocol));
    else this.#greet(link, protocol);
  }

  /** After a pause of this machine its quorum may be long gone. A late answer may be from before one. */
  #catchUp(link: RemoteLink, done: () => void, mayRepeat = true): void {
    const { id } = link;
    const askedMs = this.#options.now().monotonicMs;
    this.#options.catchUp(() => {
      if (link.id !== id || link.phase !== "connecting") return;
      const late = this.#options.now().monotonicMs - askedMs > PROMPT_MS;
      if (late && mayRepeat) this.#catchUp(link, done, false);
      else done();
    });
  }

  #greet(link: RemoteLink, protocol: RemoteProtocol): void {
    const { now } = this.#options;
    const ends = {
      write: (payload: string) => this.#output.write(link, payload),
      deliver: (message: FromRemote) => this.#message(link, message),
      drop: (why: string) =>
        this.#drops.tell(`Dropped a message of ${link.name}: ${why}`, now().monotonicMs),
      now,
      recorded: (key: string) => inheritedMonitor(link, this.#stateOf(link), key),
      formerAgents: (agents: Map<string, AgentId>) => link.resources.inheritAgents(agents),
      // Pacemaker's daemon leaves it to the old driver to hang up.
      newClient: () => {
        if (link.handedOver)
          this.#lifecycle.lost(link, "another cluster node has taken over its connection");
      },
      queued: (transitionKeys: string[]) => this.#queued(link, transitionKeys),
      foreign: (resource: string) => this.#operations.noteForeign(link, resource),
      refused: (why: string) => {
        this.#output.close(link);
        this.#lifecycle.closed(link, why);
      },
    };
    // sbd would feed its watchdog again, and what is started there would count as stopped afterwards.
    if (this.#options.isBeingFenced(link.name)) return ends.refused("it is being fenced");
    // The greeting would throw out that driver, whose loss gets the healthy node fenced.
    if (link.needsQuorum && !this.#options.hasQuorum()) return ends.refused("quorum was lost");
    if (link.needsQuorum && this.#options.isReturning())
      return ends.refused("the partitions of the cluster are merging");
    const sealed = protocol === "sealed";
    link.session = sealed ? sealedSession(readFromRemote, ends) : new DriverSession(ends);
    const notFenced = !sealed && this.#stateOf(link)?.get("node_fenced") !== "1";
    this.#lifecycle.opened(link, notFenced, this.#options.promises.of(link.name) !== undefined);
  }

  receive(link: RemoteLink, payload: string): void {
    link.spokeMs = this.#options.now().monotonicMs;
    link.session?.receive(payload);
  }

  #message(link: RemoteLink, message: FromRemote): void {
    this.#lifecycle.heard(link);
    switch (message.kind) {
      case "welcome":
        this.#welcome(link, message);
        return;
      case "pong":
        if (message.number === RECEIPT) this.#tools.receipt(link);
        else this.#lifecycle.pong(link, message.number);
        return this.#attendTo(link);
      case "result":
        this.#operations.result(link, message.result);
        return;
      case "queued":
        return this.#queued(link, message.transitionKeys);
      case "lease":
        return grantLease(link, message, this.#options, this.#output);
      case "check-sample":
      case "check-monitors":
        return this.#options.health.heard(link.name, message);
      case "stopping": {
        this.#output.log("notice", `Remote node ${link.name} asks to be shut down`);
        link.stopping = true;
        this.#options.shutdowns.set(link.name, true);
        if (this.mayGo(link)) return this.#options.stop(link.name);
        link.leaving = inMaintenance(this.#stateOf(link));
        const now = String(Math.floor(this.#options.now().wallMs / 1000));
        this.#options.setAttribute(link.name, "shutdown", now);
        return;
      }
      case "request":
      case "watch":
      case "request-gone":
      case "watch-gone":
        this.#tools.message(link, message);
        return;
    }
  }

  tick(link: RemoteLink): void {
    link.session?.tick?.();
    this.#warnOfRights(link);
    if (link.silentSinceMs === null) this.#attendTo(link);
  }

  /** What is due only on a node that answers. */
  #attendTo(link: RemoteLink): void {
    checkWatchdog(link, this.#options, this.#output);
    this.#operations.probeForeign(link);
    if (link.leaving && this.mayGo(link)) this.#options.stop(link.name);
  }

  #queued({ resources }: RemoteLink, transitionKeys: string[]): void {
    this.#options.queued([...resources.awaitedKeys.intersection(new Set(transitionKeys))]);
  }

  #welcome(link: RemoteLink, welcome: Extract<FromRemote, { kind: "welcome" }>): void {
    if (link.phase !== "connecting") return;
    link.asksLeases = welcome.watchdogMs !== undefined;
    this.#options.leases.connected(link.name, welcome.watchdogMs);
    if (!keepsPromise(link, welcome.watchdogMs, this.#options)) {
      this.#output.close(link);
      return this.#lifecycle.closed(link, "the promise of its watchdog is being withdrawn");
    }
    if (link.fresh) this.#options.startState?.(link.name, welcome.startState);
    const state = this.#stateOf(link);
    // The scheduler reads what stays of its history in the order of the call ids.
    link.resources.continueAfter(state);
    link.resources.inherit(welcome.running ?? []);
    link.ranBefore = (state?.descendants("lrm_resource") ?? []).filter(mayRun).map(({ id }) => id);
    // Only the node that drove it has died: what agents have set, promotion scores too, still holds.
    const ranOn = welcome.restarted === false && state?.get("in_ccm") === "true";
    // sbd stays armed too, but clings to the dead driver for a while.
    if (ranOn) link.watchdogPassedMs = checkedWatchdogs(this.#options.cib()).get(link.name) ?? null;
    const anew = link.fresh || welcome.restarted === true;
    link.serial = connectionSerial(state) + Number(anew);
    if (anew) this.#appeared(link, ranOn);
    else this.#resumed(link);
    this.#lifecycle.welcome(link);
    const tell = (message: ToRemote): void => this.#output.tell(link, message);
    this.#options.health.connected(link, anew, welcome.checks ? tell : null);
    for (const result of welcome.failing ?? []) {
      if (!isRecorded(state, result)) this.#operations.result(link, result);
    }
    this.#operations.probeDeletedOn(link);
  }

  /** Pacemaker grants such a node nothing, so to take its cluster over widens rights. */
  #warnOfRights(link: RemoteLink): void {
    const { name } = link;
    const cib = this.#options.cib();
    if (link.warnedOfRights || !aclEnabled(cib) || hasAclTarget(cib, name)) return;
    link.warnedOfRights = true;
    const advice = `limit it with "${shell`pcs acl user create ${name} ROLE`}"`;
    this.#output.log(
      "warning",
      `No ACL user is named ${name}, so root on that remote node has full access to the CIB: ${advice}`,
    );
  }

  #appeared(link: RemoteLink, livesOn: boolean): void {
    if (!livesOn) this.#options.forgetAttributes(link.name);
    const cib = this.#options.cib();
    const locks = propertiesOf({ cib, nowMs: this.#options.now().wallMs }).get("shutdown-lock");
    this.#options.change([
      ...staleFailureChanges(cib, link.name),
      ...upChanges(cib, link, { attributes: livesOn, locks }),
      ...recordActiveOnRemote(cib, link.name, { livesOn }),
    ]);
  }

  #resumed(link: RemoteLink): void {
    const state = this.#stateOf(link);
    link.resources.adoptFailures(state);
    const changes = unfinishedChanges(link.name, state);
    const unfinished = changes.length > 0;
    if (unfinished) changes.push(...recordActiveOnRemote(this.#options.cib(), link.name));
    const migrates = link.runs.values().some(({ operation }) => operation === "migrate_from");
    const hasNewHost = migrates && usesHostAttributes(this.#options.cib(), link.name);
    // What the last engine has stopped in a minority may be in no CIB, and took its monitors along.
    if (link.session?.stock === true || link.resuming || hasNewHost) {
      if (migrates) link.inherited = state?.clone() ?? null;
      changes.push(...renewalChanges(link, state));
    }
    // The DC decides anew after a migration. To break that off would restart guests that have no driver.
    if (changes.length > 0)
      this.#options.change(changes, migrates && !unfinished ? "state" : undefined);
  }

  #stateOf({ name }: RemoteLink): Element | null {
    return findNodeState(this.#options.cib(), name);
  }

  /**
   * In maintenance a node goes as it likes: nothing is moved first, and it is no failure. But only its
   * history keeps its services from being started a second time.
   */
  mayGo(link: RemoteLink): boolean {
    if (link.handedOver || !inMaintenance(this.#stateOf(link))) return false;
    return !awaitsProbes(this.#options.cib(), link);
  }
}
