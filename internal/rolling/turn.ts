/** What a node does when it is its turn. */
import { printable } from "../base/mod.ts";
import { troubleSince } from "../drill/mod.ts";
import { servicesLost, setNodePair } from "../forecast/mod.ts";
import { unpackStatus } from "../scheduler/mod.ts";
import type { Facts } from "../status/mod.ts";
import {
  BUSY,
  checkDoubts,
  isInStandby,
  isUp,
  type Snapshot,
  whyNeeded,
  whyNotRecovered,
  whyNotRely,
  whyNotStop,
} from "./conditions.ts";
import type { Machine, Note } from "./machine.ts";
import { isActive, nextTurn, type Run, readRun, writeRun } from "./run.ts";

/** No drain and no script should take this long. */
export const LONGEST_STEP_MS = 2 * 3_600_000;
/** The cluster must stay healthy for this long, so that a service which fails just after its start is noticed. */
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

/** Changes the run, and with it the standby of the node whose turn it is. False if the run is no longer at that step. */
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

/** Carries out the turn up to the node's restart, or from there to its end. A failure stops the run. */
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
        (run) => ({ ...run, state: "stopped", reason, step: returns ? run.step : "check" }),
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
    const mayGo = (): Promise<Snapshot> =>
      this.#until(this.#first, (now) => (earlier ? whyNeeded : whyNotStop)(now, node, expendable));
    await this.#requireOthersFit(await mayGo());
    // The check takes a while, and longest if a node has died meanwhile.
    const start = await mayGo();
    this.#note = { started, before: earlier ?? start.facts };
    machine.writeNote(this.#note);

    await this.#enter("drain", true);
    this.#returnsOnFailure = earlier === undefined;
    const serving = unpackStatus(start.cib, start.time);
    const whyNotDrained = (now: Snapshot): string | null => {
      if (!isInStandby(now.facts, node))
        throw new TurnFailure(`somebody has ended the standby of ${node}`);
      if (!now.idle) return BUSY;
      const left = now.facts.resources.find(({ instances }) =>
        instances.some((each) => each.node === node),
      );
      if (left !== undefined) return `${left.id} still runs on ${node}`;
      const lost = servicesLost(serving, unpackStatus(now.cib, now.time), expendable);
      return lost.length > 0
        ? `no other node has taken over ${lost.join(", ")}`
        : whyNeeded(now, node, expendable);
    };
    await this.#until(start.facts, whyNotDrained);

    if (script !== "") {
      await this.#enter("script");
      const failure = await machine.runScript(script);
      this.#returnsOnFailure = failure === null;
      if (failure !== null)
        throw new TurnFailure(`the script '${script}' failed on ${node}: ${failure}`);
      await this.#until(start.facts, whyNotDrained);
    }

    await this.#enter("restart");
    machine.writeNote({ ...this.#note, stoppedInBoot: machine.bootId, isDown: true });
    const failure =
      (await machine.stopCluster()) ?? (action === "reboot" ? await machine.reboot() : null);
    if (failure === null) return;
    machine.writeNote({ ...this.#note, isDown: true });
    throw new TurnFailure(`the ${action} of ${node} failed: ${failure}`);
  }

  async #requireOthersFit(now: Snapshot): Promise<void> {
    const checked = await this.#machine.check();
    if (!checked.ok)
      throw new TurnFailure(`'muster check' did not run on ${this.#node}: ${checked.error}`);
    const findings = checked.value ?? [];
    for (const doubt of checkDoubts(findings)) this.#machine.log(`Not known: ${doubt}`);
    const objection = whyNotRely(now, findings, this.#node, this.#run.expendable);
    if (objection !== null) throw new TurnFailure(objection);
  }

  /** The standby ends before anything is judged: if another node has died meanwhile, this one is needed. */
  async #comeBack(before: Facts): Promise<void> {
    await this.#enter("recover", false);
    await this.#until(before, (now) => whyNotRecovered(before, now), STEADY_MS);
    await changeRun(this.#machine, this.#run, nextTurn);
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

  /** Waits until nothing has been lacking for `steadyMs`. An operation or a node that has failed since `before` ends the turn at once. */
  async #until(
    before: Facts,
    lacks: (now: Snapshot) => string | null,
    steadyMs = 0,
  ): Promise<Snapshot> {
    const [machine, { wait }] = [this.#machine, this.#run];
    const begunMs = machine.elapsedMs();
    for (let lackedMs = begunMs; ; await machine.pause()) {
      const now = await machine.look();
      if (now !== null && !isSameStep(this.#run, readRun(now.cib)))
        throw new TurnFailure("the run was stopped or cancelled");
      const trouble = now && troubleSince(before, now.facts);
      if (trouble !== null) throw new TurnFailure(trouble);
      const lacking = now === null ? `the cluster does not answer on ${this.#node}` : lacks(now);
      if (lacking === null) {
        if (machine.elapsedMs() - lackedMs >= steadyMs) return now!;
        continue;
      }
      lackedMs = machine.elapsedMs();
      // Operations have timeouts of their own.
      const limitMs = 1000 * wait + (now?.idle === false ? LONGEST_STEP_MS : 0);
      if (lackedMs - begunMs > limitMs)
        throw new TurnFailure(`after ${limitMs / 1000} s, ${lacking}`);
    }
  }
}
