import type { Miss } from "../../../../internal/foundations/events/mod.ts";
import type { Deed, World } from "../world.ts";

export const GATEWAY = "gateway";

/** What the services answer, and who is on the clients' network. The ring has a network of its own. */
export class ClientView {
  /** Nodes whose service hangs until it is restarted. */
  readonly hung = new Set<string>();
  /** Nodes whose service answers with an error, also after a restart. */
  readonly broken = new Set<string>();
  /** Nodes whose service works, but needs this long for each answer. */
  readonly busyMs = new Map<string, number>();
  /** The clients fill the queue of whichever service has the address. */
  isOverloaded = false;
  /** The cluster does not manage the service, which runs on all nodes. */
  isUnmanaged = false;
  /** The nodes, or the gateway, that are off the network: with a carrier, and without one. */
  readonly cut = new Set<string>();
  readonly unplugged = new Set<string>();
  /** Nodes whose firewall, or a wrong route, keeps everybody from a floating address there. */
  readonly shutOut = new Set<string>();
  /** Nodes that no floating address admits, although they are on the network. */
  readonly barred = new Set<string>();
  hasGateway = true;
  /** A router answers for every address. */
  hasProxyArp = false;
  /** Told when a node announces an address that it has. */
  readonly onAnnounced: ((node: string) => void)[] = [];
  /** A service answers with an error for this long after its start. */
  warmUpMs = 0;
  /** A broken service answers well for this long after its start. */
  optimismMs = 0;
  readonly #world: World;
  readonly #startedMs = new Map<string, number>();

  constructor(world: World) {
    this.#world = world;
    world.listeners.push((deed) => this.noteDeed(deed));
  }

  noteDeed({ node, resource, action, rc, atMs }: Deed): void {
    if (action !== "start" || rc !== 0) return;
    this.#startedMs.set(`${node}/${resource}`, atMs);
    if (resource === "web") this.hung.delete(node);
  }

  /** Undefined for a good answer. A service has only the path `/`. */
  answer(node: string, resource: string, nowMs: number, path = "/"): Miss | undefined {
    if (!this.isUnmanaged && !this.#world.where(resource).includes(node))
      return { code: "refused", detail: "80" };
    const isFull = this.isOverloaded && this.#world.where("address").includes(node);
    if (this.hung.has(node) || isFull) return { code: "silent", detail: "" };
    if (path !== "/") return { code: "status", detail: "404" };
    const ageMs = nowMs - (this.isUnmanaged ? 0 : this.#startedMs.get(`${node}/${resource}`)!);
    return ageMs >= this.warmUpMs && (!this.broken.has(node) || ageMs < this.optimismMs)
      ? undefined
      : { code: "status", detail: "503" };
  }

  isConnected(machine: string): boolean {
    return !this.cut.has(machine) && !this.unplugged.has(machine);
  }

  /** Whether a client behind the gateway gets a good answer from `web` at `address`. */
  isServed(nowMs: number): boolean {
    const [node] = this.#world.where("address");
    if (node === undefined || !this.isConnected(node) || !this.isConnected(GATEWAY)) return false;
    return !this.shutOut.has(node) && this.answer(node, "web", nowMs) === undefined;
  }

  repair(): void {
    for (const faults of [this.hung, this.broken, this.cut, this.unplugged, this.busyMs])
      faults.clear();
    this.isOverloaded = false;
  }
}
