/**
 * Users and groups as the name service (NSS) knows them: files, LDAP, SSSD. It is asked in a process
 * of its own, because a call into libc cannot be given up when a directory server does not answer.
 */
import { Limits } from "../../foundations/base/mod.ts";

export interface Account {
  user: string;
  groups: string[];
}

const ASKING = {
  env: { PATH: "/usr/bin:/bin", LC_ALL: "C" },
  stderr: "ignore",
  timeout: Limits.nameServiceMs,
  killSignal: "SIGKILL",
} as const;

/** A number is a uid: the plus keeps it from being tried as a name. */
function command(who: string | number): string[] {
  return ["id", "--", typeof who === "number" ? `+${who}` : who];
}

/** From what `id` prints. Names may hold spaces; groups without a name are left out. */
export function readAccount(line: string): Account | null {
  const match = /^uid=\d+\((.+?)\) gid=.*? groups=(.*)$/m.exec(line);
  if (match === null) return null;
  const groups = [...match[2]!.matchAll(/\d+\((.+?)\)(?=,\d|$)/g)].map((group) => group[1]!);
  return { user: match[1]!, groups };
}

/** By uid or by name; null when there is none, or no answer in time. */
export function accountOf(who: string | number): Account | null {
  if (typeof who === "string" && who.includes("\0")) return null;
  return accountIn(who, Bun.spawnSync(command(who), ASKING).stdout.toString());
}

function accountIn(who: string | number, printed: string): Account | null {
  const account = readAccount(printed);
  const takenForUid = typeof who === "string" && /^[\s+]*\d*$/.test(who) && account?.user !== who;
  return takenForUid ? null : account;
}

const asked = new Map<string | number, Promise<Account | null>>();

/** For a daemon that must not wait. A burst of connections shares one answer. */
export function lookUpAccount(who: string | number): Promise<Account | null> {
  let account = asked.get(who);
  if (account === undefined) {
    account = ask(who);
    asked.set(who, account);
    void account.then(() => setTimeout(() => asked.delete(who), Limits.accountKeptMs).unref());
  }
  return account;
}

async function ask(who: string | number): Promise<Account | null> {
  try {
    return accountIn(who, await Bun.spawn(command(who), ASKING).stdout.text());
  } catch {
    // No process to be had: the user stays unknown, and has no rights.
    return null;
  }
}

/** Number of a user (`passwd`) or a group by name; null when there is none. */
export function idOf(database: "passwd" | "group", name: string): number | null {
  const id = entryOf(database, name).split(":")[2];
  return id === undefined ? null : Number(id);
}

/** The line as /etc/passwd or /etc/group would have it; empty when there is none, or no answer in time. */
export function entryOf(database: "passwd" | "group", name: string): string {
  return Bun.spawnSync(["getent", "--", database, name], ASKING).stdout.toString().trimEnd();
}

/** As {@link idOf}, for a daemon that must not wait. */
export async function lookUpId(database: "passwd" | "group", name: string): Promise<number | null> {
  const entry = await Bun.spawn(["getent", "--", database, name], ASKING).stdout.text();
  return entry === "" ? null : Number(entry.split(":")[2]);
}
