/** The made-up servers of one database, their replication, and a client that writes. */
import type { Host } from "./host.ts";
import { DATA, type Data, type Postgres, TABLESPACE, writeData } from "./postgres.ts";

/** The client writes, and the standbys receive, this often. */
export const TICK_MS = 250;

/** It always checks that one server at most is a primary, and that this one has every commit that the client was told of. */
export abstract class Servers<H extends Host = Host> {
  abstract readonly nodes: H[];
  abstract readonly hasTablespace: boolean;
  readonly acknowledged: number[] = [];
  /** The client writes nothing. */
  isIdle = false;
  #checked: Postgres | null = null;

  abstract note(line: string): void;
  abstract violate(what: string): void;

  node(name: string): H {
    return this.nodes.find((node) => node.name === name)!;
  }

  get primary(): H | undefined {
    return this.nodes.find(({ server }) => server?.isPrimary);
  }

  standbysOf(primary: Postgres): Postgres[] {
    return this.nodes.flatMap(({ server }) => (server?.source === primary ? server : []));
  }

  shutDown(server: Postgres): void {
    server.data.state = server.isPrimary ? "shut down" : "shut down in recovery";
    if (server.isPrimary) server.append();
    for (const standby of this.standbysOf(server)) if (!standby.isDeaf) standby.receive(server);
  }

  /** Gives that node a database that was in use before there was a cluster. */
  protected createOn({ disk }: Host): void {
    const data: Data = {
      id: "first",
      system: "7",
      state: "shut down",
      isDamaged: false,
      slots: new Map(),
      log: [0],
      replayed: 1,
      oldest: 0,
      leastEnd: 0,
      limits: { max_connections: 100 },
      timelines: [{ id: 1, begin: 0 }],
      checkpointTimeline: 1,
    };
    writeData(disk, DATA, data, this.hasTablespace ? TABLESPACE : null);
  }

  /** Returns whether a commit was acknowledged. */
  protected tick(): boolean {
    const running = this.nodes.filter(({ server, standsStill }) => server !== null && !standsStill);
    const [host, second] = running.filter(({ server }) => server!.isPrimary);
    const primary = host?.server ?? null;
    if (second !== undefined) this.violate("two servers are primaries");
    if (primary !== null && primary !== this.#checked) this.#check(primary);
    if (primary?.health === "well" && host!.hasClients && !this.isIdle)
      primary.waiting.push(primary.append());
    for (const node of running)
      if (!node.server!.isPrimary) node.server!.recover(node.reach(node.server!.upstream), primary);
    const told = primary?.acknowledge(this.standbysOf(primary)) ?? [];
    this.acknowledged.push(...told);
    return told.length > 0;
  }

  #check(primary: Postgres): void {
    this.#checked = primary;
    const log = new Set(primary.data.log);
    if (!this.acknowledged.every((id) => log.has(id))) this.violate("a commit is lost");
  }
}
