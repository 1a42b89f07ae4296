/** Sends a report to a web address or a mail address. */

import { mailAddress, mailServer, type Recipient, webAddress } from "../../engine/node/mod.ts";
import { err, ok, printable, type Result } from "../../foundations/base/mod.ts";
import { lineWithoutSecrets } from "../../foundations/secrets/mod.ts";
import { formatOf, mailOf, type Report } from "../../reports/alert/mod.ts";
import { LONGEST_REASON, request } from "./request.ts";
import { sendByProgram } from "./sendmail.ts";
import { sendBySmtp } from "./smtp.ts";

type Options = Recipient["options"];

/** For logs and messages. All of a web address but its host may be secret. */
export function recipientText(recipient: string): string {
  const url = webAddress(recipient);
  if (url !== null) return `${url.origin}/…`;
  return printable(recipient.replace(/\/.*/s, "/…"), LONGEST_REASON);
}

/** The value names the server or program that has taken a mail, and is null for a webhook. The error says why none has. */
export async function deliver(
  report: Report,
  recipient: string,
  options: Options = {},
): Promise<Result<string | null>> {
  const url = webAddress(recipient);
  if (url !== null) return post(report, url, options);
  const to = mailAddress(recipient);
  if (to === null)
    return err(
      "a recipient must be one mail address, or a web address that begins with https:// or http://",
    );
  const [server, mail] = [mailServer(options), mailOf(report, to)];
  if (!server.ok) return server;
  if (server.value === null) return sendByProgram(to, mail);
  return sendBySmtp(server.value, options, { to, subject: mail.subject, text: mail.body });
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
