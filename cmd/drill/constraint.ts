import { ExitCode } from "../../internal/base/mod.ts";
import { DRILL_CONSTRAINT } from "../../internal/cib/mod.ts";
import { callCib } from "../../internal/command-support/crm/mod.ts";
import { constraintFor, type Move } from "../../internal/drill/mod.ts";
import { type Element, printXml } from "../../internal/xml/mod.ts";
import { DrillFailure } from "./watch.ts";

/** If the drill dies, its constraint ends after the lease, and the DC deletes it. */
const SHORTEST_LEASE_MS = 20_000;
const LONGEST_LEASE_MS = 300_000;
/** On a slow node, the lease lasts for this many of the drill's looks at the cluster. */
const LOOKS_PER_LEASE = 8;
/** The constraint's end is written in whole seconds. */
const ROUNDING_MS = 1_000;

/** The drill's constraint in the live CIB. */
export class Constraint {
  readonly #cib: Element;
  #move: Move | null = null;
  #writtenMs = 0;
  #writtenLeaseMs = 0;
  #lookedMs = performance.now();
  /** That of the next write. It only grows. */
  leaseMs = SHORTEST_LEASE_MS;
  /** Also true after a request without an answer, which may have taken effect. */
  #mayExist = false;

  /** `cib` only tells how the schema spells roles. */
  constructor(cib: Element) {
    this.#cib = cib;
  }

  async set(move: Move): Promise<void> {
    this.#adaptLease();
    const sentMs = performance.now();
    const input = printXml(constraintFor(this.#cib, move, Date.now() + this.leaseMs));
    const write = (operation: "create" | "replace"): ReturnType<typeof callCib> =>
      callCib({ operation, scope: "constraints", input });
    let answer = await write(this.#move === null ? "create" : "replace");
    const isGone = !answer.ok && answer.error.code === ExitCode.NOSUCH;
    // One that has expired is written again. One that a person has deleted ends the drill.
    if (isGone && performance.now() - this.#writtenMs < this.#writtenLeaseMs - ROUNDING_MS)
      throw new DrillFailure(
        `the constraint ${DRILL_CONSTRAINT} was deleted, or this node's clock is behind that of the DC`,
      );
    if (isGone) answer = await write("create");
    // One that exists already belongs to another drill.
    this.#mayExist ||= answer.ok || answer.error.code !== ExitCode.EXISTS;
    if (!answer.ok)
      throw new DrillFailure(
        `the constraint ${DRILL_CONSTRAINT} could not be written: ${answer.error.message}`,
      );
    [this.#move, this.#writtenMs, this.#writtenLeaseMs] = [move, sentMs, this.leaseMs];
  }

  /** To be called after each look at the cluster. */
  async renewIfDue(): Promise<void> {
    this.#adaptLease();
    if (this.#move !== null && performance.now() - this.#writtenMs > this.#writtenLeaseMs / 2)
      await this.set(this.#move);
  }

  #adaptLease(): void {
    const neededS = Math.ceil((LOOKS_PER_LEASE * (performance.now() - this.#lookedMs)) / 1000);
    this.leaseMs = Math.min(LONGEST_LEASE_MS, Math.max(this.leaseMs, 1000 * neededS));
    this.#lookedMs = performance.now();
  }

  /** False if the cluster did not confirm the removal. */
  async remove(): Promise<boolean> {
    this.#move = null;
    this.#mayExist &&= !(await deleteConstraint());
    return !this.#mayExist;
  }
}

export async function deleteConstraint(): Promise<boolean> {
  const input = `<rsc_location id="${DRILL_CONSTRAINT}"/>`;
  return (await callCib({ operation: "delete", scope: "constraints", input })).ok;
}
