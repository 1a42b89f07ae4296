/** The instance that an action is for: its parameters, its notes and its ports. */
import { Ocf } from "../../../foundations/base/mod.ts";
import type { Synchrony } from "../alone.ts";
import type { Notes, Paths } from "./notes.ts";
import type { Ports } from "./ports.ts";

/** What the cluster tells an action. */
export interface Told {
  id: string;
  synchronous: Synchrony;
  /** The parameter's value, if it is none that the agent knows. Commits then always wait. */
  unknownSynchrony?: string;
  /** How many nodes are meant to run the database. */
  instances: number;
  timeoutMs: number;
  /** The clone has notify=true. */
  notifies: boolean;
  /** Such as "pre-promote". */
  notification: string;
  /** The nodes on which the present transition does this, or on which the resource is active. */
  notified: Record<"start" | "stop" | "promote" | "demote" | "active", string[]>;
}

export interface Parameters extends Told, Paths {
  node: string;
  /** The folder of the notes. */
  run: string;
  /** Gets what is in the way. It is on the same file system, so that whole databases can be renamed into it. */
  aside: string;
  /** The resource names the folder of the data, so its owner has not chosen it. */
  isFolderNamed: boolean;
  port: string;
  socketFolder: string;
  /** The numbers are NaN if there is no such account. */
  owner: { name: string; uid: number; gid: number; home: string };
  /** When the action began, by `Machine.nowMs`. */
  beganMs: number;
}

export interface Instance extends Parameters, Ports {
  notes: Notes;
}

/** Ends an action with this exit code. The cluster shows the message beside the failure. */
export class Failure extends Error {
  readonly code: number;

  constructor(message: string, code: number = Ocf.error) {
    super(message);
    this.code = code;
  }
}

export function messageOf(error: unknown): string {
  return error instanceof Error ? error.message : `${error}`;
}

/** For a step whose failure does not end the action, but is logged. */
export async function tolerate<T>(db: Instance, step: Promise<T>): Promise<T | undefined> {
  try {
    return await step;
  } catch (error) {
    db.machine.log(messageOf(error));
    return undefined;
  }
}

/** Returns whether it became so in time. */
export async function until(
  { machine }: Instance,
  isSo: () => boolean | Promise<boolean>,
  limitMs: number,
  everyMs = 10,
): Promise<boolean> {
  const deadline = machine.nowMs() + limitMs;
  while (!(await isSo())) {
    if (machine.nowMs() >= deadline) return false;
    await machine.sleep(everyMs);
  }
  return true;
}

/** The folder above an absolute path. */
export function parentOf(path: string): string {
  return path.slice(0, path.lastIndexOf("/")) || "/";
}
