/** Asks this node's server and the primary, with psql. */
import {
  type LocalQueries,
  lsnNumber,
  type Parameters,
  QueryFailure,
  type RemoteQueries,
} from "../../resource-agents/postgresql/mod.ts";
import { asOwner, complaintIn, type Options, program, run } from "./run.ts";
import * as SQL from "./sql.ts";

/** For a short statement, and for one that reads many files. */
const LIMITS_MS = { short: 15_000, long: 120_000 };

/** The administrator's defaults for sessions must not get in the agent's way. */
const SESSION =
  "-csearch_path=pg_catalog -cstatement_timeout=0 -cdefault_transaction_read_only=off -cdefault_transaction_isolation=read\\\\ committed";

/** psql's exit code tells, because the server gives its reason in the language of lc_messages. */
const REFUSED = 2;

function psqlWords(db: Parameters, connection: string, statements: string[]): string[] {
  const commands = statements.flatMap((statement) => ["-c", statement]);
  return [program(db, "psql"), "-XqAtw", "-v", "ON_ERROR_STOP=1", "-d", connection, ...commands];
}

async function psql(
  db: Parameters,
  connection: string,
  statements: string[],
  options: Options = {},
): Promise<string> {
  const words = psqlWords(db, connection, statements);
  const { code, output, errors } = await run(db, words, { limitMs: LIMITS_MS.short, ...options });
  if (code === 0) return output;
  if (code === null) throw new QueryFailure("a query has had no answer in time", "silent");
  throw new QueryFailure(complaintIn(errors), code === REFUSED ? "refused" : "failed");
}

/**
 * Connections for replication have places of their own (max_wal_senders), and can run SQL too. So a server can be asked although
 * clients have used up max_connections, as they soon do while their commits wait for a standby.
 */
async function ask(
  db: Parameters,
  connection: string,
  statements: string[],
  { limitMs, ...options }: Options = {},
): Promise<string> {
  const deadline = performance.now() + (limitMs ?? LIMITS_MS.short);
  const over = (way: string): Promise<string> =>
    psql(db, way, statements, { ...options, limitMs: Math.max(1, deadline - performance.now()) });
  try {
    return await over(connection);
  } catch (error) {
    if (!(error instanceof QueryFailure && error.kind === "refused")) throw error;
    return over(`${connection} replication=database`);
  }
}

export function localQueries(db: Parameters): LocalQueries {
  const server = `host=${db.socketFolder} port=${db.port} dbname=postgres options='${SESSION}'`;
  const tell = async (...statements: string[]): Promise<void> =>
    void (await ask(db, server, statements));
  const json = async <T>(statement: string, options?: Options): Promise<T> =>
    JSON.parse((await ask(db, server, [statement], options)) || "null");
  const inBackground = (...statements: string[]): void => {
    const words = psqlWords(db, `${server} replication=database`, statements);
    Bun.spawn({ ...asOwner(db, words), stdio: ["ignore", "ignore", "ignore"] }).unref();
  };
  return {
    async readiness() {
      const { code } = await run(db, [program(db, "pg_isready"), "-qt10", "-d", server]);
      return code === 0 ? "ready" : code === 1 ? "rejecting" : "silent";
    },
    isPrimary: () => json("select to_jsonb(not pg_is_in_recovery())"),
    async identity() {
      const connection = `${server} replication=database`;
      const answer = await psql(db, connection, [SQL.PROGRESS, "IDENTIFY_SYSTEM"]);
      const [progress = "", identity = ""] = answer.split("\n");
      return { ...JSON.parse(progress), ...parseIdentity(identity) };
    },
    survey: (limitMs = LIMITS_MS.short) => json(SQL.SURVEY, { limitMs }),
    async sending() {
      const answer = await ask(db, server, [`select ${SQL.SENDING}`]);
      if (answer === "") throw new QueryFailure("the server is not a primary", "failed");
      return JSON.parse(answer);
    },
    doCommitsWait() {
      const settings = `set application_name = ${SQL.PROBE}; set synchronous_commit = remote_apply`;
      inBackground(settings, SQL.COMMIT_OFTEN);
      return tell(SQL.END_OLD_PROBES, SQL.SEE_A_WAIT).then(
        () => true,
        () => false,
      );
    },
    checkpoint: async (limitMs) => void (await ask(db, server, ["checkpoint"], { limitMs })),
    beginCheckpoint: () => inBackground("checkpoint"),
    endSenders: (pids) =>
      tell(`select pg_terminate_backend(pid) from pg_stat_replication where pid in (${pids})`),
    endReaders: () => tell(SQL.END_READERS),
    // On the standard input, no other user can read the secret.
    createRole: async (secret) =>
      void (await ask(db, server, [], { input: SQL.roleCreation(secret) })),
    slots: () => json(`select ${SQL.SLOTS}`),
    createSlots: (names) => tell(...names.flatMap(SQL.slotCreation)),
    dropSlots: (names) => tell(...SQL.slotRemoval(names)),
    logSnapshot: () => tell("select pg_log_standby_snapshot()"),
  };
}

function parseIdentity(line: string): { system: string; timeline: number; lsn: number } {
  const [system = "0", timeline, lsn = ""] = line.split("|");
  return { system, timeline: Number(timeline), lsn: lsnNumber(lsn) };
}

export function remoteQueries(db: Parameters): RemoteQueries {
  return {
    async identify(connection, timeline) {
      const history = timeline > 1 ? [`TIMELINE_HISTORY ${timeline}`] : [];
      const answer = await psql(db, `${connection} replication=true`, [
        "IDENTIFY_SYSTEM",
        ...history,
      ]);
      const [identity = "", ...file] = answer.split("\n");
      return { ...parseIdentity(identity), history: file.join("\n").replace(/^[^|]*\|/, "") };
    },
    checkpointTimeline: async (connection) =>
      Number(await psql(db, connection, ["select timeline_id from pg_control_checkpoint()"])),
    oldestLog: (connection) => ask(db, connection, [SQL.OLDEST_LOG]),
    tablespaces: async (connection) =>
      JSON.parse(await ask(db, connection, [SQL.TABLESPACES], { limitMs: LIMITS_MS.long })),
    async reserveSlot(connection, name) {
      const answer = await ask(db, connection, [...SQL.slotCreation(name), SQL.isSlotFree(name)]);
      return answer.split("\n").at(-1) === "t";
    },
  };
}
