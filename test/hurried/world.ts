/** What really runs, by the agents' notes, and a client that writes numbered records to each service. */
import {
  appendFileSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { join } from "node:path";

export const NODES = ["node1", "node2", "node3"];

/** One service of each kind, a guest that migrates live, and one that is always the newest. */
export const SERVICES: Record<string, string[]> = {
  web: ["web", "web-address"],
  db: ["db", "db-address"],
  shop: ["shop-data", "shop", "shop-address"],
  vm: ["vm"],
  news: ["news"],
};

const monitor = "operations: [{name: monitor, interval: 5s}]";
const plain = (type: string) => `{agent: "ocf:hurried:${type}", ${monitor}}`;
export const settingsOf = (service: string): string => `/etc/hurried/${service}`;
const program = (name: string, meta = "") =>
  `{agent: "ocf:hurried:program", meta: {settings-files: ${settingsOf(name)}${meta}}, ${monitor}}`;

export const AGENT_TYPES = ["program", "mysql", "IPaddr2", "Filesystem"];

/** Laid out as `muster example` does it. */
export const CONFIGURATION = `operation-defaults: {timeout: 120s}
resources:
  web-clone: {meta: {interleave: true}, clone: {web: ${program("web")}}}
  web-address: ${plain("IPaddr2")}
  db-clone:
    meta: {promotable: true, notify: true}
    clone:
      db:
        agent: ocf:hurried:mysql
        meta: {settings-files: ${settingsOf("db")}}
        operations: [{name: monitor, interval: 4s, role: Promoted}, {name: monitor, interval: 3s, role: Unpromoted}]
  db-address: ${plain("IPaddr2")}
  shop-group: {group: {shop-data: ${plain("Filesystem")}, shop: ${program("shop")}, shop-address: ${plain("IPaddr2")}}}
  vm: ${program("vm", ", allow-migrate: true")}
constraints:
  colocation:
    - {resource: web-address, with: web-clone}
    - {resource: db-address, with: db-clone, with-role: Promoted}
  order:
    - {first: web-address, first-action: stop, then: web-clone, then-action: stop, kind: Optional, symmetrical: false}
    - {first: db-clone, first-action: promote, then: db-address, then-action: start}
`;

export interface Happening {
  what: string;
  resource: string;
  node: string;
}

export class World implements Disposable {
  /** All that has happened, in order. `gap` means that no copy of web was left. */
  readonly happenings: Happening[] = [];
  /** Lost records and second copies. */
  readonly harm: string[] = [];
  acknowledged = 0;
  readonly #folder: string;
  readonly #running = new Map(
    Object.values(SERVICES).flatMap((ids) => ids.map((id) => [id, new Set<string>()])),
  );
  readonly #client = setInterval(() => this.#write(), 50);
  #primary: string | null = null;
  /** The number of the last record that the database has confirmed, and the last that each node has. */
  #last = 0;
  readonly #stored = new Map<string, number>();
  readonly #following = new Set<string>();
  #read = 0;

  constructor(folder: string) {
    this.#folder = folder;
    mkdirSync(folder, { recursive: true });
    writeFileSync(join(folder, "events"), "");
    for (const node of NODES) this.set(`current.${node}`, true);
  }

  set(name: string, isOn: boolean): void {
    if (isOn) writeFileSync(join(this.#folder, name), "");
    else rmSync(join(this.#folder, name), { force: true });
  }

  /** The replica stops at an error. */
  breakReplica(node: string): void {
    this.set(`broken.${node}`, true);
    for (const name of [`current.${node}`, `${node}.db.follows`]) this.set(name, false);
    appendFileSync(join(this.#folder, "events"), `broken db ${node}\n`);
  }

  /** The node's resources end before `cut` is called, because on a busy machine the others take over before it returns. */
  powerOff(node: string, cut: () => void): void {
    this.catchUp();
    if (this.#primary === node) this.set("primary", false);
    this.set(`current.${node}`, false);
    for (const [id, nodes] of this.#running)
      if (nodes.has(node)) appendFileSync(join(this.#folder, "events"), `stopped ${id} ${node}\n`);
    cut();
    for (const name of readdirSync(this.#folder))
      if (name.startsWith(`${node}.`)) this.set(name, false);
  }

  /** Whether the node has the database's newest data. */
  isCurrent(node: string): boolean {
    return existsSync(join(this.#folder, `current.${node}`));
  }

  nodesOf(resource: string): string[] {
    this.catchUp();
    return [...this.#running.get(resource)!].sort();
  }

  /** The node on which a client reaches the service; null if it does not. */
  server(service: string): string | null {
    const parts = SERVICES[service]!;
    const [node = null] = this.nodesOf(parts.at(-1)!);
    const isWhole = parts.every((id) => this.#running.get(id)!.has(node!));
    return isWhole && (service !== "db" || this.#primary === node) ? node : null;
  }

  #write(): void {
    this.acknowledged += Object.keys(SERVICES).filter((each) => this.server(each) !== null).length;
    if (this.server("db") === null) return;
    this.#last += 1;
    for (const node of [this.#primary!, ...this.#following]) this.#stored.set(node, this.#last);
  }

  catchUp(): void {
    const text = readFileSync(join(this.#folder, "events"), "latin1");
    const end = text.lastIndexOf("\n") + 1;
    const lines = text.slice(this.#read, end).split("\n").slice(0, -1);
    this.#read = end;
    for (const [what, resource, node] of lines.map((line) => line.split(" ")))
      this.#apply({ what: what!, resource: resource!, node: node! });
  }

  #apply(happening: Happening): void {
    const { what, resource, node } = happening;
    const nodes = this.#running.get(resource)!;
    this.happenings.push(happening);
    if (what === "migrated") nodes.clear();
    if (what === "started" || what === "migrated") nodes.add(node);
    if (what === "stopped") nodes.delete(node);
    if (nodes.size > 1 && what === "started" && resource !== "web" && resource !== "db")
      this.harm.push(`${resource} runs twice, on ${[...nodes].join(" and ")}`);
    if (resource === "web" && what === "stopped" && nodes.size === 0)
      this.happenings.push({ ...happening, what: "gap" });
    if (resource !== "db") return;
    if (what === "synced") this.#stored.set(node, this.#last);
    if (what === "synced") this.#following.add(node);
    if (what === "stopped" || what === "broken") this.#following.delete(node);
    if (this.#primary === node && (what === "demoted" || what === "stopped")) this.#primary = null;
    // A demoted primary follows its successor at once.
    if (what === "demoted" && nodes.has(node)) this.#following.add(node);
    if (what !== "promoted") return;
    const lost = this.#last - (this.#stored.get(node) ?? 0);
    if (lost > 0) this.harm.push(`the new primary ${node} lacks ${lost} acknowledged records`);
    if (this.#primary !== null && this.#primary !== node) this.harm.push("db has two primaries");
    this.#primary = node;
  }

  [Symbol.dispose](): void {
    clearInterval(this.#client);
  }
}
