import { isOfPromotableBundle } from "../../../foundations/cib/mod.ts";
import { findNodeState } from "../../controller/mod.ts";
import { type OperationResult, OpStatus } from "../../executor/mod.ts";
import type { LocalOrder } from "../group/messages.ts";
import type { LocalOutcome } from "../history/local-outcome.ts";
import { wentAsHoped } from "../history/operation-records.ts";
import type { RemoteLifecycle } from "./lifecycle.ts";
import type { RemoteLink } from "./link.ts";
import type { RemoteLinksOptions } from "./options.ts";
import type { RemoteOutput } from "./output.ts";
import { recordActiveOnRemote } from "./state.ts";

/** A DC that has sent actions over a lost connection for this long does not go by its failure. */
const UNHEEDED_MS = 5_000;
/** Two drivers that both have quorum renew their monitors against each other, but no faster. */
const FOREIGN_PAUSE_MS = 5_000;
const MOST_FOREIGN = 10_000;

/** Operations on the remote nodes that are connected to here, and their results. */
export class RemoteOperations {
  readonly #options: RemoteLinksOptions;
  readonly #output: RemoteOutput;
  readonly #links: ReadonlyMap<string, RemoteLink>;
  readonly #lifecycle: RemoteLifecycle;

  constructor(
    options: RemoteLinksOptions,
    output: RemoteOutput,
    links: ReadonlyMap<string, RemoteLink>,
    lifecycle: RemoteLifecycle,
  ) {
    this.#options = options;
    this.#output = output;
    this.#links = links;
    this.#lifecycle = lifecycle;
  }

  /** Carries out an action for a remote node; false when it is not connected to here. */
  execute(node: string, xml: string, transitionKey: string, notifies: boolean): boolean {
    const link = this.#links.get(node);
    if (link?.phase === "lost" && !(link.handedOver && notifies)) this.#reportLoss(link);
    if (link === undefined) return false;
    link.missedAction ||= link.phase !== "up";
    if (link.phase !== "up") return false;
    const state = findNodeState(this.#options.cib(), node);
    const outcome = link.resources.execute(xml, transitionKey, this.#options.now().wallMs, state);
    // Else the action would wait for a dead node until the next monitor, if there is one.
    if (outcome.executor.length > 0) this.#lifecycle.ping(link);
    // What the DC orders is part of its own transition.
    this.#carryOut(link, outcome, null, "state");
    return true;
  }

  /**
   * The DC would send an action for ever: a connection that is due to stop gets no monitor, the
   * failure of a monitor may be ignored, and a migration may have lost its target.
   */
  #reportLoss(link: RemoteLink): void {
    const nowMs = this.#options.now().monotonicMs;
    link.refusingSinceMs ??= nowMs;
    if ((link.watched || link.handedOver) && nowMs - link.refusingSinceMs < UNHEEDED_MS) return;
    link.watched = true;
    link.refusingSinceMs = nowMs;
    this.#options.fail(link.name);
  }

  /** What a tool asks of a remote node; false when it is not connected to here. */
  order(node: string, order: LocalOrder, done: (error: string | null) => void): boolean {
    const link = this.#links.get(node);
    if (link === undefined) return false;
    const obey = (): void => {
      this.#erase(link, order, done);
      this.probeDeletedOn(link, !this.#options.stopsOrphans(node));
    };
    const refuse = (): void => {
      const why = `${node} does not answer, so its operation history was not cleared: try again when it is back`;
      this.#output.log("warning", why);
      done(why);
    };
    // Where nobody can probe, only the history tells of the services.
    if (order.order !== "reprobe" && order.order !== "history-delete") obey();
    else if (link.phase !== "up") return false;
    else this.#lifecycle.askAlive(link, (answers) => (answers ? obey() : refuse()));
    return true;
  }

  /** `running`: what runs there although the CIB may not say so. */
  #erase(
    link: RemoteLink,
    order: LocalOrder,
    done: (error: string | null) => void,
    running: string[] = [],
  ): void {
    const changes = recordActiveOnRemote(this.#options.cib(), link.name, { also: running });
    if (changes.length > 0) this.#options.change(changes, "state");
    link.erasures += 1;
    this.#carryOut(link, link.resources.order(order, this.#options.now().wallMs), (error) => {
      link.erasures -= 1;
      done(error);
    });
  }

