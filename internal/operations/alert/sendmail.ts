/** Gives one mail to this node's own mail program. */
import { realpathSync } from "node:fs";
import { err, ok, printable, type Result } from "../../foundations/base/mod.ts";
import type { SpawnResult } from "../../foundations/ports/mod.ts";
import { baseEnvironment, spawn } from "../../host/agents/mod.ts";
import { clusterOwner, rootPrefix } from "../../host/os/mod.ts";
import { isAmongUnits, unitsOfAgent } from "../../reports/check/mod.ts";
import type { Overview } from "../../reports/status/mod.ts";
import { packagesOf } from "../packages/mod.ts";
import { LONGEST_REASON, TIMEOUT_MS } from "./request.ts";

/** The path of sendmail, or else of mail; null if neither is installed. */
export function mailProgram(): string | null {
  const options = { PATH: `${baseEnvironment()["PATH"]}:/usr/sbin:/usr/lib` };
  return Bun.which("sendmail", options) ?? Bun.which("mail", options);
}

/** The services that have come with the mail program, and deliver what it has queued. None if that cannot be told. */
export async function mailUnits(): Promise<string[]> {
  const program = mailProgram();
  const packages = await packagesOf(program ? [realpathSync(program)] : []).catch(() => []);
  return [...packages.values()].flatMap(({ paths }) =>
    paths.flatMap((path) => /\/systemd\/system\/([^/]+\.service)$/.exec(path)?.[1] ?? []),
  );
}

/** The resource that would have to deliver this node's mail, if it does not run here. */
export async function absentMailServer({
  resources,
  seenFrom,
}: Overview): Promise<string | undefined> {
  const isHere = ({ instances }: Overview["resources"][number]): boolean =>
    instances.some(({ node }) => node === seenFrom);
  const withUnits = resources.filter(({ agent }) => unitsOfAgent(agent).length > 0);
  const units = withUnits.every(isHere) ? [] : await mailUnits();
  const servers = withUnits.filter(({ agent }) => isAmongUnits(unitsOfAgent(agent), units));
  return servers.some(isHere) ? undefined : servers[0]?.id;
}

/** The program only queues the mail, so its success tells nothing of the delivery. The value is its path. */
export async function sendByProgram(
  address: string,
  { subject, body, whole }: Record<"subject" | "body" | "whole", string>,
): Promise<Result<string>> {
  const program = mailProgram();
  if (program === null)
    return err(
      "neither sendmail nor mail is installed; install a mail transfer agent on every node, or name a mail server with the option smtp",
    );
  const sendmail = program.endsWith("sendmail");
  const argv = sendmail ? [program, "-i", address] : [program, "-s", subject, address];
  // As for every alert agent, the mail command gets no more rights than the cluster's user.
  const user = process.geteuid?.() === 0 && rootPrefix() === "" ? clusterOwner() : null;
  const run = {
    argv,
    env: baseEnvironment(),
    stdin: sendmail ? whole : body,
    timeoutMs: TIMEOUT_MS,
  };
  const { outcome, code, stderr, error } = await new Promise<SpawnResult>((resolve) =>
    spawn.run(user === null ? run : { ...run, user }, resolve),
  );
  if (outcome === "exited" && code === 0) return ok(program);
  const reason = error ?? (stderr.trim() || `${outcome} ${code}`);
  return err(`${program} failed: ${printable(reason, LONGEST_REASON)}`);
}
