import { assert } from "../../foundations/base/mod.ts";
import type { Context } from "./context.ts";
import {
  makePlans,
  type Offer,
  type Plan,
  postpone,
  type Step,
  totalTimeoutMs,
  without,
} from "./plan.ts";
import { forPowerlessTarget } from "./powerless-target.ts";
import { because } from "./reason-text.ts";
import type { FenceAction, FenceDevice, FenceMessage, Fencing, ResetWait } from "./types.ts";

/** How long the offers of all peers are waited for; they answer at once unless a device is asked. */
const QUERY_MS = 10_000;
/** Beyond what a device may take: for messages on their way. */
const SLACK_MS = 2000;
const FOLLOW_MS = 100;

export interface Outcome {
  ok: boolean;
  exitStatus: number;
  status: number;
  reason: string;
  delegate: string | null;
}

interface Attempt {
  offer: Offer;
  /** Of the message to the executioner and its reply. */
  token: string;
  action: FenceAction;
}

export interface OperationSetup {
  members: string[];
  levels: { index: number; devices: string[] }[];
  /** All devices of the cluster. */
  devices: FenceDevice[];
  /** How long to wait for the target's watchdog; null when it has none to count on. */
  watchdogMs: number | null;
  /** Called once, as soon as the outcome is certain. */
  conclude: (outcome: Outcome) => void;
  /** Called when nothing is left to do. That is later if the target still has to be switched on. */
  release: () => void;
}

/** A member that keeps coming and going makes the fencing fail. */
const MOST_NEW_WAITS = 3;
const EXIT_ERROR = 1;
const EXIT_NO_DEVICE = 105;
const EXIT_TIMEOUT = 124;
export const STATUS_CANCELLED = 1;
const STATUS_ERROR = 4;
const STATUS_TIMEOUT = 2;
const STATUS_NO_DEVICE = 10;

/** A fencing operation at the node that leads it: query, choose, have it done, conclude. */
export class Operation {
  readonly id: string;
  readonly request: Fencing;
  readonly #context: Context;
  readonly #setup: OperationSetup;
  /** Peers that still owe an answer. */
  readonly #asked: Set<string>;
  #offers: Offer[] = [];
  readonly #failedOffers: Offer[] = [];
  /** The plans were made before all had answered. */
  #early = false;
  #plans: Plan[] = [];
  #plan: Plan = { level: null, steps: [] };
  #steps: Step[] = [];
  #attempts: Offer[] = [];
  #current: Attempt | null = null;
  #delegate: string | null = null;
  /** Only the first device of an operation waits for what was asked for, each for its own delays. */
  #delayed = false;
  #lastFailure: Outcome | null = null;
  /** `any`: not all have answered in time, and the first offer that will do is taken. */
  #awaits: "all" | "any" | "nobody" = "all";
  #concluded = false;
  #over = false;
  /** The target is back, or known to be off: after a failure nothing more is tried. */
  #spared = false;
  #targetReturned = false;
  #newWaits = 0;
  /** In the present plan, a device has switched the target off, or the wait for its watchdog has ended. */
  #isDown = false;

