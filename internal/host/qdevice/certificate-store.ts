/**
 * The certificates of a node or an arbitrator. They are PEM files in the folder of the originals' NSS
 * database. What is not there as PEM is read from that database.
 */
import { createPrivateKey, type KeyObject, X509Certificate } from "node:crypto";
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { nssCertificate, nssKeys } from "./nss.ts";

/** PEM texts, as TLS takes them. */
export interface Credentials {
  ca: string;
  cert?: string;
  key?: string;
}

export interface Pair {
  certificate: X509Certificate;
  key: KeyObject;
}

/** Each has the files NAME.pem and NAME-key.pem, or this nickname in an NSS database. */
export const NICKNAMES = { ca: "QNet CA", server: "QNetd Cert", cluster: "Cluster Cert" };
type Name = keyof typeof NICKNAMES;

export class CertificateStore {
  readonly folder: string;

  constructor(folder: string) {
    this.folder = folder;
  }

  path(file: string): string {
    return join(this.folder, file);
  }

  get isInitialized(): boolean {
    return ["ca.pem", "cert9.db", "cert8.db"].some((file) => existsSync(this.path(file)));
  }

  /** Throws an error that names the folder, as do the other readers. */
  certificate(name: Name): X509Certificate {
    return this.#read(`the certificate "${NICKNAMES[name]}"`, () => {
      const path = this.path(`${name}.pem`);
      if (existsSync(path)) return new X509Certificate(readFileSync(path));
      return this.hasDatabase() ? nssCertificate(this.folder, NICKNAMES[name]) : null;
    });
  }

  pair(name: Name): Pair {
    const certificate = this.certificate(name);
    return { certificate, key: this.keyOf(certificate, `${name}-key.pem`) };
  }

  keyOf(certificate: X509Certificate, file: string): KeyObject {
    return this.#read(`the key of "${certificate.subject}"`, () => {
      const path = this.path(file);
      const inDatabase = (): KeyObject[] => (this.hasDatabase() ? nssKeys(this.folder) : []);
      const keys = existsSync(path) ? [createPrivateKey(readFileSync(path))] : inDatabase();
      return keys.find((key) => certificate.checkPrivateKey(key)) ?? null;
    });
  }

  credentials(name: Exclude<Name, "ca">): Credentials {
    const { certificate, key } = this.pair(name);
    return { ca: this.certificate("ca").toString(), cert: certificate.toString(), key: pemOf(key) };
  }

  hasDatabase(): boolean {
    if (existsSync(this.path("cert9.db"))) return true;
    if (!existsSync(this.path("cert8.db"))) return false;
    throw new Error("the NSS database has the old format (cert8.db)");
  }

  #read<T>(what: string, read: () => T | null): T {
    let found: T | null;
    try {
      found = read();
    } catch (error) {
      throw new Error(`cannot read ${what} in ${this.folder}: ${(error as Error).message}`);
    }
    if (found === null) throw new Error(`${what} is not in ${this.folder}`);
    return found;
  }
}

export function pemOf(key: KeyObject): string {
  return key.export({ format: "pem", type: "pkcs8" }).toString();
}
