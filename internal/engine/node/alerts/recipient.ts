/** The two kinds of recipient that the built-in alert can send to, and the server for its mail. */
import { err, ok, type Result } from "../../../foundations/base/mod.ts";

/** No option, file, pipe or second address can look like this. */
const MAIL_ADDRESS = /^\w[\w.+=-]*(@[a-z\d][a-z\d.-]*)?$/i;

export function webAddress(recipient: string): URL | null {
  return /^https?:\/\//i.test(recipient) ? URL.parse(recipient) : null;
}

export function mailAddress(recipient: string): string | null {
  const address = recipient.replace(/^mailto:/i, "");
  return MAIL_ADDRESS.test(address) ? address : null;
}

export interface MailServer {
  host: string;
  port: number;
  /** TLS begins with the connection, and not by STARTTLS. */
  isTls: boolean;
}

/** Null without the option `smtp`. The error does not quote it, because it may hold a password. */
export function mailServer(options: Record<string, string>): Result<MailServer | null> {
  const written = options["smtp"]?.trim();
  if (!written) return ok(null);
  const [, scheme, name, ipv6, given] =
    /^(?:(smtps?):\/\/)?(?:([\w.-]+)|\[([\da-f:.]+)\])(?::(\d+))?\/?$/i.exec(written) ?? [];
  const isTls = scheme?.toLowerCase() === "smtps" || given === "465";
  const port = Number(given ?? (isTls ? 465 : options["smtp-user"] ? 587 : 25));
  const host = name ?? ipv6;
  if (host !== undefined && port > 0 && port < 65_536) return ok({ host, port, isTls });
  return err(
    "the option smtp must be HOST, HOST:PORT or smtps://HOST:PORT; a login goes into smtp-user and smtp-password",
  );
}
