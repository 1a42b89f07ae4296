/** The demotion. PostgreSQL cannot be demoted, only stopped, and its shutdown waits until each receiver of its log has all of it. */
import { handedOver } from "../alone.ts";
import { publish, publishFor, readRecord, saveRecord, setState, withdraw } from "./attributes.ts";
import { type Instance, tolerate, until } from "./instance.ts";
import type { Sender } from "./ports.ts";
import { isRunning, startRejoining, stopRejoining, stopServer } from "./processes.ts";
import { expectPromotion } from "./rejoin.ts";

const FAR_BEHIND_BYTES = 16 * 2 ** 20;
const SILENCE_MS = 3_000;
/** A standby gives up its connection after 5 s, and then needs 3 s for each link that is down. */
const RECONNECTION_MS = 8_000;
const POLL_MS = 100;

/** After this, the shutdown has little to write, and does not wait for a standby that is gone, hangs or is far behind. */
export async function beforeDemotion(db: Instance): Promise<void> {
  const { notes, local, notified } = db;
  if (!notes.get("promoted") || notes.get("hangs") || db.server.state() !== "running") return;
  const successor = notified.promote.find((node) => node !== db.node) ?? "";
  // The short question comes first, so that a server that hangs does not get the time of a long checkpoint.
  await local.isPrimary();
  await tolerate(db, local.checkpoint(db.timeoutMs / 2));
  const { senders, silent } = await findSilent(db);
  // If this node stops too, no election can fall back on its log, so the shutdown has to wait for the successor.
  const mayCutOff = !notified.stop.includes(db.node);
  const isReached = senders.some((each) => each.name === successor && !silent.includes(each));
  if (mayCutOff && successor !== "" && !isReached) await reachSuccessor(db, successor, silent);
  const furthest = Math.max(...senders.map(({ isOurs, flushed }) => (isOurs && flushed) || 0));
  // A logical consumer gets the last changes only from this server, but may never confirm them: see `stopServer`.
  notes.set(
    "consumers",
    senders.flatMap(({ isLogical, pid }) => (isLogical ? pid : [])),
  );
  // Other receivers can get the rest from a successor. Without one they are waited for, since one may be about to take over.
  const holdsUp = (sender: Sender): boolean =>
    furthest - (sender.flushed ?? furthest) > FAR_BEHIND_BYTES ||
    (sender.isOurs
      ? !notified.active.includes(sender.name) || silent.includes(sender)
      : !sender.isLogical && successor !== "");
  await endSenders(
    db,
    senders.filter((sender) => sender.name !== successor && holdsUp(sender)),
  );
}

async function endSenders({ local }: Instance, senders: Sender[]): Promise<void> {
  if (senders.length > 0) await local.endSenders(senders.map(({ pid }) => pid));
}

/** A node without quorum has no time to wait, and stops its server by force anyway. */
function waitFor(db: Instance, isSo: () => Promise<boolean>, limitMs: number): Promise<boolean> {
  return until(db, async () => (await isSo()) || db.cluster.lacksQuorum(), limitMs, POLL_MS);
}

/** All senders, and those whose receiver lacks some of the log and reports no progress. Only a standby is given time to report. */
async function findSilent(db: Instance): Promise<{ senders: Sender[]; silent: Sender[] }> {
  const { flushed, senders: first } = await db.local.sending();
  const behind = first.filter(({ written }) => written !== null && written < flushed);
  const isSilent = ({ pid, written }: Sender): boolean =>
    behind.some((each) => each.pid === pid && each.written === written);
  let senders = first;
  const haveAllSpoken = (): boolean => !senders.some((each) => each.isOurs && isSilent(each));
  const look = async (): Promise<boolean> => {
    ({ senders } = await db.local.sending());
    return haveAllSpoken();
  };
  if (!haveAllSpoken()) await waitFor(db, look, SILENCE_MS);
  return { senders, silent: senders.filter(isSilent) };
}

/**
 * A successor that is not connected may just be restarting. If it is silent, the network to it is probably lost, and PostgreSQL would wait a minute for every receiver there.
 * The dead connection of a standby also holds its slot, and so keeps it from connecting over another link.
 */
async function reachSuccessor(db: Instance, successor: string, silent: Sender[]): Promise<void> {
  const isBack = async (): Promise<boolean> => {
    const { senders } = await db.local.sending();
    // A sender whose socket is full needs a second signal.
    const left = senders.filter(({ pid }) => silent.some((each) => each.pid === pid));
    await endSenders(db, left);
    const isConnected = senders.some(({ name, written }) => name === successor && written !== null);
    return left.length === 0 && isConnected;
  };
  await waitFor(db, isBack, RECONNECTION_MS);
}

/** The server starts again in the background, so that the next primary need not wait for that. */
export async function demote(db: Instance): Promise<void> {
  const { notes } = db;
  const wasPrimary = notes.get("promoted") && isRunning(db);
  if (notes.get("paths") === null) return stopServer(db, db.timeoutMs / 2);
  notes.forget("promoted");
  await stopRejoining(db);
  await Promise.all([tolerate(db, publish(db, "position", "")), stopServer(db, db.timeoutMs / 2)]);
  notes.forget("upstream", "standbys", "alone", "awaited-slots", "slot-bound");
  // Once the server has stopped, the demotion has succeeded. A failure from here on would only get the node fenced.
  if (db.synchronous === "when-possible") await tolerate(db, handOver(db));
  const isTold = wasPrimary && (await tellEnd(db).catch(() => false));
  if (isTold) expectPromotion(db, db.notified.stop.includes(db.node));
  else await Promise.allSettled([withdraw(db), setState(db, { step: "starting" })]);
  await startRejoining(db);
}

async function handOver(db: Instance): Promise<void> {
  const { active, stop } = db.notified;
  const record = await readRecord(db);
  const staying = active.filter((node) => !stop.includes(node));
  if (record?.primary === db.node) await saveRecord(db, handedOver(record, staying));
}

/** What a standby is told lasts only while it runs, and so cannot miss a later promotion. */
async function tellEnd(db: Instance): Promise<boolean> {
  const [{ state, timeline, checkpoint }, record] = await Promise.all([
    db.programs.control(),
    readRecord(db),
    // Whoever starts it by hand gets no second primary.
    db.files.asOwner.touch(`${db.datadir}/standby.signal`),
  ]);
  if (state !== "shut down" || record?.primary !== db.node || record.timeline !== timeline)
    return false;
  await publishFor(
    db,
    "ended",
    db.notified.active.map((node) => [node, `${timeline} ${checkpoint}`]),
  );
  return true;
}
