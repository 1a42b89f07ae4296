/** The agent's ports for one of its processes on a made-up node. */

import { Ocf } from "../../../../../internal/foundations/base/mod.ts";
import {
  Failure,
  type Ports,
  QueryFailure,
} from "../../../../../internal/resource-agents/postgresql/mod.ts";
import { segmentOf } from "../rules.ts";
import type { Host } from "./host.ts";
import {
  controlOf,
  DATA,
  type Data,
  forkBetween,
  historyOf,
  isComplete,
  LOG_FILE,
  NOTES,
  Postgres,
  RECORD,
  SEGMENT,
  TABLESPACE,
  timelineOf,
  writeData,
  writeHistory,
} from "./postgres.ts";
import { killed, never, type Process } from "./time.ts";

const CALL_MS = 10;
const QUERY_MS = 15_000;

/** The calls that change something. Each is a step before which a test can interrupt the agent. */
const CHANGES =
  /^(files\.as|programs\.(copy|rewind|create)|server\.(start|promote|signal|kill)|machine\.(start|kill)Worker|cluster\.(set|save|forget)|local\.(end|create|drop)|remote\.reserve)/;
const AT_ONCE =
  /^(files\.(?!asOwner)|machine\.(?!start|kill|sleep)|server\.(?!start|promote)|cluster\.(key|configuredNodes)|local\.beginCheckpoint)/;

const KINDS = new Map<string, { isChange: boolean; isAtOnce: boolean }>();

export function portsOf(node: Host, process: Process, startWorker: () => Process): Ports {
  const guarded = (name: string, call: (...words: unknown[]) => unknown): unknown => {
    const { isChange, isAtOnce } = KINDS.getOrInsertComputed(name, () => ({
      isChange: CHANGES.test(name),
      isAtOnce: AT_ONCE.test(name),
    }));
    const mayGoOn = ([first = ""]: unknown[]): boolean => {
      const isIdle = name.endsWith(".remove") && !node.disk.has(`${first}`);
      if (isChange && !isIdle && process.isAlive) node.onStep?.(`${name} ${first}`, process);
      return process.isAlive;
    };
    if (isAtOnce) return (...words: unknown[]) => (mayGoOn(words) ? call(...words) : killed());
    return async (...words: unknown[]) => {
      await node.time.sleep(CALL_MS);
      return mayGoOn(words) ? call(...words) : never();
    };
  };
  const guard = (prefix: string, port: Record<string, unknown>): void => {
    for (const key in port) {
      const part = port[key];
      if (key === "log" || key === "nowMs") continue;
      if (typeof part === "function") port[key] = guarded(prefix + key, part as () => unknown);
      else guard(`${prefix}${key}.`, part as Record<string, unknown>);
    }
  };
  const ports: Ports = {
    machine: machineOf(node, process, startWorker),
    files: node.disk.asPort(),
    programs: programsOf(node, process),
    server: serverOf(node),
    local: localOf(node),
    remote: remoteOf(node),
    cluster: node.clusterPort(),
  };
  guard("", ports as never);
  return ports;
}

function machineOf(node: Host, process: Process, startWorker: () => Process): Ports["machine"] {
  const { time } = node;
  const worker = (pid: number): Process | undefined =>
    node.processes.find((one) => one.pid === pid);
  return {
    nowMs: () => time.nowMs,
    wallMs: () => time.nowMs,
    sleep: (ms) => time.sleep(ms).then(() => (process.isAlive ? undefined : never())),
    log: (line) => process.isAlive && node.world.note(`${node.name} logs: ${line}`),
    salt: () => new Uint8Array(16),
    hasProgram: () => true,
    canSyncWholeDisk: () => true,
    pid: () => process.pid,
    startWorker: async () => startWorker().pid,
    isWorker: (pid) => worker(pid)?.isAlive === true,
    async killWorker(pid) {
      worker(pid)?.kill();
      return true;
    },
  };
}

function primaryAt(node: Host, connection: string): Postgres {
  const primary = node.reach(/^host=(\S+)/.exec(connection)![1]!);
  if (primary === null) throw new QueryFailure("connection refused", "refused");
  return primary;
}

