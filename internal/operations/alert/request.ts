/** One HTTP request of the alert, with the alert's own proxy and certificate authority. */
import { readFileSync, statSync } from "node:fs";
import { getCACertificates } from "node:tls";
import { type Recipient, webAddress } from "../../engine/node/mod.ts";
import { err, ok, type Result } from "../../foundations/base/mod.ts";

export const TIMEOUT_MS = 15_000;
export const LONGEST_REASON = 300;
const LONGEST_ANSWER = 16 * 1024;
/** Where Debian, Red Hat and SUSE keep the authorities that the machine trusts. */
const CA_BUNDLES = [
  "/etc/ssl/certs/ca-certificates.crt",
  "/etc/pki/tls/certs/ca-bundle.crt",
  "/etc/ssl/ca-bundle.pem",
  "/etc/ssl/cert.pem",
];

/** A POST of JSON, or a GET without a body. The value is the beginning of the answer. */
export async function request(
  url: URL,
  { proxy, ca }: Recipient["options"],
  body?: object,
): Promise<Result<string>> {
  if (proxy && webAddress(proxy) === null)
    return err("the option proxy must be an address such as http://proxy.example.com:3128");
  const trusted = url.protocol === "https:" || proxy ? authorities(ca) : null;
  if (trusted?.ok === false) return trusted;
  const headers: Record<string, string> = body ? { "content-type": "application/json" } : {};
  try {
    if (url.username !== "") {
      const login = decodeURIComponent(`${url.username}:${url.password}`);
      headers["authorization"] = `Basic ${Buffer.from(login).toString("base64")}`;
    }
    const response = await fetch(url.origin + url.pathname + url.search, {
      headers,
      ...(body && { method: "POST", body: JSON.stringify(body) }),
      ...(proxy && { proxy }),
      ...(trusted && { tls: { ca: trusted.value } }),
      // A redirect would turn the POST into a GET, which delivers nothing.
      redirect: "manual",
      signal: AbortSignal.timeout(TIMEOUT_MS),
    });
    const answer = await beginningOf(response).catch(() => "");
    return response.ok
      ? ok(answer)
      : err(`the server answered with HTTP status ${response.status}`);
  } catch (error) {
    const { name, code } = error as NodeJS.ErrnoException;
    if (name === "TimeoutError") return err(`no answer within ${TIMEOUT_MS / 1000} s`);
    // The runtime's own message may quote the whole address.
    return err(
      `the request failed (${code ?? name}); check the address, the network, and the options proxy and ca`,
    );
  }
}

async function beginningOf({ body }: Response): Promise<string> {
  let bytes = Buffer.alloc(0);
  for await (const chunk of body ?? []) {
    bytes = Buffer.concat([bytes, chunk]);
    if (bytes.length > LONGEST_ANSWER) break;
  }
  return bytes.toString();
}

/** Those of the runtime and the machine, and those in the file `own`. */
export function authorities(own: string | undefined): Result<string[]> {
  const bundles = [process.env["SSL_CERT_FILE"] ?? [], ...CA_BUNDLES].flat();
  const usual = [
    ...getCACertificates("default"),
    ...getCACertificates("system"),
    ...bundles.flatMap(certificatesIn),
  ];
  const added = own ? certificatesIn(own) : [];
  if (own && added.length === 0)
    return err(
      `the option ca names ${own}, which is not a readable PEM file with a certificate on this node`,
    );
  return ok([...new Set([...usual, ...added])]);
}

function certificatesIn(path: string): string[] {
  try {
    if (!statSync(path).isFile()) return [];
    return (
      readFileSync(path, "utf8").match(
        /-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----/g,
      ) ?? []
    );
  } catch {
    return [];
  }
}
