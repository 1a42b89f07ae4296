/** Stops the server, and starts and stops the process that rejoins in the background. */
import { Failure, type Instance, until } from "./instance.ts";

/** A server that works begins its shutdown at once, however long that then takes. */
const REACTION_MS = 10_000;
/** For one that has left a monitor without an answer. That is enough if a signal had merely stopped it. */
const HUNG_MS = 3_000;
/** A logical consumer gets so long to take the last changes of a server that shuts down. */
const CONSUMER_MS = 3_000;
const ABORT_MS = 1_000;
const KILL_MS = 10_000;
/** A node without quorum is reset about twelve seconds later, unless all its services have stopped. */
const WITHOUT_QUORUM_MS = 4_000;

/** Before a rewind or the end of a copy. No client waits for that stop. */
export const REPAIR_STOP_MS = 600_000;

export function isRunning({ server }: Instance): boolean {
  return server.state() !== "absent";
}

/** An orderly stop waits for the archive, which a node without quorum can seldom reach. */
async function endsInOrder(db: Instance, patienceMs: number): Promise<boolean> {
  const fromMs = db.machine.nowMs();
  for (let leftMs = patienceMs; leftMs > 0; leftMs -= WITHOUT_QUORUM_MS) {
    if (await until(db, () => !isRunning(db), Math.min(leftMs, WITHOUT_QUORUM_MS))) return true;
    const isDeaf = db.server.state() !== "ending" && db.machine.nowMs() - fromMs >= REACTION_MS;
    if (isDeaf || (await db.cluster.lacksQuorum())) break;
  }
  return false;
}

/** A sender whose socket is full blocks again on its last message, and ends only at the second signal. */
async function endConsumers(db: Instance): Promise<void> {
  const consumers = db.notes.get("consumers") ?? [];
  for (const waitMs of consumers.length > 0 ? [CONSUMER_MS, 500, 500] : []) {
    if (await until(db, () => !isRunning(db), waitMs)) return;
    db.server.endChildren(consumers);
  }
}

/** In order if the server reacts, needs no longer than `patienceMs`, and the node has quorum. Otherwise by force. */
export async function stopServer(db: Instance, patienceMs: number): Promise<void> {
  const { server, notes } = db;
  if (isRunning(db)) {
    server.signal("stop");
    await endConsumers(db);
    // Where no commit waits for a standby, only an orderly stop hands the last ones on.
    const isHurried = notes.get("hangs") && db.synchronous !== "never";
    if (!(await endsInOrder(db, isHurried ? HUNG_MS : patienceMs))) server.signal("abort");
    await until(db, () => !isRunning(db), ABORT_MS);
  }
  if (!(await until(db, () => !server.kill(), KILL_MS, 50)))
    throw new Failure("PostgreSQL's processes cannot be killed");
  notes.forget("hangs", "consumers");
}

export function isRejoining({ notes, machine }: Instance): boolean {
  const pid = notes.get("worker");
  return pid !== null && machine.isWorker(pid);
}

export async function startRejoining(db: Instance): Promise<void> {
  if (!isRejoining(db)) db.notes.set("worker", await db.machine.startWorker());
}

export async function stopRejoining(db: Instance): Promise<void> {
  if (isRejoining(db) && !(await db.machine.killWorker(db.notes.get("worker")!, db.timeoutMs)))
    throw new Failure("the copy or rewind of the database cannot be ended");
}
