/** Lays out the picture of what depends on what: a resource stands to the right of what it needs. */
import type { Configuration, ConfiguredResource } from "../../reports/status/mod.ts";

export type LinkKind = "order" | "together" | "apart";

export interface Link {
  from: string;
  to: string;
  kind: LinkKind;
}

export interface Box {
  id: string;
  /** The primitives inside, in their order. */
  members: string[];
  x: number;
  y: number;
  height: number;
}

export interface Picture {
  boxes: Box[];
  links: Link[];
  width: number;
  height: number;
  /** How many connected resources have no room in it. */
  leftOut: number;
}

export const BOX = { width: 176, line: 20, padding: 8, gapX: 64, gapY: 14, members: 6 } as const;
const MOST_BOXES = 30;

/** The outermost resources, and the constraints between them. */
export class Dependencies {
  readonly #byId: Map<string, ConfiguredResource>;
  readonly #links = new Map<string, Link[]>();

  constructor({ resources, constraints }: Configuration) {
    this.#byId = new Map(resources.map((each) => [each.id, each]));
    for (const { kind, isNegative, links } of constraints) {
      const sort = kind === "order" ? "order" : isNegative ? "apart" : "together";
      for (const [from, to] of links)
        this.#add({ from: this.top(from), to: this.top(to), kind: sort });
    }
  }

  #add(link: Link): void {
    if (link.from === link.to) return;
    for (const id of [link.from, link.to]) {
      const links = this.#links.get(id) ?? [];
      const isKnown = links.some(
        ({ from, to, kind }) => from === link.from && to === link.to && kind === link.kind,
      );
      if (!isKnown) this.#links.set(id, [...links, link]);
    }
  }

  top(id: string): string {
    const parent = this.#byId.get(id)?.parent ?? null;
    return parent === null ? id : this.top(parent);
  }

  /** All that is connected with a resource, the nearest first. */
  connected(id: string): string[] {
    const found = new Set([this.top(id)]);
    for (const each of found)
      for (const { from, to } of this.#links.get(each) ?? []) found.add(from).add(to);
    return [...found];
  }

  /** Every set of resources that constraints connect, the largest first. */
  clusters(): string[][] {
    const seen = new Set<string>();
    const all: string[][] = [];
    for (const id of this.#links.keys()) {
      if (seen.has(id)) continue;
      const ids = this.connected(id);
      for (const each of ids) seen.add(each);
      all.push(ids);
    }
    return all.sort((a, b) => b.length - a.length);
  }

  #primitives(id: string): string[] {
    return (this.#byId.get(id)?.members ?? []).flatMap((member) =>
      this.#byId.get(member)?.kind === "primitive" ? member : this.#primitives(member),
    );
  }

  picture(connected: string[]): Picture {
    const ids = connected.slice(0, MOST_BOXES);
    const links = ids.flatMap((id) =>
      (this.#links.get(id) ?? []).filter(({ from, to }) => from === id && ids.includes(to)),
    );
    const columns = columnsOf(ids, links);
    const bottoms = new Map<number, number>();
    const boxes: Box[] = [];
    for (const id of ids.toSorted((a, b) => columns.get(a)! - columns.get(b)!)) {
      const column = columns.get(id)!;
      const members = this.#primitives(id);
      const height = 2 * BOX.padding + BOX.line * (1 + Math.min(members.length, BOX.members));
      const y = bottoms.get(column) ?? BOX.gapY;
      bottoms.set(column, y + height + BOX.gapY);
      boxes.push({ id, members, x: 1 + column * (BOX.width + BOX.gapX), y, height });
    }
    return {
      boxes,
      links,
      width: Math.max(...boxes.map(({ x }) => x)) + BOX.width + 1,
      height: Math.max(...bottoms.values()),
      leftOut: connected.length - ids.length,
    };
  }
}

/** The length of the longest chain that leads to each resource. Orders count first; a link that closes a loop does not. */
function columnsOf(ids: string[], links: Link[]): Map<string, number> {
  const needs = new Map(ids.map((id) => [id, new Set<string>()]));
  const reaches = (id: string, target: string): boolean => {
    const found = new Set([id]);
    for (const each of found) for (const next of needs.get(each)!) found.add(next);
    return found.has(target);
  };
  for (const { from, to } of links.toSorted(
    (a, b) => Number(b.kind === "order") - Number(a.kind === "order"),
  ))
    if (!reaches(from, to)) needs.get(to)!.add(from);
  const columns = new Map<string, number>();
  const columnOf = (id: string): number => {
    if (!columns.has(id)) columns.set(id, Math.max(-1, ...[...needs.get(id)!].map(columnOf)) + 1);
    return columns.get(id)!;
  };
  for (const id of ids) columnOf(id);
  return columns;
}
