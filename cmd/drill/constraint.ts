import { ExitCode } from "../../internal/base/mod.ts";
import { DRILL_CONSTRAINT } from "../../internal/cib/mod.ts";
import { constraintFor, type Move } from "../../internal/drill/mod.ts";
import { callCib } from "../../internal/tools/crm/mod.ts";
import { type Element, printXml } from "../../internal/xml/mod.ts";
import { DrillFailure } from "./watch.ts";

/** If the drill dies, its constraint ends and is deleted by the DC within this time. */
export const LEASE_MS = 20_000;

/** The drill's constraint in the live CIB. */
export class Constraint {
  readonly #cib: Element;
  #move: Move | null = null;
  #writtenMs = 0;
  /** Also true after a request without an answer, which may have taken effect. */
  #mayExist = false;

  /** `cib` only tells how the schema spells roles. */
  constructor(cib: Element) {
    this.#cib = cib;
  }

  async set(move: Move): Promise<void> {
    const operation = this.#move === null ? "create" : "replace";
    const input = printXml(constraintFor(this.#cib, move, Date.now() + LEASE_MS));
    const answer = await callCib({ operation, scope: "constraints", input });
    // One that exists already belongs to another drill.
    this.#mayExist ||= answer.ok || answer.error.code !== ExitCode.EXISTS;
    if (!answer.ok)
      throw new DrillFailure(
        `the constraint ${DRILL_CONSTRAINT} could not be written: ${answer.error.message}`,
      );
    [this.#move, this.#writtenMs] = [move, performance.now()];
  }

  async renewIfDue(): Promise<void> {
    if (this.#move !== null && performance.now() - this.#writtenMs > LEASE_MS / 2)
      await this.set(this.#move);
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
