/** A client that writes numbered rows, and what it sees of a database's switches and crashes. */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { LAB, LAB_DIR, must, on, type Ran, until } from "../../harness/machines.ts";

export const LAB_STATE = join(LAB_DIR, "run", process.env["LAB_ID"]!);
const NOTES = join(LAB_STATE, "written");

export const addressOf = (node: string): string => `10.77.0.1${node.slice(4)}`;

const psql = (statement: string): string =>
  `cd /; timeout 60 setpriv --reuid postgres /usr/lib/postgresql/17/bin/psql -XqAtc "${statement}"`;

export function sql(node: string, statement: string): Ran {
  return on(node, psql(statement));
}

export function primaryOf(nodes: readonly string[]): string | undefined {
  return nodes.find((node) => sql(node, "select pg_is_in_recovery()").out === "f\n");
}

/** So many standbys stream from the primary. */
export function streams(nodes: readonly string[], standbys: number): boolean {
  const count =
    "select count(*) from pg_stat_replication where state = 'streaming' and application_name like 'node%'";
  return nodes.some((node) => sql(node, count).out === `${standbys}\n`);
}

interface Write {
  number: string;
  sentS: number;
  atS: number;
  timeline: number;
}

export class Client {
  readonly #writer: Bun.Subprocess<"pipe">;

  /** It writes at all addresses at once. The nodes have to let the user `app` in. */
  static async start(primary: string, addresses: string[]): Promise<Client> {
    must(
      primary,
      psql("create user app; create table written (n int); grant all on written to app"),
    );
    const client = new Client(addresses);
    await client.writes(60);
    return client;
  }

  private constructor(addresses: string[]) {
    writeFileSync(NOTES, "");
    const program = join(import.meta.dir, "writer.py");
    this.#writer = Bun.spawn([LAB, "net", "python3", program, NOTES, ...addresses], {
      env: process.env,
      stdio: ["pipe", "inherit", "inherit"],
    });
    this.#writer.unref();
  }

  stop(): void {
    void this.#writer.stdin.end();
  }

  acknowledged(): Write[] {
    const lines = readFileSync(NOTES, "utf8").matchAll(/^(\d+) (\S+) (\S+) (\d+)\n/gm);
    return [...lines].map(([, number, sent, at, timeline]) => ({
      number: number!,
      sentS: Number(sent),
      atS: Number(at),
      timeline: Number(timeline),
    }));
  }

  /** Waits for a write that is sent from now on. */
  writes(limitS: number): Promise<number> {
    const nowS = Date.now() / 1000;
    const isNew = (): boolean => (this.acknowledged().at(-1)?.sentS ?? 0) > nowS;
    return until("the client writes", isNew, limitS, 300);
  }

  /** The longest time between two acknowledged writes since that moment. */
  outageS(fromS: number): number {
    const times = this.acknowledged().flatMap(({ atS }) => (atS > fromS ? atS : []));
    return times.reduce((most, atS, at) => Math.max(most, atS - (times[at - 1] ?? fromS)), 0);
  }

  /** How many of the writes the node lacks. */
  lacking(node: string, writes: readonly Write[]): number {
    const stored = new Set(must(node, psql("select * from written")).split("\n"));
    return writes.filter(({ number }) => !stored.has(number)).length;
  }

  /** A write that one primary took after a later one had acknowledged another. */
  ofSecondPrimary(): Write | undefined {
    const writes = this.acknowledged();
    const firsts = [...Map.groupBy(writes, ({ timeline }) => timeline).values()].map(
      ([first]) => first!,
    );
    return writes.find(({ timeline, sentS }) =>
      firsts.some((first) => first.timeline > timeline && first.atS < sentS),
    );
  }
}

/** PostgreSQL on two or three nodes. */
export interface Database {
  name: string;
  nodes: string[];
  /** Where its clients write. */
  addresses: string[];
  /** Hands the primary's role to a standby. */
  switchOver(): void;
  /** All standbys stream, and their manager has seen that. */
  isWhole(): boolean;
}
