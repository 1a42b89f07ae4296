/** A made-up machine with its database, on which the real agent runs. A subclass gives it a clock, a network and a cluster. */

import { Ocf } from "../../../../../internal/foundations/base/mod.ts";
import {
  type Cluster,
  Failure,
  type Instance,
  Notes,
  perform,
  type Told,
  WORKER_ACTION,
} from "../../../../../internal/resource-agents/postgresql/mod.ts";
import { Disk, OWNER_UID } from "./disk.ts";
import { portsOf } from "./ports.ts";
import { DATA, type Data, NOTES, type Postgres } from "./postgres.ts";
import type { Servers } from "./servers.ts";
import { Killed, Process, type Time } from "./time.ts";

const PROGRAMS =
  "postgres pg_ctl pg_controldata psql pg_isready pg_waldump pg_rewind pg_basebackup initdb";

export abstract class Host {
  abstract readonly world: Servers;
  abstract readonly time: Pick<Time, "nowMs" | "sleep">;
  readonly name: string;
  readonly disk = new Disk();
  /** The administrator's. */
  readonly settings: Record<string, string> = { max_connections: "100", hba_file: "/etc/hba" };
  server: Postgres | null = null;
  refusesToStart = false;
  /** How long a checkpoint in the background keeps its server's checkpointer busy. */
  checkpointMs = 0;
  processes: Process[] = [];
  starts = 0;
  rewinds = 0;
  copies = 0;
  /** Called before each step of the agent that changes something. */
  onStep: ((what: string, process: Process) => void) | null = null;

  constructor(name: string) {
    this.name = name;
    for (const path of [
      ...PROGRAMS.split(" ").map((each) => `/bin/${each}`),
      "/etc/hba",
      "/db/readme",
      "/run/readme",
    ])
      this.disk.put(path, "");
  }

  /** The server of that node, if it is a primary that this node can connect to. */
  abstract reach(name: string): Postgres | null;
  abstract clusterPort(): Cluster;
  /** Whether the client's commits arrive at its server. */
  abstract get hasClients(): boolean;

  /** Nothing on it runs for now. */
  get standsStill(): boolean {
    return false;
  }

  get data(): Data | null {
    return this.disk.data<Data>(`${DATA}/global/pg_control`);
  }

  get limit(): number {
    return Number(this.settings["max_connections"]);
  }

  powerOff(): void {
    for (const process of this.processes) process.kill();
    this.server = null;
    this.disk.remove(NOTES);
  }

  /** An action that is killed has failed. */
  run(action: string, told: Told): { process: Process; code: Promise<number> } {
    const process = new Process();
    this.processes = [...this.processes.filter(({ isAlive }) => isAlive), process];
    const done = perform(this.#instance(process, told), action).catch((error: unknown) => {
      if (error instanceof TypeError) this.world.violate(error.stack!);
      if (!(error instanceof Killed)) this.world.note(`${action} on ${this.name}: ${error}`);
      return error instanceof Failure ? error.code : Ocf.error;
    });
    const code = Promise.race([done, process.ended.then(() => Ocf.error)]);
    return { process, code: code.finally(() => process.kill()) };
  }

  #instance(process: Process, told: Told): Instance {
    const ports = portsOf(this, process, () => this.run(WORKER_ACTION, told).process);
    return {
      ...ports,
      ...told,
      notes: new Notes(ports.files, NOTES),
      node: this.name,
      run: NOTES,
      port: "5432",
      socketFolder: "/tmp",
      bindir: "/bin",
      pgdata: "/etc",
      datadir: DATA,
      aside: `${DATA}.muster`,
      isFolderNamed: false,
      owner: { name: "postgres", uid: OWNER_UID, gid: OWNER_UID, home: "/db" },
      beganMs: this.time.nowMs,
    };
  }
}
