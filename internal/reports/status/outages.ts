import { metric, type Sample } from "./metric-text.ts";
import type { Overview, ResourceState } from "./model.ts";
import { serves } from "./resources.ts";

interface Tally {
  /** Where it served last. */
  nodes: string[];
  /** When it was last seen out of service, if it still is. */
  awayAtMs: number | null;
  failovers: number;
  outages: number;
  outageMs: number;
}

/** Counts failovers and outages from one overview to the next. Times are on a clock that never steps. */
export class Outages {
  #tallies = new Map<string, Tally>();

  see({ engine, resources }: Overview, nowMs: number): void {
    if (engine === "running") {
      this.#tallies = new Map(
        resources.map((each) => [each.id, counted(this.#tallies.get(each.id), each, nowMs)]),
      );
      return;
    }
    // What happens while this node is out is not known here.
    for (const tally of this.#tallies.values()) Object.assign(tally, { nodes: [], awayAtMs: null });
  }

  metrics(): string {
    const counter = (name: string, help: string, value: (tally: Tally) => number): string => {
      const samples = [...this.#tallies].map(
        ([resource, tally]): Sample => [{ resource }, value(tally)],
      );
      return metric(`muster_resource_${name}_total`, help, samples, "counter");
    };
    return (
      counter("failovers", "Times that another node took over", (tally) => tally.failovers) +
      counter("outages", "Times that it was seen out of service", (tally) => tally.outages) +
      counter(
        "outage_seconds",
        "Time that it was seen out of service",
        (tally) => Math.round(tally.outageMs) / 1000,
      )
    );
  }
}

function counted(before: Tally | undefined, resource: ResourceState, nowMs: number): Tally {
  const tally = before ?? { nodes: [], awayAtMs: null, failovers: 0, outages: 0, outageMs: 0 };
  const hasServed = tally.nodes.length > 0;
  const outageMs = tally.outageMs + nowMs - (tally.awayAtMs ?? nowMs);
  if (!resource.serving && !resource.disabled) {
    const outages = tally.outages + Number(tally.awayAtMs === null);
    return hasServed ? { ...tally, awayAtMs: nowMs, outages, outageMs } : tally;
  }
  const nodes = resource.instances.filter(serves).map(({ node }) => node);
  const moved = hasServed && resource.serving && !nodes.some((node) => tally.nodes.includes(node));
  return {
    nodes,
    awayAtMs: null,
    failovers: tally.failovers + Number(moved),
    outages: tally.outages,
    outageMs,
  };
}
