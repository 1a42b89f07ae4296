/**
 * A standby needs settings such as max_connections at least as high as its primary has them, or it pauses its replay. Every
 * server starts as a standby, so its start raises them to those in its control file.
 */
import type { Instance } from "./instance.ts";
import type { Control, Limits, Replay } from "./ports.ts";

/** The limits of the control file that are above those of the administrator's files, or of `file`. */
export async function limitsToRaise(db: Instance, limits: Limits, file?: string): Promise<Limits> {
  const entries = Object.entries(limits);
  const own = await Promise.all(entries.map(([name]) => db.programs.setting(name, file)));
  return Object.fromEntries(entries.filter(([, least], at) => Number(own[at]) < least));
}

/** Those that the server's start has raised. */
export function raisedLimits({ notes }: Instance): Limits {
  const noted = Object.entries(notes.get("limits"));
  return Object.fromEntries(noted.filter(([name]) => name.startsWith("max_")));
}

/** Whether a start as a primary would lower a limit. Only that can, and the standbys then learn of it from the log. */
export async function wouldLower(db: Instance, { limits }: Control): Promise<boolean> {
  return Object.keys(await limitsToRaise(db, limits)).length > 0;
}

/**
 * Whether the primary has changed a limit, so that this standby needs a restart. A lowered one counts too, because a promotion
 * would bring the old value back. It counts only once, in case the standby needs the higher value again to replay its old log.
 */
export async function changeOfLimits(
  db: Instance,
  { state, limits }: Replay,
): Promise<"raised" | "lowered" | null> {
  const raised = db.notes.get("has-lowered") ? [] : Object.entries(raisedLimits(db));
  if (state !== "paused" && raised.length === 0) return null;
  const least = (await db.programs.control()).limits;
  if (Object.entries(limits).some(([name, value]) => value < least[name]!)) return "raised";
  return raised.some(([name, value]) => value > least[name]!) ? "lowered" : null;
}

/** The raised limits, by whether the administrator's files now ask for more or for less. */
export async function unmetLimits(db: Instance): Promise<{ more: string[]; less: string[] }> {
  const raised = Object.entries(raisedLimits(db));
  const own = await Promise.all(raised.map(([name]) => db.programs.setting(name).then(Number)));
  const whose = (sign: number): string[] =>
    raised.flatMap(([name, value], at) => (Math.sign(own[at]! - value) === sign ? name : []));
  return { more: whose(1), less: whose(-1) };
}
