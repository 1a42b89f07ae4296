/** Sends a report to a web address or a mail address. */

import { formatOf, mailOf, type Report } from "../../alert/mod.ts";
import { err, ok, printable, type Result } from "../../base/mod.ts";
import { baseEnvironment, spawn } from "../../host/agents/mod.ts";
import { clusterOwner, rootPrefix } from "../../host/os/mod.ts";
import { mailAddress, type Recipient, webAddress } from "../../node/mod.ts";
import type { SpawnResult } from "../../ports/mod.ts";
import { lineWithoutSecrets } from "../../secrets/mod.ts";
import { request, TIMEOUT_MS } from "./request.ts";

type Options = Recipient["options"];

const LONGEST_REASON = 300;

/** For logs and messages. All of a web address but its host may be secret. */
export function recipientText(recipient: string): string {
  const url = webAddress(recipient);
  if (url !== null) return `${url.origin}/…`;
  return printable(recipient.replace(/\/.*/s, "/…"), LONGEST_REASON);
}

/** The error says why the message was not accepted. */
export async function deliver(
  report: Report,
  recipient: string,
  options: Options = {},
): Promise<Result<null>> {
  const url = webAddress(recipient);
  if (url !== null) return post(report, url, options);
  const address = mailAddress(recipient);
  if (address !== null) return mail(report, address);
  return err(
    "a recipient must be one mail address, or a web address that begins with https:// or http://",
  );
}

async function post(report: Report, url: URL, options: Options): Promise<Result<null>> {
  const format = formatOf(url, options["format"]);
  if (!format.ok) return format;
  const answer = await request(url, options, format.value.body(report));
  if (!answer.ok) return answer;
  const refusal = format.value.refusal?.(answer.value);
  return refusal ? err(`the server refused the message: ${lineWithoutSecrets(refusal)}`) : ok(null);
}

export async function sendHeartbeat(address: string, options: Options): Promise<Result<unknown>> {
  const url = webAddress(address);
  return url === null
    ? err("the option heartbeat must be a web address that begins with https:// or http://")
    : request(url, options);
}

/** The path of sendmail, or else of mail; null if neither is installed. */
export function mailProgram(): string | null {
  const options = { PATH: `${baseEnvironment()["PATH"]}:/usr/sbin:/usr/lib` };
  return Bun.which("sendmail", options) ?? Bun.which("mail", options);
}

async function mail(report: Report, address: string): Promise<Result<null>> {
  const env = baseEnvironment();
  const program = mailProgram();
  if (program === null)
    return err(
      "neither sendmail nor mail is installed; install a mail transfer agent on every node",
    );
  const { subject, body, whole } = mailOf(report, address);
  const sendmail = program.endsWith("sendmail");
  const argv = sendmail ? [program, "-i", address] : [program, "-s", subject, address];
  // As for every alert agent, the mail command gets no more rights than the cluster's user.
  const user = process.geteuid?.() === 0 && rootPrefix() === "" ? clusterOwner() : null;
  const run = { argv, env, stdin: sendmail ? whole : body, timeoutMs: TIMEOUT_MS };
  const { outcome, code, stderr, error } = await new Promise<SpawnResult>((resolve) =>
    spawn.run(user === null ? run : { ...run, user }, resolve),
  );
  if (outcome === "exited" && code === 0) return ok(null);
  const reason = error ?? (stderr.trim() || `${outcome} ${code}`);
  return err(`${program} failed: ${printable(reason, LONGEST_REASON)}`);
}
