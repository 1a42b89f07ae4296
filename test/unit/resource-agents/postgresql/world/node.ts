/** A made-up machine, on which the real agent runs. */

import { Ocf } from "../../../../../internal/foundations/base/mod.ts";
import {
  Failure,
  type Instance,
  Notes,
  type Parameters,
  perform,
  WORKER_ACTION,
} from "../../../../../internal/resource-agents/postgresql/mod.ts";
import { Disk, OWNER_UID } from "./disk.ts";
import { portsOf } from "./ports.ts";
import { DATA, type Data, NOTES, type Postgres } from "./postgres.ts";
import { Killed, Process } from "./time.ts";
import type { World } from "./world.ts";

/** As in the example. */
const TIMEOUTS_MS: Record<string, number> = {
  monitor: 30_000,
  promote: 600_000,
  demote: 120_000,
  stop: 120_000,
};

export type Call = Partial<Pick<Parameters, "notification" | "notified">>;

export class Node {
  readonly world: World;
  readonly name: string;
  readonly disk = new Disk();
  /** The administrator's. */
  readonly settings: Record<string, string> = { max_connections: "100", hba_file: "/etc/hba" };
  server: Postgres | null = null;
  refusesToStart = false;
  /** How long a checkpoint in the background keeps its server's checkpointer busy. */
  checkpointMs = 0;
  processes: Process[] = [];
  attributes = new Map<string, string>();
  /** What it has written under the names of nodes that it did not hear, by name and node. The cluster keeps that too. */
  readonly ofAbsent = new Map<string, Map<string, string>>();
  /** Its copy of the cluster's configuration. */
  configuration = { version: 0, values: new Map<string, string>() };
  isOn = true;
  isCutOff = false;
  isFenced = false;
  /** Its server's port is out of reach. */
  isBlocked = false;
  /** Of its instance, as the cluster knows it. */
  role: "stopped" | "unpromoted" | "promoted" = "stopped";
  starts = 0;
  rewinds = 0;
  copies = 0;
  /** Called before each step of the agent that changes something. */
  onStep: ((what: string, process: Process) => void) | null = null;

  constructor(world: World, name: string) {
    this.world = world;
    this.name = name;
    for (const path of ["/bin/pg_ctl", "/etc/hba", "/db/readme", "/run/readme"])
      this.disk.put(path, "");
  }

  get data(): Data | null {
    return this.disk.data<Data>(`${DATA}/global/pg_control`);
  }

  get limit(): number {
    return Number(this.settings["max_connections"]);
  }

  /** The nodes that it hears, and itself. */
  get side(): Node[] {
    return this.isCutOff ? [this] : this.world.members;
  }

  /** The server of that node, if it is a primary that this node can connect to. */
  reach(name: string): Postgres | null {
    const other = this.side.find((each) => each.name === name);
    return other?.server?.isPrimary && !other.isBlocked && !this.isBlocked ? other.server : null;
  }

  configure(name: string, value: string): void {
    const { values, version } = this.configuration;
    if ((values.get(name) ?? "") === value) return;
    this.world.note(`${this.name} sets ${name} to '${value}'`);
    const next = { version: version + 1, values: new Map(values).set(name, value) };
    for (const each of this.side) each.configuration = next;
  }

  powerOff(): void {
    this.world.note(`${this.name} loses power`);
    for (const process of this.processes) process.kill();
    Object.assign(this, { isOn: false, isCutOff: false, server: null, role: "stopped" });
    this.attributes.clear();
    this.ofAbsent.clear();
    this.disk.remove(NOTES);
  }

  /** An action that is killed, or that takes too long, has failed. */
  spawn(action: string, call: Call = {}): { process: Process; code: Promise<number> } {
    const process = new Process();
    this.processes = [...this.processes.filter(({ isAlive }) => isAlive), process];
    const db = this.#instance(process, TIMEOUTS_MS[action] ?? 60_000, call);
    if (action !== WORKER_ACTION)
      void this.world.time.sleep(db.timeoutMs).then(() => process.kill());
    const done = perform(db, action).catch((error: unknown) => {
      if (error instanceof TypeError) this.world.violate(error.stack!);
      if (!(error instanceof Killed)) this.world.note(`${action} on ${this.name}: ${error}`);
      return error instanceof Failure ? error.code : Ocf.error;
    });
    const code = Promise.race([done, process.ended.then(() => Ocf.error)]);
    return { process, code: code.finally(() => process.kill()) };
  }

  #instance(process: Process, timeoutMs: number, call: Call): Instance {
    const ports = portsOf(this, process);
    return {
      ...ports,
      notes: new Notes(ports.files, NOTES),
      id: "db",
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
      synchronous: this.world.synchronous,
      instances: this.world.nodes.length,
      beganMs: this.world.time.nowMs,
      timeoutMs,
      notifies: true,
      notification: "",
      notified: { start: [], stop: [], promote: [], demote: [], active: [] },
      ...call,
    };
  }
}
