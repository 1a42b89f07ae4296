import {
  type Colocation,
  type LocationConstraint,
  type Resource,
  Role,
  roleName,
} from "../../../internal/engine/scheduler/mod.ts";
import { ExitCode, formatScore, printable } from "../../../internal/foundations/base/mod.ts";
import { Element } from "../../../internal/foundations/xml/mod.ts";
import { isForced, type ResourceCall, requireResource } from "./context.ts";

/** `--constraints` and `--stack`: what places a resource, and what is placed with it. */
export function constraints(call: ResourceCall, recursive: boolean): number {
  const named = requireResource(call);
  const resource = isForced(call.tool) ? named : named.top();
  const writer = new Writer(call, recursive);
  writer.locations(resource, "");
  writer.colocated(resource, true);
  writer.colocated(resource, false);
  call.tool.output.add(writer.xml);
  return ExitCode.OK;
}

/** The colocations of one resource, of which `next` is the first that has not been shown. */
interface Level {
  rows: Colocation[];
  next: number;
  indent: string;
}

class Writer {
  readonly xml = new Element("constraints");
  readonly #call: ResourceCall;
  readonly #recursive: boolean;
  readonly #locations: Map<Resource, LocationConstraint[]>;

  constructor(call: ResourceCall, recursive: boolean) {
    this.#call = call;
    this.#recursive = recursive;
    this.#locations = Map.groupBy(call.working.locations, ({ resource }) => resource);
  }

  locations(resource: Resource, indent: string): void {
    const seen = new Map<string, number>();
    const rows = (this.#locations.get(resource) ?? []).map(({ id, nodes }) => {
      const nth = seen.get(id) ?? 0;
      seen.set(id, nth + 1);
      return { id: this.#ruleId(id, nth), nodes };
    });
    if (rows.some(({ nodes }) => nodes.length > 0)) this.#title(indent, "Locations");
    // The latest stands first.
    for (const { id, nodes } of rows.toReversed()) {
      for (const { node, score } of nodes.toReversed()) {
        const weight = formatScore(score);
        this.#item(indent, `Node ${node.name} (score=${weight}, id=${id}, rsc=${resource.id})`);
        const facts = { node: node.name, rsc: resource.id, id, score: weight };
        this.xml.append(new Element("rsc_location", facts));
      }
    }
  }

  /** What a location constraint is called here: its rule, where it has one. */
  #ruleId(constraint: string, nth: number): string {
    const xml = this.#call.working.cib.byId(constraint, "rsc_location");
    return xml?.elements("rule")[nth]?.id ?? constraint;
  }

  /**
   * Those placed with the resource (`dependents`), or those it is placed with. A chain of
   * colocations can be longer than the call stack is deep, so this does not call itself.
   */
  colocated(resource: Resource, dependents: boolean): void {
    // Whoever was shown once is not shown again, wherever in the tree.
    const seen = new Set([resource]);
    const levels = [this.#beginLevel(resource, dependents, "")];
    for (let level = levels.at(-1); level !== undefined; level = levels.at(-1)) {
      const row = level.rows[level.next++];
      if (row === undefined) {
        levels.pop();
        continue;
      }
      const other = dependents ? row.dependent : row.primary;
      if (seen.has(other)) {
        this.#item(level.indent, `${other.id} (id=${row.id} - loop)`);
        continue;
      }
      this.xml.append(colocationXml(row));
      this.#item(level.indent, header(row, other, dependents));
      const deeper = `${level.indent}    `;
      this.locations(other, deeper);
      if (!this.#recursive) continue;
      seen.add(other);
      levels.push(this.#beginLevel(other, dependents, deeper));
    }
  }

  #beginLevel(resource: Resource, dependents: boolean, indent: string): Level {
    // In the order in which the scheduler regards them.
    const rows = (dependents ? resource.withThis : resource.thisWith).filter((row) => row.explicit);
    const title = dependents
      ? `Resources colocated with ${resource.id}`
      : `Resources ${resource.id} is colocated with`;
    if (rows.length > 0) this.#title(indent, title);
    return { rows, next: 0, indent };
  }

  #title(indent: string, text: string): void {
    this.#call.tool.output.write(`${indent}${indent === "" ? "" : "* "}${printable(text)}:\n`);
  }

  #item(indent: string, text: string): void {
    this.#call.tool.output.write(`${indent}  * ${printable(text)}\n`);
  }
}

function header(row: Colocation, other: Resource, dependents: boolean): string {
  const role =
    row.primaryRole > Role.started
      ? `${dependents ? "needs" : "with"} role=${roleName(row.primaryRole)}, `
      : "";
  return `${other.id} (score=${formatScore(row.score)}, ${role}id=${row.id})`;
}

function colocationXml(row: Colocation): Element {
  const element = new Element("rsc_colocation", {
    id: row.id,
    rsc: row.dependent.id,
    "with-rsc": row.primary.id,
    score: formatScore(row.score),
  });
  element.set("node-attribute", row.nodeAttribute);
  if (row.dependentRole !== Role.unknown) element.set("rsc-role", roleName(row.dependentRole));
  if (row.primaryRole !== Role.unknown) element.set("with-rsc-role", roleName(row.primaryRole));
  return element;
}