function programsOf(node: Host, process: Process): Ports["programs"] {
  const { disk, world } = node;
  const data = (): Data => node.data ?? fail("pg_controldata: no such file");
  /** The work is half done when it can be interrupted. */
  const halfway = async (what: string): Promise<void> => {
    await node.time.sleep(1_000);
    if (process.isAlive) node.onStep?.(`the middle of ${what}`, process);
    if (!process.isAlive) await never();
  };
  const takeFiles = (folder: string, primary: Postgres): void => {
    disk.put(`${folder}/backup_label`, `${node.time.nowMs}`);
    disk.put(`${folder}/muster.origin`, primary.disk.read(`${DATA}/muster.origin`)!);
  };
  return {
    control: async () => controlOf(data()),
    setting: async (name) => node.settings[name] ?? "",
    shutdownRecordBytes: async () => RECORD,
    countCommits: async (_timeline, from, to) => (to - from) / RECORD,
    isInArchive: async () => false,
    createDatabase: async () => fail("no test begins without a database"),
    async copy(connection, folder, tablespaces) {
      const place = world.hasTablespace ? (tablespaces.get(TABLESPACE) ?? TABLESPACE) : null;
      for (const each of [folder, place ?? folder])
        if (disk.list(each).length > 0) fail(`pg_basebackup: ${each} is not empty`);
      const snapshot = (): Data => ({
        ...structuredClone(primaryAt(node, connection).data),
        id: `copy ${node.time.nowMs}`,
        slots: new Map(),
        isDamaged: true,
      });
      writeData(disk, folder, snapshot(), place);
      takeFiles(folder, primaryAt(node, connection));
      await halfway("the copy");
      writeData(disk, folder, { ...snapshot(), isDamaged: false }, place);
      node.copies++;
    },
    async rewind(connection) {
      const own = data();
      if (own.state !== "shut down in recovery") fail("pg_rewind: it must be shut down cleanly");
      const fork = forkBetween(own, primaryAt(node, connection).data);
      own.isDamaged = true;
      await halfway("the rewind");
      const primary = primaryAt(node, connection);
      const { log, oldest, timelines } = primary.data;
      const kept = oldest <= fork ? [...log] : log.slice(0, fork);
      Object.assign(own, { log: kept, replayed: fork, leastEnd: log.length, isDamaged: false });
      Object.assign(own, { timelines, slots: new Map(), state: "in archive recovery" });
      writeHistory(disk, DATA, own);
      takeFiles(DATA, primary);
      node.rewinds++;
    },
  };
}

function serverOf(node: Host): Ports["server"] {
  const { disk, world } = node;
  return {
    state: () =>
      node.server === null ? "absent" : node.server.health === "stopped" ? "stopped" : "running",
    recovery: () =>
      node.server?.isPrimary === false ? { state: "waiting", file: null, received: null } : null,
    hasOldProgram: () => false,
    async start(settings) {
      node.starts++;
      const limits = { max_connections: Number(settings["max_connections"] ?? node.limit) };
      const isStandby = disk.has(`${DATA}/standby.signal`);
      if (!isComplete(disk, DATA)) world.violate(`${node.name} starts with another tablespace`);
      const isTooLow = isStandby && limits.max_connections < node.data!.limits["max_connections"]!;
      if (node.data!.isDamaged || isTooLow) {
        disk.put(LOG_FILE, "PANIC: cannot recover\nstartup process (PID 7) exited");
        return "";
      }
      if (node.refusesToStart) return "FATAL: could not load pg_hba.conf";
      disk.put(`${DATA}/postmaster.opts`, `"config_file=${NOTES}/postgresql.conf"`);
      node.server = new Postgres(disk, limits);
      return "";
    },
    async promote(limitMs) {
      const deadline = node.time.nowMs + limitMs;
      while (node.server?.replay === "read" && node.time.nowMs < deadline)
        await node.time.sleep(100);
      if (node.server?.replay === "paused") node.server = null;
      if (node.server?.replay !== "running") return fail("pg_ctl: server did not promote");
      node.server.promote();
    },
    signal(what) {
      if (what === "reload") return node.server?.reload();
      if (node.server === null || node.server.health === "hung") return;
      if (what === "stop") world.shutDown(node.server);
      node.server = null;
    },
    endChildren() {},
    kill() {
      const wasRunning = node.server !== null;
      node.server = null;
      return wasRunning;
    },
  };
}

