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

/** Each that is silent costs a timeout. */
const MOST_ADDRESSES = 3;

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
  const settings = {
    ...(isIP(host) === 0 && { servername: host }),
    port,
    secure: isTls,
    requireTLS: isStrict,
    opportunisticTLS: !isStrict,
    tls: isStrict ? { ca: trusted.value } : { rejectUnauthorized: false },
    ...(user !== "" && { auth: { user, pass: pass.value }, forceAuth: true }),
    dnsTimeout: TIMEOUT_MS,
    connectionTimeout: TIMEOUT_MS,
    greetingTimeout: TIMEOUT_MS,
    socketTimeout: TIMEOUT_MS,
  };
  const envelope = { from, to: [mail.to] };
  const headers = { "Auto-Submitted": "auto-generated" };
  let failure: (NodeJS.ErrnoException & { command?: string }) | undefined;
  for (const address of await addressesOf(host)) {
    const transport = createTransport({ ...settings, host: address });
    try {
      await transport.sendMail({ ...mail, from, envelope, headers });
      return ok(`${host}:${port}`);
    } catch (error) {
      const refusal = error as NonNullable<typeof failure>;
      // A server that has answered has the last word. Any other address would repeat it.
      if (refusal.command !== "CONN") {
        failure = refusal;
        break;
      }
      failure ??= refusal;
    } finally {
      transport.close();
    }
  }
  const { code = "", message } = failure!;
  const secrets = new Sought();
  secrets.add(pass.value);
  const reason = printable(secrets.hide(message), LONGEST_REASON);
  return err(`${host}:${port} has not taken the mail (${reason}); ${ADVICE[code] ?? OTHERWISE}`);
}

/** IPv4 first. The library asks the name servers before /etc/hosts, so no alert would tell of their failure. */
async function addressesOf(host: string): Promise<string[]> {
  const found = await within(
    TIMEOUT_MS,
    lookup(host, { all: true }).catch(() => null),
  );
  const all = (found ?? []).sort((a, b) => a.family - b.family).map(({ address }) => address);
  return all.length === 0 ? [host] : [...new Set(all)].slice(0, MOST_ADDRESSES);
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
