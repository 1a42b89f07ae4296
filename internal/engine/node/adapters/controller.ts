import { propertiesOf } from "../../../foundations/cib/mod.ts";
import { printXml } from "../../../foundations/xml/mod.ts";
import {
  type DcEffect,
  type DcEvent,
  DesignatedController,
  schedulerInput,
  turnsToWait,
} from "../../controller/mod.ts";
import type { Parts } from "../parts.ts";

/** The controller within a node: what it asks for, put into the node's effects. */
export class ControllerAdapter {
  readonly #parts: Parts;
  readonly #dc: DesignatedController;
  /** The transitions with actions that this node has led, for the metrics. */
  readonly transitions = { count: 0, totalMs: 0 };
  #transitionBegunMs: number | null = null;
  /** When each node was lost, until its fencing is first asked for. */
  readonly #lostMs = new Map<string, number>();

  constructor(parts: Parts) {
    const { names, options } = parts;
    this.#parts = parts;
    this.#dc = new DesignatedController({
      nodeName: options.nodeName,
      uuid: options.uuid(),
      clusterName: options.clusterName,
      configured: names.configured,
      dcVersion: options.dcVersion,
      haveWatchdog: options.watchdog !== null,
      lastEngineLeftServices: options.lastEngineLeftServices,
      jobLimit: (node) => parts.jobLimits.of(node),
      fullJobLimit: () => parts.jobLimits.most,
    });
  }

  get state(): string {
    return this.#dc.state;
  }

  step(event: DcEvent): void {
    const { cib, effects, now, nowMs, timeZone } = this.#parts;
    if (event.type === "left" && event.nodeDown) this.#lostMs.set(event.node.name, now.monotonicMs);
    if (event.type === "scheduled" && event.graph !== null)
      this.#parts.executor.deleted.restoreStops(event.graph);
    const isEmptying = this.#parts.emptying.isUrgent;
    for (const effect of this.#dc.step(event, { cib, nowMs, timeZone, isEmptying })) {
      effects.emit({ type: "from-controller", effect });
    }
    this.#timeTransition();
  }

  #timeTransition(): void {
    const { monotonicMs } = this.#parts.now;
    if (this.state === "S_TRANSITION_ENGINE") this.#transitionBegunMs ??= monotonicMs;
    else if (this.#transitionBegunMs !== null) {
      this.transitions.count += 1;
      this.transitions.totalMs += monotonicMs - this.#transitionBegunMs;
      this.#transitionBegunMs = null;
    }
  }

  translate(effect: DcEffect): void {
    const { attributes, changes, cib, effects, now, options, statusDates } = this.#parts;
    switch (effect.type) {
      case "change":
        return changes.own(effect.reason, effect.changes, null, null);
      case "schedule": {
        const dated = statusDates.inOwnTime(cib, now);
        const stopsAll = this.#parts.lastVotes.endsQuorum || this.#parts.emptying.stopsAll;
        const known = {
          feedsWatchdog: options.watchdog !== null,
          quorumLost: effect.quorumLost || stopsAll,
          stopsAll,
          pendingMs: this.#parts.lease.pendingMs,
          unannounced: effect.unannounced,
        };
        return effects.emit({
          type: "schedule",
          run: effect.run,
          cib: schedulerInput(dated, known),
        });
      }
      case "execute": {
        const { node: to, transitionKey } = effect;
        const action = printXml(effect.action.element);
        return effects.send({ kind: "execute", to, action, transitionKey });
      }
      case "fence":
        return this.#fence(effect);
      case "shutdown":
        return effects.send({ kind: "shutdown", to: effect.node });
      case "set-attribute": {
        const { name, value, node, remote } = effect;
        return attributes.request({ name, value, nodes: [node], remote });
      }
      case "forget-attributes": {
        const { node, sparesPrivate } = effect;
        const whose = { nodes: [node], remote: true };
        return attributes.request({ task: "peer-remove", ...whose, sparesPrivate });
      }
      case "clear-failures":
        return this.#clearFailures(effect);
      case "idle":
        return effects.send({ kind: "idle", tokens: effect.tokens });
      default:
        return effects.common("dc", effect);
    }
  }

  #fence(effect: Extract<DcEffect, { type: "fence" }>): void {
    const { effects, membership, names, options } = this.#parts;
    const { requestId, target, timeoutMs, delayMs } = effect;
    const action = effect.action === "off" || effect.action === "on" ? effect.action : "reboot";
    const client = `pacemaker-controld.${options.pid}`;
    const { quorum } = membership;
    // Step 4 of "The last node" in internal/safety.md: the administrator has confirmed all other cluster nodes.
    const isOther =
      target !== options.nodeName && names.configured.some(({ name }) => name === target);
    if (quorum?.isAlone && isOther && action !== "on")
      return effects.toFencer({ type: "confirm", requestId, target, client });
    const { stopping } = this.#parts.leaving;
    const undecided = action !== "on" && !effect.byPriority && quorum !== null;
    const turns = undecided
      ? turnsToWait(target, { ...quorum, stopping }, names.configured, this.#parts)
      : null;
    const lateMs = this.#takeLateness(target);
    effects.toFencer({
      type: "fence",
      split: turns === null ? null : { turns, lateMs },
      request: { requestId, target, action, timeoutMs, delayMs, toleranceMs: 0, client },
    });
  }

  /** A DC decides only when its operations have ended. The `transition-delay` holds both sides back. */
  #takeLateness(target: string): number {
    const { monotonicMs } = this.#parts.now;
    const sinceLossMs = monotonicMs - (this.#lostMs.get(target) ?? monotonicMs);
    this.#lostMs.delete(target);
    return Math.max(0, sinceLossMs - propertiesOf(this.#parts).get("transition-delay"));
  }

  #clearFailures(effect: Extract<DcEffect, { type: "clear-failures" }>): void {
    const { attributes, effects } = this.#parts;
    const { node, resource, operation, intervalMs, router, remote } = effect;
    const which = { resource, operation, intervalMs };
    const order = { order: "failure-clear", node, ...which } as const;
    effects.send({ kind: "local", to: router ?? node, token: null, order });
    attributes.request({ task: "clear-failure", nodes: [node], remote, ...which });
  }
}