function localOf(node: Host): Ports["local"] {
  const { world } = node;
  const server = async (limitMs = QUERY_MS): Promise<Postgres> => {
    const health = node.server?.health ?? "well";
    const needsMs = typeof health === "object" ? health.busyMs : health === "well" ? 0 : Infinity;
    if (needsMs > 0) await node.time.sleep(Math.min(needsMs, limitMs));
    if (needsMs > limitMs) throw new QueryFailure("no answer", "silent");
    if (!node.server?.isOpen) throw new QueryFailure("not accepting connections", "refused");
    return node.server;
  };
  const sending = (own: Postgres) => own.sending(world.standbysOf(own));
  const checkpoint = ({ data }: Postgres): void => {
    data.checkpointTimeline = timelineOf(data);
  };
  return {
    readiness: async () => (node.server?.isOpen ? "ready" : node.server ? "rejecting" : "silent"),
    isPrimary: async () => (await server()).isPrimary,
    async identity() {
      const own = await server();
      const { system, log } = own.data;
      const [timeline, lsn] = [timelineOf(own.data), log.length * RECORD];
      return { system, timeline, lsn, isUsed: true, replay: own.replaying() };
    },
    async survey(limitMs) {
      const own = await server(limitMs);
      return {
        system: own.data.system,
        sending: own.isPrimary ? sending(own) : null,
        replay: own.replaying(),
        namesFrom: `${NOTES}/postgresql.conf`,
        slots: own.slots(world.standbysOf(own)),
        synchronousCommit: "on",
        logLevel: "replica",
        listenAddresses: node.settings["listen_addresses"] ?? "*",
        logBytes: 0,
        usualLogBytes: 0,
        lines: [],
        wrongRule: null,
        lastUnarchived: null,
        pendingRestart: [],
      };
    },
    sending: async () => sending(await server()),
    async doCommitsWait() {
      await node.time.sleep(300);
      return (await server()).commitsWait;
    },
    checkpoint: async (limitMs) => checkpoint(await server(limitMs)),
    beginCheckpoint() {
      const own = node.server!;
      checkpoint(own);
      if (node.checkpointMs === 0) return;
      own.isCheckpointerBusy = true;
      void node.time.sleep(node.checkpointMs).then(() => (own.isCheckpointerBusy = false));
    },
    async endSenders() {},
    async endReaders() {
      const own = await server();
      if (own.replay === "read") own.replay = "running";
    },
    async createRole() {},
    slots: async () => (await server()).slots([]),
    async createSlots(names) {
      const { data } = await server();
      for (const name of names) reserve(data, name);
    },
    async dropSlots(names) {
      const { data } = await server();
      for (const name of names) data.slots.delete(name);
    },
    async logSnapshot() {},
  };
}

/** From the last checkpoint on, which is some way back. */
function reserve({ slots, oldest, log }: Data, name: string): void {
  if (!slots.has(name)) slots.set(name, Math.max(oldest, log.length - 16));
}

function remoteOf(node: Host): Ports["remote"] {
  const dataAt = (connection: string): Data => primaryAt(node, connection).data;
  return {
    async identify(connection) {
      const data = dataAt(connection);
      const lsn = data.log.length * RECORD;
      return { system: data.system, timeline: timelineOf(data), lsn, history: historyOf(data) };
    },
    checkpointTimeline: async (connection) => dataAt(connection).checkpointTimeline,
    oldestLog: async (connection) => segmentOf(dataAt(connection).oldest * RECORD, SEGMENT),
    tablespaces: async () =>
      ["", ...(node.world.hasTablespace ? [TABLESPACE] : [])].map((folder) => ({
        folder,
        bytes: 9,
      })),
    async reserveSlot(connection, name) {
      reserve(dataAt(connection), name);
      return true;
    },
  };
}

function fail(message: string): never {
  throw new Failure(message, Ocf.error);
}