  constructor(context: Context, id: string, request: Fencing, setup: OperationSetup) {
    this.#context = context;
    this.id = id;
    this.request = request;
    this.#setup = setup;
    this.#asked = new Set(setup.members);
    context.setTimer(this.#timer("query"), QUERY_MS, () => this.#awaitAny());
  }

  #awaitAny(): void {
    this.#awaits = "any";
    this.#context.setTimer(this.#timer("query"), this.request.timeoutMs, () => {
      this.#asked.clear();
      this.#choose();
    });
    this.#choose();
  }

  /** A node answered what it can do. */
  offered(node: string, offers: Offer[]): void {
    if (!this.#asked.delete(node)) return;
    this.#offers.push(...offers);
    if (this.#asked.size === 0 || this.#awaits === "any") this.#choose();
  }

  /** A node left: it answers nothing, and finishes nothing. */
  left(node: string): void {
    if (this.#over) return;
    this.#offers = this.#offers.filter((offer) => offer.node !== node);
    if (this.#asked.delete(node) && this.#asked.size === 0 && this.#awaits !== "nobody") {
      this.#choose();
      return;
    }
    for (const step of [...this.#steps, ...this.#plans.flatMap((plan) => plan.steps)]) {
      step.attempts = step.attempts.filter((offer) => offer.node !== node);
    }
    this.#attempts = this.#attempts.filter((offer) => offer.node !== node);
    if (this.#current?.offer.node === node) {
      this.#failed({
        ok: false,
        exitStatus: EXIT_ERROR,
        status: STATUS_ERROR,
        reason: `${node} left the cluster while it was running the fence device`,
        delegate: node,
      });
    }
  }

  /** The target has joined since this began. */
  returned(): void {
    this.#targetReturned = true;
    this.spare();
    if (this.#steps[0]?.watchdog === true) this.#callOff();
  }

  /** An engine that was started again connects to its remote nodes, and sbd there would recover. */
  joined(): void {
    const isRemote = this.#context.options.nodeIdOf(this.request.target) === undefined;
    if (this.#over || !isRemote || this.#steps[0]?.watchdog !== true) return;
    this.#newWaits += 1;
    if (this.#newWaits <= MOST_NEW_WAITS) this.#waitForWatchdog();
    else
      this.#callOff(
        `cluster nodes keep joining, and one of them may have reconnected to ${this.request.target}`,
      );
  }

  spare(): void {
    this.#spared = true;
  }

  /** Somebody has confirmed that the target is off, so no watchdog has to be waited for. */
  confirmed(): void {
    this.spare();
    if (this.#over || this.#steps[0]?.watchdog !== true) return;
    this.#context.clearTimer(this.#timer("watchdog"));
    this.#watchdogExpired();
  }

  /** A node that is back feeds its watchdog again: waiting would prove nothing. */
  #callOff(since = `${this.request.target} has rejoined the cluster`): void {
    const reason = `the fencing was cancelled, because ${since}`;
    this.#finish({
      ok: false,
      exitStatus: EXIT_ERROR,
      status: STATUS_CANCELLED,
      reason,
      delegate: null,
    });
  }

  /** The executioner says how it ended. */
  executed(token: string, outcome: Outcome): void {
    if (this.#current?.token !== token) return;
    const { offer } = this.#current;
    if (!outcome.ok) {
      this.#postponeDevice();
      this.#failed({ ...outcome, delegate: offer.node });
      return;
    }
    this.#endAttempt();
    this.#delegate ??= offer.node;
    this.#isDown ||= this.#steps[0]!.action !== "on";
    this.#steps.shift();
    this.#nextStep();
  }

  /** A dead device takes its whole timeout on each node, so the other devices and levels go first. */
  #postponeDevice(): void {
    const isIt = ({ device }: Offer): number => Number(device === this.#current?.offer.device);
    this.#attempts.sort((a, b) => isIt(a) - isIt(b));
    // A level that is half done is not left.
    if (this.#plan.level === null || this.#delegate !== null || this.#attempts.length === 0) return;
    const steps = this.#steps.with(0, { ...this.#steps[0]!, attempts: this.#attempts.splice(0) });
    this.#plans = postpone({ ...this.#plan, steps }, this.#plans);
  }

  #makePlans(): Plan[] {
    const { action, target } = this.request;
    // Who has yet to answer may have a device that unfencing needs, or spare the target its own fencing.
    if (this.#early && action === "on") return [];
    const offers = this.#offers.filter(({ node }) => !this.#early || node !== target);
    const { self } = this.#context;
    const plans = makePlans(
      action,
      target,
      this.#setup.levels,
      offers,
      self,
      this.#setup.watchdogMs !== null,
    );
    return forPowerlessTarget(
      without(this.#failedOffers, plans),
      this.request,
      this.#setup.devices,
    );
  }

  #choose(): void {
    if (this.#awaits === "nobody") return;
    if (this.#spared && this.#lastFailure !== null) {
      this.#finish(this.#lastFailure);
      return;
    }
    const { action, target, timeoutMs, delayMs } = this.request;
    this.#early = this.#asked.size > 0;
    this.#plans = this.#makePlans();
    if (this.#plans.length === 0 && this.#early) return;
    this.#awaits = "nobody";
    this.#context.clearTimer(this.#timer("query"));
    if (this.#plans.length === 0 && this.#lastFailure === null) {
      this.#context.record({ kind: "no-fence-device", node: target, action });
      const failure = { exitStatus: EXIT_NO_DEVICE, status: STATUS_NO_DEVICE };
      this.#finish({ ok: false, ...failure, reason: "", delegate: null });
      return;
    }
    const workMs = Math.max(timeoutMs, totalTimeoutMs(this.#plans, this.#setup.watchdogMs ?? 0));
    const total = Math.max(0, delayMs) + workMs * 1.2 + SLACK_MS;
    this.#context.setTimer(this.#timer("total"), total, () =>
      this.#finish({
        ok: false,
        exitStatus: EXIT_TIMEOUT,
        status: STATUS_TIMEOUT,
        reason: `Fencing did not complete within ${Math.round(total / 1000)}s`,
        delegate: null,
      }),
    );
    this.#nextPlan();
  }

  #nextPlan(): void {
    const plan = this.#plans.shift();
    if (plan === undefined && this.#early) {
      this.#context.clearTimer(this.#timer("total"));
      this.#awaitAny();
      return;
    }
    if (plan === undefined) {
      const nothing = { ok: false, exitStatus: EXIT_ERROR, status: STATUS_ERROR };
      this.#finish(this.#lastFailure ?? { ...nothing, reason: "", delegate: null });
      return;
    }
    this.#plan = plan;
    this.#steps = plan.steps;
    this.#isDown = false;
    this.#delegate = null;
    this.#nextStep();
  }

  #nextStep(): void {
    const step = this.#steps[0];
    if (step === undefined) return this.#finish(this.#success());
    if (this.#plan.concludesEarly === true && this.#steps.every(({ optional }) => optional))
      this.#conclude(this.#success());
    if (step.watchdog === true) {
      if (this.#targetReturned) this.#callOff();
      else this.#waitForWatchdog();
      return;
    }
    this.#attempts = [...step.attempts];
    this.#nextAttempt();
  }

  #success(): Outcome {
    const { action, target } = this.request;
    assert(
      action === "on" || this.#isDown,
      `${target} would count as fenced, but nothing has fenced it`,
    );
    return { ok: true, exitStatus: 0, status: 0, reason: "", delegate: this.#delegate };
  }

  #waitForWatchdog(): void {
    const { target, action } = this.request;
    const waitMs = this.#setup.watchdogMs ?? 0;
    assert(waitMs > 0, `no time is set to wait for the watchdog of ${target}`);
    const { nodeIdOf, awaitReset, awaitRemoteReset } = this.#context.options;
    const nodeId = nodeIdOf(target);
    const wait =
      nodeId === undefined
        ? awaitRemoteReset?.(target, this.id, waitMs)
        : awaitReset?.(nodeId, waitMs);
    this.#context.log(
      "notice",
      `Waiting ${wait ? "" : `${waitMs}ms `}for ${target} to self-fence (${action})`,
    );
    // One that is still with us would feed its device on. With leases, one that is just returning is spared.
    const message: FenceMessage = { kind: "self-fence", operation: this.id, target };
    if (!wait || nodeId === undefined || this.#setup.members.includes(target))
      this.#context.emit({ type: "send", to: null, message });
    if (wait) this.#follow(wait);
    else this.#context.setTimer(this.#timer("watchdog"), waitMs, () => this.#watchdogExpired());
  }

  #follow(wait: ResetWait): void {
    this.#context.setTimer(this.#timer("watchdog"), FOLLOW_MS, () => {
      const state = wait();
      if (state === "running") this.#follow(wait);
      else if (state === "over") this.#watchdogExpired();
      else {
        const reason = `${this.#context.self} has lost quorum, or leases were turned off, while it waited for the watchdog`;
        this.#finish({
          ok: false,
          exitStatus: EXIT_ERROR,
          status: STATUS_ERROR,
          reason,
          delegate: null,
        });
      }
    });
  }

  #watchdogExpired(): void {
    const { target, action } = this.request;
    assert(!this.#targetReturned, `${target} is back, and feeds its watchdog`);
    this.#isDown = true;
    this.#context.log("notice", `Self-fencing (${action}) by ${target} assumed complete`);
    this.#steps.shift();
    this.#nextStep();
  }

  #nextAttempt(): void {
    const offer = this.#attempts.shift();
    const step = this.#steps[0]!;
    if (offer === undefined) {
      if (!step.optional) {
        this.#nextPlan();
        return;
      }
      this.#steps.shift();
      this.#nextStep();
      return;
    }
    const token = this.#context.newId("e");
    this.#current = { offer, token, action: step.action };
    const { target, timeoutMs, delayMs: askedMs } = this.request;
    const delayMs = askedMs < 0 ? askedMs : askedMs + (this.#plan.addedDelayMs ?? 0);
    const message: FenceMessage = {
      kind: "execute",
      operation: this.id,
      token,
      device: offer.device,
      action: step.action,
      target,
      timeoutMs,
      // -1 turns every delay off, also those of later devices.
      delayMs: this.#delayed ? Math.min(delayMs, 0) : delayMs,
    };
    this.#delayed = true;
    this.#context.emit({ type: "send", to: offer.node, message });
    const patience = offer.timeoutMs + Math.max(0, delayMs) + SLACK_MS;
    this.#context.setTimer(this.#timer("attempt"), patience, () =>
      this.executed(token, {
        ok: false,
        exitStatus: EXIT_TIMEOUT,
        status: STATUS_TIMEOUT,
        reason: `${offer.node} did not answer in time`,
        delegate: offer.node,
      }),
    );
  }

  #failed(outcome: Outcome): void {
    const { offer, action } = this.#current!;
    this.#endAttempt();
    this.#lastFailure = outcome;
    this.#failedOffers.push(offer);
    const what = `${action} of ${this.request.target} with ${offer.device} on ${offer.node}`;
    this.#context.log("warning", `${what} failed${because(outcome.reason)}`);
    if (this.#spared && action !== "on") this.#finish(outcome);
    else this.#nextAttempt();
  }

  #endAttempt(): void {
    this.#context.clearTimer(this.#timer("attempt"));
    this.#current = null;
  }

  #finish(outcome: Outcome): void {
    if (this.#over) return;
    this.#over = true;
    for (const what of ["query", "attempt", "total", "watchdog"])
      this.#context.clearTimer(this.#timer(what));
    this.#setup.release();
    this.#conclude(outcome);
  }

  #conclude(outcome: Outcome): void {
    if (!this.#concluded) this.#setup.conclude(outcome);
    this.#concluded = true;
  }

  #timer(what: string): string {
    return `f:${this.id}:${what}`;
  }
}
