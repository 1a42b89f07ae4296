import { connectionMovedBy, type Graph, type GraphAction, isOfConnection } from "./graph.ts";

/** The actions of a transition that must not begin: a migration may have gone further than it knows. */
export class SuppressedActions {
  readonly #actions: Graph["actions"];
  /** These resources are left alone; the end of their migration brings the next transition. */
  readonly #migrating: ReadonlySet<string>;
  /** These connections do not move; the end of what keeps their node busy brings the next transition. */
  readonly #busy: ReadonlySet<string>;
  /** These are not started before the next transition has probed. */
  readonly #unstarted = new Set<string>();

  constructor({ actions }: Graph, migrating: ReadonlySet<string>, busy: ReadonlySet<string>) {
    this.#actions = actions;
    this.#migrating = migrating;
    // One that is stopped instead must get its start, which comes after its machine's migration.
    const moves = actions
      .values()
      .filter((each) => each.operation === "migrate_to" && isOfConnection(each));
    this.#busy = new Set(moves.map(({ resource }) => resource!.id)).intersection(busy);
  }

  has(action: GraphAction): boolean {
    const { resource, operation } = action;
    const id = resource?.id ?? "";
    // Not its migrate_from: a driver that has let go may never tell the result.
    if (operation === "migrate_to" && this.#busy.has(connectionMovedBy(action) ?? "")) return true;
    return this.#migrating.has(id) || (operation === "start" && this.#unstarted.has(id));
  }

  /** `sought` may have left the fenced node. A stop at the other end has waited for this, and serves as well. */
  afterFencing(source: string, sought: string[]): void {
    const stops = [...this.#actions.values()].filter(
      ({ operation, node }) => operation === "stop" && node !== source,
    );
    for (const id of sought)
      if (!stops.some(({ resource }) => resource?.id === id)) this.#unstarted.add(id);
  }

  /**
   * Until now the guest could hand a service over, whatever was stopped on the target. Its machine
   * starts with the next transition too, which would else wait for its boot.
   */
  afterGuestFencing(guest: string, sought: string[]): void {
    const machines = [...this.#actions.values()]
      .filter(({ resource }) => resource?.id === guest)
      .flatMap(({ parameters }) => parameters["CRM_meta_container"] ?? []);
    for (const id of [...sought, ...machines]) this.#unstarted.add(id);
  }
}
