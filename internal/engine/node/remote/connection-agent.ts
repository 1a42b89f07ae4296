import { isTrue, Ocf } from "../../../foundations/base/mod.ts";
import { isGuest, propertiesOf } from "../../../foundations/cib/mod.ts";
import type { ExecutorEffect, RunOutcome } from "../../executor/mod.ts";
import type { AbsentNodes } from "./absent.ts";
import { Departures } from "./departures.ts";
import type { RemoteLifecycle } from "./lifecycle.ts";
import { connectionLost, ended, linkAddress, newLink, type RemoteLink, succeeded } from "./link.ts";
import type { RemoteLinksOptions } from "./options.ts";
import type { RemoteOutput } from "./output.ts";
import { awaitsProbes, downChanges } from "./state.ts";
import { leavesFromHere } from "./takeover.ts";
import { isFreeOfPromise, mayBeDisarmed } from "./watchdog-check.ts";

export type RemoteEffect = Extract<ExecutorEffect, { type: "remote" }>;

/** A connection as a resource: what ocf:pacemaker:remote stands for. */
export class ConnectionAgent {
  readonly #options: RemoteLinksOptions;
  readonly #output: RemoteOutput;
  readonly #links: Map<string, RemoteLink>;
  readonly #lifecycle: RemoteLifecycle;
  readonly #absent: AbsentNodes;
  readonly departures: Departures;

  constructor(
    options: RemoteLinksOptions,
    output: RemoteOutput,
    links: Map<string, RemoteLink>,
    lifecycle: RemoteLifecycle,
    absent: AbsentNodes,
  ) {
    this.#options = options;
    this.#output = output;
    this.#links = links;
    this.#lifecycle = lifecycle;
    this.#absent = absent;
    this.departures = new Departures(options.uuid);
  }

  /** An operation on the connection. Its end is told to the executor. */
  operate(effect: RemoteEffect): void {
    const { run, resource, parameters, timeoutMs } = effect;
    const link = this.#links.get(resource);
    switch (effect.operation) {
      case "start":
      case "migrate_from":
        this.#start(effect);
        return;
      case "stop":
        this.#stop(resource);
        this.#finish(run, succeeded);
        return;
      case "probe":
        this.#finish(run, this.#probe(link));
        return;
      case "monitor":
        if (link === undefined) this.#finish(run, ended(Ocf.notRunning, ""));
        else this.#monitor(link, run, timeoutMs);
        return;
      case "migrate_to":
        if (link !== undefined) link.handedOver = true;
        this.#finish(run, succeeded);
        return;
      case "reload":
        if (link !== undefined)
          link.address = linkAddress(resource, parameters, this.#options.port);
        this.#finish(run, succeeded);
        return;
    }
  }

  #finish(run: string, outcome: RunOutcome): void {
    this.#options.execute({ type: "run-done", run, outcome });
  }

  #start({ run, resource, operation, parameters, timeoutMs }: RemoteEffect): void {
    const known = this.#links.get(resource);
    if (known?.phase === "up") {
      this.#finish(run, succeeded);
      return;
    }
    this.departures.forget(resource);
    const link = newLink(
      resource,
      linkAddress(resource, parameters, this.#options.port),
      operation === "start",
    );
    link.needsQuorum = this.#needsQuorum(resource);
    const patience = this.#absent.patience(resource, timeoutMs, parameters["CRM_meta_on_fail"]);
    link.attemptsLeft = patience.attempts;
    this.#links.set(resource, link);
    this.#wait(link, run, operation === "start" ? "start" : "migrate_from", patience.ms);
    this.#lifecycle.connect(link);
  }

  /** Not a guest's: the stop of its machine would wait for it. */
  #needsQuorum(name: string): boolean {
    const cib = this.#options.cib();
    const ignored =
      propertiesOf({ cib, nowMs: this.#options.now().wallMs }).get("no-quorum-policy") === "ignore";
    // As the DC saw it: this node may know better by now.
    return isTrue(cib.get("have-quorum")) && !ignored && !isGuest(cib, name);
  }

  /** With the history the cluster has forgotten a loss or a migration. */
  #probe(link: RemoteLink | undefined): RunOutcome {
    // A lost one may be made anew. If that fails, what the node's state tells of gets it fenced.
    if (link?.phase === "lost") {
      this.#links.delete(link.name);
      // No stop will end its shutdown now, and while that lasts nobody connects.
      if (link.stopping && !link.handedOver)
        this.#options.setAttribute(link.name, "shutdown", null);
    }
    if (link === undefined || link.phase === "lost") return ended(Ocf.notRunning, "");
    link.handedOver = false;
    return succeeded;
  }

  #monitor(link: RemoteLink, run: string, timeoutMs: number): void {
    link.watched = true;
    if (link.phase === "lost") {
      this.#finish(run, connectionLost);
      return;
    }
    link.patienceMs = timeoutMs;
    this.#wait(link, run, "monitor", timeoutMs);
    if (link.phase === "up") this.#lifecycle.ping(link, true);
  }

  #wait(
    link: RemoteLink,
    run: string,
    operation: "start" | "migrate_from" | "monitor",
    timeoutMs: number,
  ): void {
    const beganMs = this.#options.now().monotonicMs;
    // The DC dates an operation by how long it took: a failed migration is older than the stops it causes.
    const done = (outcome: RunOutcome): void =>
      this.#finish(run, { ...outcome, runMs: this.#options.now().monotonicMs - beganMs });
    this.#lifecycle.wait(link, run, operation, timeoutMs, done);
  }

  #stop(name: string): void {
    this.#options.shutdowns.set(name, null);
    const link = this.#links.get(name);
    if (link === undefined) return;
    // A migration was given up: nobody else would record the end, or finish its shutdown.
    link.handedOver &&= !leavesFromHere(this.#options.cib(), this.#options.uuid, name);
    const inOrder = link.phase === "up" && !link.overdue;
    const disarmed =
      inOrder && mayBeDisarmed(this.#options.cib(), link, this.#options.now().monotonicMs);
    const isFree = link.asksLeases && isFreeOfPromise(link, this.#options);
    if (inOrder && !link.handedOver)
      this.#output.tell(link, {
        kind: "bye",
        ...(disarmed && { disarm: true }),
        ...(isFree && { isFree }),
      });
    this.#lifecycle.drop(link);
    this.#links.delete(name);
    if (link.handedOver) return;
    this.#options.forgetAttributes(name);
    // The transition may go on to connect elsewhere. A new one would restart a guest that has no driver.
    // But a DC of 0.1.0 does not by itself connect again to a node that has shut down.
    const reason = link.stopping && this.#options.hasOlderDc() ? undefined : "state";
    const left = inOrder && !this.#leavesUnseen(link);
    const changes = downChanges(link, left, disarmed);
    if (left) this.departures.note(link, changes);
    this.#options.change(changes, reason);
  }

  /** Without quorum, a connection that was just made may be stopped before its probes. Services may run on there. */
  #leavesUnseen(link: RemoteLink): boolean {
    const cib = this.#options.cib();
    return !this.#options.hasQuorum() && !isGuest(cib, link.name) && awaitsProbes(cib, link);
  }
}
