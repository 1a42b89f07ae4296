/** The certificates among a service's settings that are its own. */
import { createHash, createPublicKey, type KeyObject, X509Certificate } from "node:crypto";
import type { Collected } from "./collect.ts";

const DAY_MS = 86_400_000;

/** What a file in PEM holds. Keys are known by a digest of their public half. */
export interface Pem {
  /** The first one, which in a chain is the server's. */
  certificate?: Validity & { names: string; key: string; isAuthority: boolean };
  privateKey?: string;
}

export interface Validity {
  fromMs: number;
  toMs: number;
}

function digestOf(key: KeyObject): string {
  return createHash("sha256")
    .update(key.export({ type: "spki", format: "der" }))
    .digest("hex");
}

export function pemOf(bytes: Buffer): Pem {
  const pem: Pem = {};
  if (!bytes.includes("-----BEGIN ")) return pem;
  const text = bytes.toString("latin1");
  const [first, second] =
    text.match(/-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----/g) ?? [];
  const [key] = /-----BEGIN (RSA |EC )?PRIVATE KEY-----[^-]+-----END [A-Z ]+-----/.exec(text) ?? [];
  try {
    const read = first === undefined ? null : new X509Certificate(first);
    if (read !== null)
      pem.certificate = {
        fromMs: Date.parse(read.validFrom),
        toMs: Date.parse(read.validTo),
        names: `${read.subject} ${read.subjectAltName}`,
        key: digestOf(read.publicKey),
        // The oldest roots do not say that they are authorities.
        isAuthority: read.ca || (second !== undefined && read.issuer === read.subject),
      };
    if (key !== undefined) pem.privateKey = digestOf(createPublicKey(key));
  } catch {
    // The service's own test tells of a file that is damaged.
  }
  return pem;
}

/**
 * A self-signed certificate often calls itself an authority, so one whose key is among the settings counts too.
 * One that has a successor, as in certbot's archive, counts only while the settings name it.
 */
export function ownCertificates({ files, named }: Collected): (Validity & { path: string })[] {
  const keys = new Set([...files.values()].map(({ pem }) => pem?.privateKey));
  const own = [...files].flatMap(([path, { pem }]) => {
    const { certificate } = pem ?? {};
    const isOwn = certificate && (!certificate.isAuthority || keys.has(certificate.key));
    return isOwn ? { ...certificate, path } : [];
  });
  return [...Map.groupBy(own, ({ names }) => names).values()].flatMap((same) => {
    const lastMs = Math.max(...same.map(({ toMs }) => toMs));
    const inUse = same.filter(({ path }) => named.has(path));
    const counted = inUse.length > 0 ? inUse : same.filter(({ toMs }) => toMs === lastMs);
    // A chain and the certificate alone are two files with one certificate.
    const distinct = new Map(
      counted.map(({ path, fromMs, toMs }) => [toMs, { path, fromMs, toMs }]),
    );
    return [...distinct.values()];
  });
}

/** A certificate that lives for days is renewed late, and one that lives for years needs no warning months ahead. */
export function expiresSoon({ fromMs, toMs }: Validity, nowMs: number): boolean {
  return toMs - nowMs < Math.min(14 * DAY_MS, (toMs - fromMs) / 5);
}
