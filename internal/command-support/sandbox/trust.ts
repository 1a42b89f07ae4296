/** A sandbox holds programs that we run and pids that we kill: nobody else may have a hand in it. */
import { lstatSync, readdirSync, readlinkSync, type Stats } from "node:fs";
import { dirname, join, resolve } from "node:path";
import { clusterOwner } from "../../host/os/mod.ts";

const GROUP_OR_OTHERS = { write: 0o022, enter: 0o011 };
const OTHERS_WRITE = 0o002;
const EXECUTABLE = 0o111;
const STICKY = 0o1000;
/** As the kernel's limit. */
const MOST_LINKS = 40;

const me = (): number => process.getuid?.() ?? 0;

/** Why the folder cannot be trusted, looking `depth` levels into it; null when it can, or is not there. */
export function distrust(dir: string, depth: number): string | null {
  const onTheWay = wayTo(dir, MOST_LINKS);
  const stats = statOf(`${dir}/.`) ?? statOf(dir);
  if (onTheWay !== null || stats === undefined) return onTheWay;
  if (stats.uid !== me()) return foreign(dir, stats);
  if ((stats.mode & GROUP_OR_OTHERS.write) !== 0) return `other users can write to ${dir}`;
  return within(dir, "", depth, (stats.mode & GROUP_OR_OTHERS.enter) !== 0);
}

/** Whoever has a folder or link on the way can put another sandbox in this one's place. */
function wayTo(path: string, links: number): string | null {
  if (path === "/") return null;
  if (links === 0) return `${path} is a loop of links`;
  const stats = statOf(path);
  if (stats === undefined) return wayTo(dirname(path), links);
  // In a user namespace root's files have another number.
  if (![me(), 0, statOf("/")?.uid].includes(stats.uid)) return foreign(path, stats);
  if (openToAll(stats) && (stats.mode & STICKY) === 0) return `other users can write to ${path}`;
  const target = stats.isSymbolicLink() ? resolve(dirname(path), readlinkSync(path)) : "/";
  return wayTo(target, links - 1) ?? wayTo(dirname(path), links);
}

function within(dir: string, below: string, depth: number, reachable: boolean): string | null {
  for (const name of depth > 0 ? names(join(dir, below)) : []) {
    const [inner, path] = [join(below, name), join(dir, below, name)];
    const stats = statOf(path);
    if (stats === undefined) continue;
    const isGiven = givenToCluster(inner, stats) || givenToService(inner, stats);
    if (stats.uid !== me() && !isGiven) return foreign(path, stats);
    if (reachable && openToAll(stats)) return `other users can write to ${path}`;
    const why = stats.isDirectory() ? within(dir, inner, depth - 1, reachable) : null;
    if (why !== null) return why;
  }
  return null;
}

/** Root's daemons give their state to hacluster, in a sandbox as on a machine. */
function givenToCluster(inner: string, stats: Stats): boolean {
  return me() === 0 && /^[^/]+\/(etc|var|run)\//.test(inner) && stats.uid === clusterOwner()?.uid;
}

/** PostgreSQL's agent gives its password file to the database's user. We neither run it nor read a pid from it. */
function givenToService(inner: string, stats: Stats): boolean {
  const isPlain = stats.isFile() && (stats.mode & EXECUTABLE) === 0;
  return me() === 0 && isPlain && /^[^/]+\/run\/resource-agents\/[^/]+\/passfile$/.test(inner);
}

function openToAll(stats: Stats): boolean {
  return (stats.isFile() || stats.isDirectory()) && (stats.mode & OTHERS_WRITE) !== 0;
}

function foreign(path: string, stats: Stats): string {
  return `${path} belongs to another user (uid ${stats.uid})`;
}

// Running nodes make and remove files while we look.
function statOf(path: string): Stats | undefined {
  try {
    return lstatSync(path);
  } catch {
    return undefined;
  }
}

function names(folder: string): string[] {
  try {
    return readdirSync(folder);
  } catch {
    return [];
  }
}
