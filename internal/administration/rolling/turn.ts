/** What a node does when it is its turn. */
import { printable } from "../../foundations/base/mod.ts";
import { placementOf, resourcesLost, setNodePair } from "../../reports/forecast/mod.ts";
import type { Facts } from "../../reports/status/mod.ts";
import {
  doubtsOf,
  fencedSince,
  firstOf,
  type Health,
  healthOf,
  isInStandby,
  isUp,
  lostSince,
  newInCheck,
  objections,
  type Patience,
  type Snapshot,
  type Step,
  troubleSince,
  until,
  untilChecked,
  WATCH_MS,
  Watch,
} from "../work/mod.ts";
import type { Machine, Note } from "./machine.ts";
import { isActive, nextTurn, type Run, readRun, writeRun } from "./run.ts";

const JOB = { id: "rolling", kind: "rolling" };
/** Just after a boot, a node may still lack a mount or a network that its services need. */
const BOOT_MS = 30_000;
/** The cluster must stay healthy for this long, also if no service has moved. */
const STEADY_MS = 10_000;
const LONGEST_REASON = 500;

/** Ends a turn. The message says why. */
class TurnFailure extends Error {}

function isSameStep(known: Run, current: Run | null): current is Run {
  return (
    current?.started === known.started &&
    isActive(current) &&
    current.pending[0] === known.pending[0] &&
    current.step === known.step
  );
}

/**
 * Changes the run, and with it the standby of the node whose turn it is. False if the run is no
 * longer at that step.
 */
export function changeRun(
  machine: Machine,
  known: Run,
  change: (current: Run) => Run,
  standby?: boolean,
): Promise<boolean> {
  return machine.edit((cib) => {
    const current = readRun(cib);
    if (!isSameStep(known, current)) return false;
    writeRun(cib, change(current));
    if (standby !== undefined)
      setNodePair(cib, known.pending[0]!, "instance_attributes", "standby", standby ? "on" : null);
    return true;
  });
}

/**
 * Carries out the turn up to the node's restart, or from there to its end. A failure stops the run.
 */
export function takeTurn(machine: Machine, run: Run, now: Snapshot): Promise<void> {
  return new Turn(machine, run, now).take();
}

class Turn {
  readonly #machine: Machine;
  readonly #node: string;
  readonly #first: Facts;
  #run: Run;
  #note: Note | null;
  /** The node is fit to run services, so a failure ends the standby that this attempt has begun. */
  #returnsOnFailure = false;

  constructor(machine: Machine, run: Run, { facts }: Snapshot) {
    const note = machine.readNote();
    this.#machine = machine;
    this.#node = facts.seenFrom;
    this.#first = facts;
    this.#run = run;
    this.#note = note?.started === run.started ? note : null;
  }

