import { z } from "zod";
import { ExitCode, isQuorumExclusive } from "../../../foundations/base/mod.ts";
import { propertiesOf } from "../../../foundations/cib/mod.ts";
import type { Silence } from "../../../foundations/ports/mod.ts";
import type { Element } from "../../../foundations/xml/mod.ts";
import { findNodeState, leftRunning } from "../../controller/mod.ts";
import {
  checkedWatchdogs,
  type FenceRecord,
  type FenceResult,
  Fencer,
  type FencerEffect,
  type FencerEvent,
  HUMAN,
} from "../../fencer/mod.ts";
import type { Notes } from "../journal.ts";
import type { Parts } from "../parts.ts";
import { deviceAnswer, fenceAnswer } from "../tools/fencing.ts";
import { mayBeDisarmed } from "../watchdog/disarmed.ts";

/** The fencer within a node: what it asks for, and who has to hear that a node was fenced. */
export class FencerAdapter {
  readonly #parts: Parts;
  readonly #fencer: Fencer;
  /** Successful fencing that no DC may have recorded yet: target and action. */
  readonly #unrecorded = new Map<string, string>();
  readonly #orders: Notes<boolean>;

  constructor(parts: Parts) {
    const { options } = parts;
    this.#parts = parts;
    this.#orders = parts.journal.topic("fencer", z.boolean());
    this.#fencer = new Fencer({
      nodeName: options.nodeName,
      nodeIdOf: (name) => parts.names.all().find((node) => node.name === name)?.nodeId,
      random: options.random,
      uuid: options.uuid,
      timeZone: options.timeZone,
      agentInfo: options.fenceAgentInfo,
      watchdogTimeoutMs: options.watchdog?.timeoutMs ?? null,
      watchdogAskedMs: options.watchdog?.askedMs,
      consensusMs: () => parts.membership.consensusMs,
      deviceSyncMs: () => parts.membership.deviceSyncMs,
      watchdogProofOf: (nodeId) => parts.resetWaits.termsOf(nodeId).proof,
      awaitReset: (nodeId, fullMs) => parts.resetWaits.begin(nodeId, fullMs),
      awaitRemoteReset: (...wait) => parts.resetWaits.beginRemote(...wait),
      bothSidesMayFence: () => this.#bothSidesMayFence(),
      leftDisarmed: (name) => mayBeDisarmed(parts, name),
      lacksSbdWatcher: (name) =>
        (options.watchdog?.watcher?.disks ?? 0) === 0 && this.#isClusterNode(name),
    });
  }

  /** Peers count on the reset that they have ordered, whichever engine heard of it. */
  startWatchdog(): void {
    const { watchdog } = this.#parts;
    if (this.#orders.inherited.has("self-fence")) watchdog?.fenced();
    else watchdog?.start();
  }

  history(target: string | null): FenceRecord[] {
    return this.#fencer.history(target);
  }

  devices(target: string | null): string[] {
    return this.#fencer.devices(target);
  }

  isFencing(target: string): boolean {
    return this.#fencer.isFencing(target);
  }

  watchdogWaitMs(target: string): number | null {
    return this.#fencer.watchdogWaitMs(target);
  }

  hasDeviceFor(target: string): boolean {
    return this.#fencer.hasDeviceFor(target);
  }

  /** Of the status, the fencer goes by which remote nodes have a watchdog. */
  statusChanged(before: Element, cib: Element): void {
    const [was, is] = [before, cib].map((each) => [...checkedWatchdogs(each)].join());
    if (was !== is) this.#parts.effects.toFencer({ type: "cib", cib });
  }

  silent(silence: Silence): void {
    const { effects, names } = this.#parts;
    effects.toFencer({ type: "silent", target: names.byId(silence.nodeId).name, silence });
  }

  #bothSidesMayFence(): boolean {
    const { quorum } = this.#parts.membership;
    if (quorum === null || !isQuorumExclusive(quorum)) return true;
    return propertiesOf(this.#parts).get("no-quorum-policy") === "ignore";
  }

  step(event: FencerEvent): void {
    const { effects, now } = this.#parts;
    for (const effect of this.#fencer.step(event, now)) {
      effects.emit({ type: "from-fencer", effect });
    }
  }

  translate(effect: FencerEffect): void {
    const { effects, leaving, waiting, watchdog } = this.#parts;
    switch (effect.type) {
      case "run":
        return effects.emit({ ...effect, type: "run-fence", run: `f/${effect.run}` });
      case "kill":
        return effects.emit({ type: "kill", run: `f/${effect.run}` });
      case "send":
        return effects.send({ kind: "fencer", to: effect.to, message: effect.message });
      case "reply":
        return this.#reply(effect.result);
      case "notify":
        return this.#fenced(effect.record, effect.tookMs, effect.sawBegin);
      case "known-dead":
        return effects.emit(effect);
      case "self-fence":
        this.#orders.set("self-fence", true);
        watchdog?.fenced();
        if (this.#parts.lease.isInEffect) effects.send({ kind: "resetting" });
        return;
      case "cut-off":
        this.#parts.remotes.selfFence(effect.target);
        if (!this.#isClusterNode(effect.target))
          this.#parts.remoteLeases.released(effect.target, effect.operation);
        return;
      case "unfit":
        effects.log("error", effect.reason);
        return leaving.exit(ExitCode.FATAL);
      case "device-done":
        if (effect.run.startsWith("wait:"))
          return waiting.arrived(effect.run, deviceAnswer(effect));
        return effects.toExecutor({ type: "run-done", run: effect.run, outcome: effect.outcome });
      case "list-done":
        return waiting.arrived(effect.requestId, deviceAnswer(effect));
      default:
        return effects.common("f", effect);
    }
  }

  #reply(result: FenceResult): void {
    const { effects, waiting } = this.#parts;
    const { requestId, exitStatus, reason } = result;
    if (!requestId.startsWith("controller:")) waiting.arrived(requestId, fenceAnswer(result));
    else effects.toController({ type: "fence-reply", requestId, ok: exitStatus === 0, reason });
  }

  #fenced(record: FenceRecord, tookMs: number, sawBegin: boolean): void {
    const { alerts, effects, leadership, leaving, options, remotes, watchdog } = this.#parts;
    const { target, action } = record;
    this.#parts.watchers.fencing();
    alerts.fencing(record);
    if (record.state === "done" && action !== "on") remotes.fenced(target);
    if (record.state !== "done" || record.exitStatus !== 0) return;
    if (
      target === options.nodeName &&
      action !== "on" &&
      (this.#mayReturn(tookMs, sawBegin) || this.#hasOutlivedWait(record))
    ) {
      // All record it as down now. Its next engine joins as after any boot, is unfenced and probed.
      effects.log(
        "warning",
        "This node has rebooted or stopped its services since its fencing began, so it joins the cluster again",
      );
      return leaving.exit(ExitCode.TEMPFAIL);
    }
    if (action !== "on") this.#expel(record);
    if (action !== "on" && target !== options.nodeName && this.#isClusterNode(target))
      this.#parts.group.fenced(target);
    // Its ring outlives a fabric device, and its next engine must not count as unfenced.
    if (action !== "on") effects.toAttributes({ type: "gone", name: target });
    if (target === options.nodeName && action !== "on") {
      effects.log("error", `We were allegedly just fenced by ${record.delegate ?? record.origin}`);
      if (record.delegate === null && this.#parts.executor.local.services.length > 0)
        watchdog?.resetNow();
      else watchdog?.fenced();
      if (propertiesOf(this.#parts).get("fence-reaction") === "panic")
        effects.emit({ type: "panic" });
      leaving.exit(ExitCode.FATAL);
    } else if (leadership.isDc) effects.toController({ type: "fenced", target, action });
    // An unfencing that was not recorded is done again; an old one may no longer hold.
    else if (action !== "on") this.#remember(target, action);
  }

  /**
   * A boot has ended all that the fencing was to end. What was started since, only a reset would.
   * The uptime does not always show the boot: a container has that of its host, and the result can be
   * held up while the ring forms. An engine that came after the fencing began, and follows no crashed
   * one, is as good a sign, unless a reset is asked for. An engine that was cut off has missed the
   * beginning too, but its services may still run.
   */
  #mayReturn(tookMs: number, sawBegin: boolean): boolean {
    const { cib, membership, options, watchdog } = this.#parts;
    const resets = watchdog !== null || propertiesOf(this.#parts).get("fence-reaction") === "panic";
    const isNew = !sawBegin && !membership.sawLoss && !options.lastEngineLeftServices;
    if (options.uptimeMs() >= tookMs) return tookMs > 0 && isNew && !resets;
    const state = findNodeState(cib, String(options.nodeId));
    return !resets || state === null || !leftRunning(state);
  }

  /** The wait for its watchdog has ended just as it came back, empty. */
  #hasOutlivedWait({ delegate }: FenceRecord): boolean {
    const { lease } = this.#parts;
    return delegate === null && lease.isInEffect && lease.doubt() === null;
  }

  /** Only a cluster node's return is heard of here: any other would count as fenced while it runs services. */
  #remember(target: string, action: string): void {
    if (this.#isClusterNode(target)) this.#unrecorded.set(target, action);
  }

  #isClusterNode(target: string): boolean {
    return this.#parts.names.all().some(({ name }) => name === target);
  }

  /**
   * What counts as off must not vote. Its own engine may be dead, so the node where it was confirmed
   * sees to that too. Not so after a device: a ring that is there then may be that of the next boot.
   */
  #expel({ target, origin, delegate }: FenceRecord): void {
    const { effects, membership, names, options } = this.#parts;
    const confirmedHere = delegate === HUMAN && origin === options.nodeName;
    if (target !== options.nodeName && !confirmedHere) return;
    const nodeId = membership.quorum?.members.find((id) => names.byId(id).name === target);
    if (nodeId === undefined) return;
    effects.log(
      "warning",
      `${target} counts as fenced but is still a corosync member: expelling it`,
    );
    effects.emit({ type: "expel", nodeId, reason: `fenced by ${delegate ?? origin}` });
  }

  /** A node is back: what was done to it before is history. */
  returned(node: string): void {
    this.#unrecorded.delete(node);
  }

  /** Those nodes may have returned to another side since. */
  forgetUnrecorded(): void {
    this.#unrecorded.clear();
  }

  /** This node became DC: fencing that the one before could not record any more. */
  recordFencing(): void {
    for (const [target, action] of this.#unrecorded) {
      // One that was removed since may be back as a remote node.
      if (!this.#isClusterNode(target)) continue;
      this.#parts.effects.toController({ type: "fenced", target, action });
    }
    this.#unrecorded.clear();
  }
}
