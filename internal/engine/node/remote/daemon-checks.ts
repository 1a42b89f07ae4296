import { type Executor, restartsOnFailure } from "../../executor/mod.ts";
import { printReport, type Report } from "../../health/mod.ts";
import type { NodeEffect } from "../types.ts";
import type { CheckNews, ToRemote } from "./messages.ts";

/** As many as a connection host orders. */
const MOST_CHECKS = 500;

export type CheckEffect = Extract<NodeEffect, { type: "health-watch" }>;

/** The health checks that a remote node makes for its connection host, which judges the results. */
export class DaemonChecks {
  readonly #executor: Executor;
  readonly #emit: (effect: CheckEffect) => void;
  readonly #tell: (news: CheckNews) => void;
  /** From the host's id of a check to ours. Each host counts from one, so a late result could be taken for another check's. */
  readonly #ids = new Map<number, number>();
  #counter = 0;
  #toldMonitors = "";

  constructor(
    executor: Executor,
    emit: (effect: CheckEffect) => void,
    tell: (news: CheckNews) => void,
  ) {
    this.#executor = executor;
    this.#emit = emit;
    this.#tell = tell;
  }

  order({ id: theirs, watch }: Extract<ToRemote, { kind: "check" }>): void {
    if (!this.#ids.has(theirs) && this.#ids.size >= MOST_CHECKS) return;
    const id = this.#ids.get(theirs) ?? ++this.#counter;
    if (watch === null) this.#ids.delete(theirs);
    else this.#ids.set(theirs, id);
    this.#emit({ type: "health-watch", id, watch });
  }

  sampled(ours: number, report: Report): void {
    const id = this.#ids.entries().find(([, each]) => each === ours)?.[0];
    if (id === undefined) return;
    const isLate = report.isLate === true;
    this.#tell({ kind: "check-sample", id, report: printReport(report), isLate });
  }

  /** Monitors outlive a move of the connection, so only this daemon knows them all. */
  tellMonitors(): void {
    if (this.#ids.size === 0) return;
    const monitors = this.#executor.recurring().filter(restartsOnFailure);
    const resources = monitors.map(({ resource }) => resource);
    if (resources.join() === this.#toldMonitors) return;
    this.#toldMonitors = resources.join();
    this.#tell({ kind: "check-monitors", resources });
  }

  /** The next host orders its own checks, if it knows of them. */
  end(): void {
    for (const id of this.#ids.values()) this.#emit({ type: "health-watch", id, watch: null });
    this.#ids.clear();
    this.#toldMonitors = "";
  }
}
