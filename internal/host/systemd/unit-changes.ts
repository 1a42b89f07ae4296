import type { UnitNews } from "../../engine/executor/mod.ts";
import { isUp, type UnitState } from "./systemd-manager.ts";

/** Tells a crash from an orderly stop or restart, for the units that the cluster has used. */
export class UnitChanges {
  /** `ordered`: since the unit was last up, systemd has had a job for it. */
  readonly #units = new Map<string, { state: string; ordered: boolean }>();

  follow(unit: string): void {
    if (!this.#units.has(unit)) this.#units.set(unit, { state: "", ordered: false });
  }

  /** A unit also ends as "failed" if its program answers `systemctl stop` with an error code. */
  changed({ unit, state, hasJob }: UnitState): UnitNews | null {
    const before = this.#units.get(unit);
    if (before === undefined) return null;
    const ordered = !isUp(state) && (before.ordered || hasJob);
    this.#units.set(unit, { state, ordered });
    if (isUp(state)) return isUp(before.state) ? null : { type: "unit-started", unit };
    const crashed = state === "failed" && before.state !== "failed" && !ordered;
    return crashed ? { type: "unit-crashed", unit } : null;
  }
}