  async take(): Promise<void> {
    const { step, action } = this.#run;
    const stoppedInBoot = this.#note?.stoppedInBoot;
    const hasRestarted =
      stoppedInBoot !== undefined &&
      (action === "restart" || stoppedInBoot !== this.#machine.bootId);
    const returns = hasRestarted && (step === "restart" || step === "recover");
    try {
      if (step === "check") await this.#goDown();
      else if (returns) await this.#comeBack(this.#note!.before);
      else throw new TurnFailure(`${this.#node} was interrupted before its ${action} was complete`);
    } catch (error) {
      const reason = printable((error as Error).message, LONGEST_REASON);
      this.#machine.log(error instanceof TurnFailure ? reason : String((error as Error).stack));
      await changeRun(
        this.#machine,
        this.#run,
        (run) => ({
          ...run,
          state: run.state === "cancelling" ? "cancelled" : "stopped",
          reason,
          step: returns ? run.step : "check",
        }),
        this.#returnsOnFailure ? this.#standby(false) : undefined,
      );
    }
  }

  async #goDown(): Promise<void> {
    const [machine, node] = [this.#machine, this.#node];
    const { started, action, script, expendable, done, pending } = this.#run;
    const absent = [...done, ...pending].find((name) => !isUp(this.#first, name));
    if (absent !== undefined) throw new TurnFailure(`${absent} is not online`);
    // If an earlier attempt has left the node in standby, the health to return to is that from before it.
    const earlier = isInStandby(this.#first, node) ? this.#note?.before : undefined;
    const whyNotGo = (now: Snapshot): string | null =>
      this.#refusal(now, earlier ? "stop" : "drain");
    await this.#wait(until, this.#first, whyNotGo);
    const start = await this.#wait(untilChecked, this.#first, whyNotGo, { withinMs: 0 });
    for (const doubt of doubtsOf(start, [])) machine.log(`Not known: ${doubt}`);
    this.#note = { started, before: earlier ?? healthOf(start) };
    machine.writeNote(this.#note);

    await this.#enter("drain", true);
    this.#returnsOnFailure = earlier === undefined;
    const watch = new Watch(start.working);
    const whyNotDrained = (now: Snapshot): string | null => {
      if (!isInStandby(now.facts, node))
        throw new TurnFailure(`somebody has ended the standby of ${node}`);
      if (!now.idle) return this.#refusal(now, "stop");
      const left = now.facts.resources.find(({ instances }) =>
        instances.some((each) => each.node === node),
      );
      if (left !== undefined) return `${left.id} still runs on ${node}`;
      const lost = resourcesLost(start.working, placementOf(now.working), expendable);
      return lost.length > 0
        ? `no other node has taken over ${lost.join(", ")}`
        : (firstOf(watch.unproved(now.working, machine.elapsedMs())) ?? this.#refusal(now, "stop"));
    };
    await this.#wait(until, start.facts, whyNotDrained);

    if (script !== "") {
      await this.#enter("script");
      const failure = await machine.runScript(script);
      this.#returnsOnFailure = failure === null;
      if (failure !== null)
        throw new TurnFailure(`the script '${script}' failed on ${node}: ${failure}`);
      await this.#wait(until, start.facts, whyNotDrained);
    }

    await this.#enter("restart");
    machine.writeNote({ ...this.#note, stoppedInBoot: machine.bootId, isDown: true });
    const failure =
      (await machine.stopCluster()) ?? (action === "reboot" ? await machine.reboot() : null);
    if (failure === null) return;
    machine.writeNote({ ...this.#note, isDown: true });
    throw new TurnFailure(`the ${action} of ${node} failed: ${failure}`);
  }

  #refusal(now: Snapshot, kind: Step["kind"]): string | null {
    return firstOf(
      objections(now, { kind, node: this.#node, expendable: this.#run.expendable, job: JOB }),
    );
  }

  /**
   * The node is checked while it is in standby. It returns regardless if a service needs it, or if
   * something else has failed.
   */
  async #comeBack(before: Health): Promise<void> {
    await this.#enter("recover");
    const served = before.resources.flatMap(({ id, serving }) => (serving ? id : []));
    const isNeeded = ({ facts }: Snapshot): boolean =>
      troubleSince(before, facts, (node) => node !== this.#node) !== null ||
      facts.resources.some(({ id, serving }) => served.includes(id) && !serving);
    const whyNotReturn = (now: Snapshot): string | null =>
      isNeeded(now) ? null : this.#refusal({ ...now, checked: newInCheck(before, now) }, "return");
    const resting = await this.#wait(until, null, () => null);
    if (!isNeeded(resting))
      await this.#wait(untilChecked, null, whyNotReturn, { withinMs: BOOT_MS });
    await this.#enter("recover", false);
    const watch = new Watch(resting.working);
    const lacks = (now: Snapshot): string | null =>
      firstOf([
        ...lostSince(before, now),
        ...watch.unproved(now.working, this.#machine.elapsedMs()),
      ]);
    await this.#wait(untilChecked, before, lacks, { steadyMs: STEADY_MS });
    await changeRun(this.#machine, this.#run, nextTurn);
  }

  /** A fencing or a reset during the turn stops the run once. The note then knows of it, so that the run can be resumed. */
  #requireNoReset(facts: Facts): void {
    const [{ before, stoppedInBoot }, { bootId }] = [this.#note!, this.#machine];
    const [fenced] = fencedSince(before, facts);
    const wasReset = this.#run.action === "restart" && stoppedInBoot !== bootId;
    if (fenced === undefined && !wasReset) return;
    const known = { ...this.#note!, before: { ...before, fencing: facts.fencing } };
    this.#machine.writeNote(wasReset ? { ...known, stoppedInBoot: bootId } : known);
    const what = fenced === undefined ? `${this.#node} was reset` : `${fenced} was fenced`;
    throw new TurnFailure(`${what} during the turn; 'muster incident timeline' says why`);
  }

  /** A standby that the administrator had set is left alone. */
  #standby(wanted: boolean | undefined): boolean | undefined {
    return isInStandby(this.#note!.before, this.#node) ? undefined : wanted;
  }

  async #enter(step: Run["step"], standby?: boolean): Promise<void> {
    if (
      !(await changeRun(
        this.#machine,
        this.#run,
        (run) => ({ ...run, step }),
        this.#standby(standby),
      ))
    )
      throw new TurnFailure(`${this.#node} could not record its next step in the CIB`);
    this.#run = { ...this.#run, step };
  }

  /** An operation or a node that has failed since `before` ends the turn at once. */
  async #wait(
    loop: typeof untilChecked,
    before: Facts | null,
    lacks: (now: Snapshot) => string | null,
    patience: Partial<Patience> = {},
  ): Promise<Snapshot> {
    const guarded = (now: Snapshot): string | null => {
      if (!isSameStep(this.#run, readRun(now.cib)))
        throw new TurnFailure("the run was stopped or cancelled");
      if (before !== null && this.#run.step === "recover") this.#requireNoReset(now.facts);
      const trouble = before && troubleSince(before, now.facts);
      if (trouble !== null) throw new TurnFailure(trouble);
      return lacks(now);
    };
    const withinMs = 1000 * this.#run.wait + WATCH_MS;
    const begunMs = this.#machine.elapsedMs();
    const met = await loop(this.#machine, guarded, { withinMs, ...patience });
    if (met.ok) return met.value;
    const seconds = Math.round((this.#machine.elapsedMs() - begunMs) / 1000);
    throw new TurnFailure("withinMs" in patience ? met.error : `after ${seconds} s, ${met.error}`);
  }
}
