/** The steps by which an arbitrator and its nodes get their certificates. Each throws what went wrong. */
import { type KeyObject, X509Certificate } from "node:crypto";
import { chmodSync, fchmodSync, fchownSync, lchownSync, mkdirSync, rmSync } from "node:fs";
import { ARBITRATOR_NAME } from "../../ring/qdevice/mod.ts";
import { writeAtomic } from "../files/mod.ts";
import { idOf } from "../os/mod.ts";
import { newAuthority, newKey, newRequest, signRequest } from "./authority.ts";
import { type CertificateStore, NICKNAMES, type Pair, pemOf } from "./certificate-store.ts";
import { readPkcs12, writePkcs12 } from "./pkcs12.ts";

const DAEMON_GROUP = "coroqnetd";
const REQUEST_KEY = "request-key.pem";

/** The daemon may read its own key, but neither the CA's nor change anything. Returns the CA's file. */
export async function initArbitrator(store: CertificateStore): Promise<string> {
  const authority = await newAuthority(NICKNAMES.ca);
  const key = newKey();
  const request = await newRequest(ARBITRATOR_NAME, key);
  const certificate = await signRequest(request, ARBITRATOR_NAME, authority);
  const gid = process.getuid?.() === 0 ? idOf("group", DAEMON_GROUP) : null;
  const share = (file: string, text: string): void =>
    writeAtomic(store.path(file), text, 0o640, (fd) => {
      if (gid !== null) fchownSync(fd, 0, gid);
      fchmodSync(fd, 0o640);
    });
  mkdirSync(store.folder, { recursive: true });
  chmodSync(store.folder, 0o750);
  if (gid !== null) lchownSync(store.folder, 0, gid);
  writeAtomic(store.path("ca-key.pem"), pemOf(authority.key));
  share("server-key.pem", pemOf(key));
  share("server.pem", certificate.toString());
  share("qnetd-cacert.crt", authority.certificate.toString());
  // Last: with this file the store counts as initialized.
  share("ca.pem", authority.certificate.toString());
  return store.path("qnetd-cacert.crt");
}

/** Returns the file with the cluster's certificate. */
export async function signClusterRequest(
  store: CertificateStore,
  request: Uint8Array,
  clusterName: string,
): Promise<string> {
  if (clusterName === ARBITRATOR_NAME || clusterName.includes("/"))
    throw new Error(`a cluster with a quorum device cannot be named "${clusterName}"`);
  const certificate = await signRequest(request, clusterName, store.pair("ca"));
  return write(store, `cluster-${clusterName}.crt`, certificate.raw);
}

export function initNode(store: CertificateStore, authority: Uint8Array): void {
  const certificate = readCertificate(authority);
  if (!certificate.ca) throw new Error(`"${certificate.subject}" is not the certificate of a CA`);
  mkdirSync(store.folder, { recursive: true });
  chmodSync(store.folder, 0o700);
  write(store, "ca.pem", certificate.toString());
}

/** Returns the file with the request. */
export async function requestCertificate(
  store: CertificateStore,
  clusterName: string,
): Promise<string> {
  const key = newKey();
  write(store, REQUEST_KEY, pemOf(key));
  return write(store, "qdevice-net-node.crq", await newRequest(clusterName, key));
}

/** Takes the answer to this node's request. Returns the file that the other nodes import. */
export function acceptCertificate(store: CertificateStore, signed: Uint8Array): string {
  const certificate = readCertificate(signed);
  const key = store.keyOf(certificate, REQUEST_KEY);
  storeClusterPair(store, { certificate, key });
  rmSync(store.path(REQUEST_KEY), { force: true });
  return write(store, "qdevice-net-node.p12", writePkcs12(certificate, key, NICKNAMES.cluster));
}

export function importClusterPair(store: CertificateStore, pkcs12: Uint8Array): void {
  let found: { certificates: X509Certificate[]; keys: KeyObject[] };
  try {
    found = readPkcs12(pkcs12);
  } catch (error) {
    throw new Error(`this is not a usable PKCS #12 file: ${(error as Error).message}`);
  }
  const [key] = found.keys;
  const certificate = key && found.certificates.find((each) => each.checkPrivateKey(key));
  if (!key || !certificate) throw new Error("the file holds no certificate with its key");
  storeClusterPair(store, { certificate, key });
}

export function checkClusterPair(
  store: CertificateStore,
  authority: Uint8Array,
  clusterName: string,
): void {
  const { certificate } = store.pair("cluster");
  if (certificate.toLegacyObject().subject?.CN !== clusterName)
    throw new Error(`the certificate is for "${certificate.subject}"`);
  if (!certificate.verify(readCertificate(authority).publicKey))
    throw new Error("the certificate was signed by another CA");
}

function storeClusterPair(store: CertificateStore, { certificate, key }: Pair): void {
  if (!certificate.verify(store.certificate("ca").publicKey))
    throw new Error(`"${certificate.subject}" was not signed by the CA in ${store.folder}`);
  write(store, "cluster-key.pem", pemOf(key));
  write(store, "cluster.pem", certificate.toString());
}

function readCertificate(der: Uint8Array): X509Certificate {
  try {
    return new X509Certificate(der);
  } catch {
    throw new Error("this is not a valid certificate");
  }
}

function write(store: CertificateStore, file: string, content: Uint8Array | string): string {
  writeAtomic(store.path(file), content);
  return store.path(file);
}
