import type { Element } from "../../../foundations/xml/mod.ts";
import type { RunOutcome } from "../../executor/mod.ts";
import { LocalResources } from "../history/local-resources.ts";
import type { ToRemote } from "./messages.ts";
import type { Session } from "./session.ts";

/** Where the connection to a remote node is. */
export interface RemoteAddress {
  host: string;
  port: number;
}

/** An operation on the connection that is under way, or a wait for a mere sign of life. */
export interface LinkRun {
  operation: "start" | "migrate_from" | "monitor" | "ping";
  /** The last ping before it began. */
  afterPing: number;
  done: (outcome: RunOutcome) => void;
}

/** One connection of this node to a remote node, or an attempt at one. */
export interface RemoteLink {
  name: string;
  address: RemoteAddress;
  /** waiting: between two attempts. */
  phase: "connecting" | "waiting" | "up" | "lost";
  /** Of the current attempt; events of older ones are void. */
  id: string;
  /** Null until the handshake is done. */
  session: Session<ToRemote> | null;
  /** Why the last attempt came to nothing. */
  obstacle: string;
  /** After these its start fails, also before its time is up. */
  attemptsLeft: number;
  /** The first word will be that the cluster knows nothing of what runs there. */
  fresh: boolean;
  /** It was ordered with quorum. Once that is lost, the other side may have ordered another. */
  needsQuorum: boolean;
  /** Which of its node's connections it is or continues; null until it is up. */
  serial: number | null;
  /** By run id: what waits for the connection, or for an answer. */
  runs: Map<string, LinkRun>;
  /** Another node takes the connection over. */
  handedOver: boolean;
  /** It has asked to shut down, so its daemon may be back soon. */
  stopping: boolean;
  /** It has asked to shut down in maintenance, and goes once it is probed. */
  leaving: boolean;
  /** Cleanups and refreshes whose changes have not reached the CIB. */
  erasures: number;
  /** The cluster hears of its loss, or has heard of it. */
  watched: boolean;
  /** An engine before this one held it, and it is not up again yet. */
  resuming: boolean;
  /** Of a guest that was taken over: its machine, which ran on this node and has yet to be probed. */
  unprobedMachine?: string | undefined;
  /** An action came before it was up. */
  missedAction: boolean;
  /** Since when actions are refused because it is lost. */
  refusingSinceMs: number | null;
  /** Its last monitor has timed out: to stop it now is no orderly end. */
  overdue: boolean;
  resources: LocalResources;
  /** The history as it was when the connection moved here: those monitors run on until they are renewed. */
  inherited: Element | null;
  /** What may have run there by the history, when the connection came up. */
  ranBefore: string[];
  /** Resources that another client has operated on, until they are probed for that. */
  foreign: Set<string>;
  /** When that was last done. */
  foreignProbedMs: number;
  /** The number of the last ping. */
  asked: number;
  /** When anything last came from it, the requests of its tools included. */
  spokeMs: number;
  /** Since when it owes an answer and has said nothing; null when it owes none. */
  silentSinceMs: number | null;
  /** How long it may be out of reach: the timeout of its monitor. */
  patienceMs: number;
  /** The log has said that no ACL limits it. */
  warnedOfRights: boolean;
  /** It runs muster's daemon with an SBD watcher. */
  asksLeases: boolean;
  /** For so long it has said nothing. Ticks count that, so a pause of this engine does not. */
  quietMs: number;
  /** After that, a node that asks for leases is lost. */
  mostQuietMs: number;
  /** Whether this host has last wanted the promise of its watchdog; undefined before it has decided. */
  wasPromised?: boolean;
  /** What its watchdog was last checked against. */
  watchdogWaitMs: number | null;
  /** The wait for which its watchdog is quick enough, by its last request for a lease. */
  watchdogFitsMs: number | null;
  /** The last such check that it has passed. */
  watchdogPassedMs: number | null;
}

export const REMOTE_PORT = 3121;
/** Until a monitor has told its timeout: the one that the agent advises. */
const PATIENCE_MS = 30_000;

export function newLink(name: string, address: RemoteAddress, fresh: boolean): RemoteLink {
  return {
    name,
    address,
    phase: "waiting",
    id: "",
    session: null,
    obstacle: "",
    attemptsLeft: Infinity,
    fresh,
    needsQuorum: false,
    serial: null,
    runs: new Map(),
    handedOver: false,
    stopping: false,
    leaving: false,
    erasures: 0,
    watched: false,
    resuming: false,
    missedAction: false,
    refusingSinceMs: null,
    overdue: false,
    resources: new LocalResources({ uuid: name, name, remote: true }),
    inherited: null,
    ranBefore: [],
    foreign: new Set(),
    foreignProbedMs: -Infinity,
    asked: 0,
    spokeMs: -Infinity,
    silentSinceMs: null,
    patienceMs: PATIENCE_MS,
    warnedOfRights: false,
    asksLeases: false,
    quietMs: 0,
    mostQuietMs: Infinity,
    watchdogWaitMs: null,
    watchdogFitsMs: null,
    watchdogPassedMs: null,
  };
}

/** A daemon with a watchdog speaks twice a second, and any other answers a ping at once. */
const ANSWERING_MS = 2_000;

export function isAnswering(link: RemoteLink, nowMs: number): boolean {
  const sinceMs = link.asksLeases ? link.spokeMs : (link.silentSinceMs ?? nowMs);
  return link.phase === "up" && nowMs - sinceMs < ANSWERING_MS;
}

/** Address from the parameters of an ocf:pacemaker:remote resource; its name where there is none. */
export function linkAddress(
  name: string,
  parameters: Record<string, string>,
  usualPort?: string,
): RemoteAddress {
  const host = parameters["server"] || parameters["addr"] || name;
  const ports = [parameters["port"], usualPort].map(Number);
  return {
    host,
    port: ports.find((port) => Number.isInteger(port) && port > 0 && port < 65_536) ?? REMOTE_PORT,
  };
}

export const succeeded: RunOutcome = {
  outcome: "exited",
  code: 0,
  stdout: "",
  stderr: "",
  runMs: 0,
};

export function ended(code: number, error: string): RunOutcome {
  return { ...succeeded, code, error };
}

export const CONNECTION_LOST = "Lost connection to remote executor";
/** What an operation on a connection hears that is there no more. */
export const connectionLost = ended(1, CONNECTION_LOST);
