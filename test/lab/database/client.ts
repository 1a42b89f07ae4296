/** A client that writes numbered rows, and what it sees of a database's switches and crashes. */
import { install, must, on, until } from "../machines.ts";

export const CLIENT = "node7";

const psqlTo = (hosts: string): string =>
  `/usr/lib/postgresql/17/bin/psql -qAt "host=${hosts} user=replicator password=SECRET dbname=postgres ` +
  'connect_timeout=2 target_session_attrs=read-write" -c';

/** Each write has its own connection, so that one that hangs does not hold up the next. */
const writerTo = (addresses: string[]): string => `#!/bin/bash
while sleep 0.2; do
  for address in ${addresses.join(" ")}; do
    ((++n))
    timeout 3 ${psqlTo("$address")} "insert into t values ($n)" 2>/dev/null && echo $n $EPOCHREALTIME >>/tmp/written &
  done
done`;

export interface Outcome {
  /** The longest time between two acknowledged writes. */
  outageS: number;
  /** Of all writes so far. */
  lost: number;
  acknowledged: number;
}

export class Client {
  readonly #addresses: string[];

  /** It tries each write at all addresses at once, and only a primary takes it. */
  constructor(addresses: string[]) {
    this.#addresses = addresses;
  }

  /** The primary's answer, or an error. */
  query(sql: string): string {
    return on(CLIENT, `${psqlTo(this.#addresses.join())} "${sql}"`).out.trim();
  }

  streams(standbys: number): boolean {
    return (
      this.query("select count(*) from pg_stat_replication where state = 'streaming'") ===
      `${standbys}`
    );
  }

  async start(): Promise<void> {
    install([CLIENT], "/usr/local/bin/writer", writerTo(this.#addresses));
    this.query("create table t (n int)");
    must(CLIENT, ": >/tmp/written; systemd-run --collect --unit writer writer");
    await this.#writes();
  }

  stop(): void {
    must(CLIENT, "systemctl stop writer");
  }

  /** `event` resolves when the database has recovered. */
  async measure(event: () => Promise<unknown>): Promise<Outcome> {
    const from = this.#written().length - 1;
    await event();
    await this.#writes();
    const rows = this.#written();
    const gaps = rows.slice(from + 1).map(({ atS }, at) => atS - rows[from + at]!.atS);
    const stored = new Set(this.query("select * from t").split("\n"));
    const lost = rows.filter(({ number }) => !stored.has(number)).length;
    return { outageS: Math.max(...gaps), lost, acknowledged: rows.length };
  }

  #writes(): Promise<number> {
    const before = this.#written().length;
    return until("the client writes", () => this.#written().length >= before + 5, 60, 1000);
  }

  #written(): { number: string; atS: number }[] {
    const lines = must(CLIENT, "cat /tmp/written").matchAll(/^(\d+) (\S+)\n/gm);
    return [...lines].map(([, number, seconds]) => ({ number: number!, atS: Number(seconds) }));
  }
}

/** PostgreSQL on three nodes, of which the first begins as the primary. */
export interface Database {
  name: string;
  nodes: string[];
  client: Client;
  setUp(): Promise<void>;
  switchTo(node: string): void;
  /** So many standbys stream, and their manager has seen that. */
  replicates(standbys: number): boolean;
}
