/** Gives one mail to the server that the alert's option `smtp` names. */
import { lookup } from "node:dns/promises";
import { isIP } from "node:net";
import { hostname } from "node:os";
import { type MailServer, mailAddress, type Recipient } from "../../engine/node/mod.ts";
import { err, ok, printable, type Result, settingsText } from "../../foundations/base/mod.ts";
import { Sought } from "../../foundations/secrets/mod.ts";
import { readRegular } from "../../host/files/mod.ts";
import { underRoot, within } from "../../host/os/mod.ts";
import { authorities, LONGEST_REASON, TIMEOUT_MS } from "./request.ts";

/** No option names this file, or the right to change an alert would be a right to send any file's content. */
const PASSWORD_FILE = "/etc/muster/smtp-password";

/** The value names the server. The error says why it has not taken the mail. */
export async function sendBySmtp(
  { host, port, isTls }: MailServer,
  options: Recipient["options"],
  mail: { to: string; subject: string; text: string },
): Promise<Result<string>> {
  const { ca, "smtp-user": user = "" } = options;
  const from = options["from"] || (user.includes("@") ? user : `muster@${hostname()}`);
  if (mailAddress(from) !== from) return err("the option from must be one mail address");
  const pass = passwordOf(options);
  if (!pass.ok) return pass;
  // Without anything to protect or to verify, TLS is used as between mail servers: if it is offered, and unverified.
  const isStrict = isTls || user !== "" || Boolean(ca);
  const trusted = isStrict ? authorities(ca) : ok([]);
  if (!trusted.ok) return trusted;
  const { createTransport } = await import("nodemailer");
  const transport = createTransport({
    host: await addressOf(host),
    ...(isIP(host) === 0 && { servername: host }),
    port,
    secure: isTls,
    requireTLS: isStrict,
    tls: isStrict ? { ca: trusted.value } : { rejectUnauthorized: false },
    ...(user !== "" && { auth: { user, pass: pass.value }, forceAuth: true }),
    dnsTimeout: TIMEOUT_MS,
    connectionTimeout: TIMEOUT_MS,
    greetingTimeout: TIMEOUT_MS,
    socketTimeout: TIMEOUT_MS,
  });
  try {
    const envelope = { from, to: [mail.to] };
    const headers = { "Auto-Submitted": "auto-generated" };
    await transport.sendMail({ ...mail, from, envelope, headers });
    return ok(`${host}:${port}`);
  } catch (error) {
    const { code = "", message } = error as NodeJS.ErrnoException;
    const secrets = new Sought();
    secrets.add(pass.value);
    const reason = printable(secrets.hide(message), LONGEST_REASON);
    return err(`${host}:${port} has not taken the mail (${reason}); ${ADVICE[code] ?? OTHERWISE}`);
  } finally {
    transport.close();
  }
}

/** The library asks the name servers before /etc/hosts, so no alert would tell of their failure. */
async function addressOf(host: string): Promise<string> {
  const found =
    (await within(
      TIMEOUT_MS,
      lookup(host, { all: true }).catch(() => null),
    )) ?? [];
  return (found.find(({ family }) => family === 4) ?? found[0])?.address ?? host;
}

const ADVICE: Record<string, string> = {
  EAUTH: "check the option smtp-user and the password",
  EENVELOPE: "check the recipient, the option from, and whether the server wants smtp-user",
};
const OTHERWISE = "check the network, and the options smtp and ca";

function passwordOf(options: Recipient["options"]): Result<string> {
  const { "smtp-user": user, "smtp-password": given = "" } = options;
  if (!user) return given === "" ? ok("") : err("the option smtp-password needs smtp-user");
  if (given !== "") return ok(given);
  const missing = `smtp-user needs a password: write it into ${PASSWORD_FILE} on every node, for root alone to read`;
  try {
    const [line] = settingsText(readRegular(underRoot(PASSWORD_FILE))).split(/\r?\n/);
    return line ? ok(line) : err(missing);
  } catch {
    return err(missing);
  }
}
