/** Looks up on this node what the resources name: paths, users and network interfaces. */
import { lstat, stat } from "node:fs/promises";
import { dirname } from "node:path";
import { baseEnvironment } from "../../host/agents/mod.ts";
import { underRoot, within } from "../../host/os/mod.ts";
import { type Need, type NodeReport, needKey } from "../../reports/check/mod.ts";
import { run } from "./agents.ts";

/** The exit code of getent for a name that does not exist. */
const NO_SUCH_NAME = 2;

/** Null if it is missing, and undefined if that cannot be told. */
type Found = string | null | undefined;

export async function lookUpNeeds(
  needs: readonly Need[],
  timeoutMs: number,
): Promise<NonNullable<NodeReport["needs"]>> {
  const found: NonNullable<NodeReport["needs"]> = {};
  const lookUpAll = async (): Promise<void> => {
    for (const [key, { kind, name }] of new Map(needs.map((need) => [needKey(need), need]))) {
      const value =
        kind === "user"
          ? await idsOf(name, timeoutMs)
          : await presenceOf(kind === "path" ? underRoot(name) : `/sys/class/net/${name}`);
      if (value !== undefined) found[key] = value;
    }
  };
  await within(timeoutMs, lookUpAll());
  return { ...found };
}

async function idsOf(user: string, timeoutMs: number): Promise<Found> {
  const { code, stdout } = await run({
    argv: ["getent", "passwd", "--", user],
    env: baseEnvironment(),
    timeoutMs,
  });
  if (code === 0) return stdout.split(":").slice(2, 4).join(":");
  return code === NO_SUCH_NAME ? null : undefined;
}

/** A link that leads nowhere probably leads to storage that another node has mounted. */
async function presenceOf(path: string): Promise<Found> {
  const succeeds = (call: Promise<unknown>): Promise<boolean> =>
    call.then(
      () => true,
      () => false,
    );
  if (await succeeds(stat(path))) return "";
  if (path === "/" || (await succeeds(lstat(path)))) return undefined;
  return (await presenceOf(dirname(path))) === undefined ? undefined : null;
}