  /** Everything on the nodes that are connected to here is probed again. */
  reprobe(): void {
    for (const name of this.#links.keys()) this.order(name, { order: "reprobe" }, () => {});
  }

  /** Looks for deleted resources on the nodes that are connected to here. */
  probeDeleted(): void {
    for (const link of this.#links.values()) this.probeDeletedOn(link);
  }

  probeDeletedOn(link: RemoteLink, letGo = false): void {
    if (link.phase !== "up" || link.handedOver) return;
    for (const id of link.ranBefore) {
      const parameters = this.#options.deletedParameters(id);
      if (parameters !== undefined) link.resources.presume(id, parameters);
    }
    const kept = (id: string): boolean => isOfPromotableBundle(this.#options.cib(), id);
    const outcome = link.resources.probeDeleted(this.#options.isDeleted, letGo, kept);
    if (outcome.executor.length > 0) this.#carryOut(link, outcome, null);
  }

  noteForeign(link: RemoteLink, resource: string): void {
    // Only its history gets a deleted resource stopped.
    if (this.#options.isDeleted(resource) || link.foreign.size >= MOST_FOREIGN) return;
    link.foreign.add(resource);
  }

  /**
   * What a former driver sent while it was cut off arrives when the network heals, and makes the
   * history untrue. Without quorum this node may itself be that driver.
   */
  probeForeign(link: RemoteLink): void {
    if (link.foreign.size === 0 || link.handedOver || !this.#options.hasQuorum()) return;
    const nowMs = this.#options.now().monotonicMs;
    if (nowMs - link.foreignProbedMs < FOREIGN_PAUSE_MS) return;
    link.foreignProbedMs = nowMs;
    const resources = [...link.foreign];
    link.foreign.clear();
    const text = `Another cluster node has run operations of ${resources.join(", ")} on ${link.name}`;
    this.#output.log("warning", `${text}: probing again`);
    this.#probeAgain(link, resources);
  }

  #probeAgain(link: RemoteLink, resources: string[]): void {
    for (const resource of resources)
      this.#erase(
        link,
        { order: "history-delete", node: link.name, resource },
        () => {},
        resources,
      );
  }

  #carryOut(
    link: RemoteLink,
    outcome: LocalOutcome,
    done: ((error: string | null) => void) | null,
    reason?: "state",
  ): void {
    const { executor: events } = outcome;
    this.#options.record({ ...outcome, executor: [] }, done, reason);
    for (const event of events)
      if (event.type === "execute") this.#options.health.operationBegins(link.name, event.request);
    if (events.length > 0) this.#output.tell(link, { kind: "order", events });
  }

  result(link: RemoteLink, result: OperationResult): void {
    const { resource } = result.request;
    const deleted = this.#options.isDeleted(resource);
    const probes = !deleted && outlastedItsDriver(link, result);
    this.#options.health.operationEnded(link.name, result);
    const outcome = link.resources.result(result, deleted);
    if (probes)
      link.resources.keepingParameters(resource, () => this.#probeAgain(link, [resource]));
    else this.#carryOut(link, outcome, null);
    if (result.status !== OpStatus.CANCELLED) this.#options.result(link.name, result);
  }
}

/**
 * Another engine asked for it, so its agent's tools had no cluster for a while. Its success must not
 * stand in for the probe, in which agents such as redis put their attributes right.
 */
function outlastedItsDriver(
  { resources, handedOver }: RemoteLink,
  result: OperationResult,
): boolean {
  const { action, resource } = result.request;
  if (handedOver || !/^(start|promote|demote)$/.test(action)) return false;
  return wentAsHoped(result) && !resources.isAwaited(resource);
}
