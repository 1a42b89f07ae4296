/** corosync-qnetd-certutil and corosync-qdevice-net-certutil. Callers parse the lines "… stored in PATH". */

import {
  errOut,
  fileErrorText,
  out,
  readStdinBytes,
  readUserFile,
} from "../../internal/command-support/program/mod.ts";
import { Limits } from "../../internal/foundations/base/mod.ts";
import { underRoot } from "../../internal/host/os/mod.ts";
import {
  acceptCertificate,
  CertificateStore,
  checkClusterPair,
  copyToNss,
  importClusterPair,
  initArbitrator,
  initNode,
  requestCertificate,
  signClusterRequest,
} from "../../internal/host/qdevice/mod.ts";
import { ARBITRATOR_CERTIFICATES, NODE_CERTIFICATES } from "../../internal/ring/qdevice/mod.ts";
import { readOptions } from "./options.ts";

const DER_SEQUENCE = 0x30;

/** An argument is missing or cannot be read: exit code 2. */
class ArgumentError extends Error {}

interface Arguments {
  /** The content of the file of -c, as DER. */
  file(): Uint8Array;
  clusterName(): string;
}

interface Utility {
  folder: string;
  spec: string;
  usage: string;
  /** By option. Each returns the line to print. */
  operations: Record<
    string,
    (store: CertificateStore, given: Arguments) => Promise<string> | string
  >;
}

const ARBITRATOR: Utility = {
  folder: ARBITRATOR_CERTIFICATES,
  spec: "Gisc:n:",
  usage: `usage: corosync-qnetd-certutil [-i | -s] [-c file] [-n cluster_name]

  -i       Create the CA and the certificate of corosync-qnetd.
  -s       Sign the request (-c) of a cluster (-n).
  -c file  A file in DER, PEM or base64; - is standard input.
  -n name  The name of the cluster.
  -G       Accepted for compatibility: no file is writable by the group.
`,
  operations: {
    i: async (store) => `QNetd CA certificate is exported as ${await initArbitrator(store)}`,
    s: async (store, { file, clusterName }) =>
      `Certificate stored in ${await signClusterRequest(store, file(), clusterName())}`,
  },
};

const NODE: Utility = {
  folder: NODE_CERTIFICATES,
  spec: "iMmrtc:n:",
  usage: `usage: corosync-qdevice-net-certutil [-i | -r | -M | -m | -t] [-c file] [-n cluster_name]

  -i       On each node: trust the CA (-c) of the arbitrator.
  -r       On one node: create the certificate request of the cluster (-n).
  -M       On that node: import the signed certificate (-c), and export it with
           its key as a PKCS #12 file.
  -m       On the other nodes: import that file (-c).
  -t       Test whether this node has a certificate of the cluster (-n), signed
           by the CA (-c).
  -c file  A file in DER, PEM or base64; - is standard input.
  -n name  The name of the cluster.
'pcs quorum device add' takes all these steps.
`,
  operations: {
    i(store, { file }) {
      initNode(store, file());
      return `Imported the CA into ${store.folder}`;
    },
    r: async (store, { clusterName }) =>
      `Certificate request stored in ${await requestCertificate(store, clusterName())}`,
    M(store, { file }) {
      const exported = acceptCertificate(store, file());
      shareWithNss(store);
      return `Certificate stored in ${exported}`;
    },
    t(store, { file, clusterName }) {
      checkClusterPair(store, file(), clusterName());
      return "The certificate is present";
    },
    m(store, { file }) {
      importClusterPair(store, file());
      shareWithNss(store);
      return "Imported the cluster's certificate and key";
    },
  },
};

/** Our own daemon does not need the copy, so its failure is only a warning. */
function shareWithNss(store: CertificateStore): void {
  try {
    copyToNss(store);
  } catch (error) {
    errOut(
      `Warning: the certificate could not be copied into the NSS database: ${(error as Error).message}\n`,
    );
  }
}

export async function main(argv: string[], name: string): Promise<number> {
  const { folder, spec, usage, operations } =
    name === "corosync-qnetd-certutil" ? ARBITRATOR : NODE;
  const given = readOptions(name, argv, spec, usage);
  if (typeof given === "number") return given;
  const letter = [...given.keys()].findLast((each) => each in operations);
  if (letter === undefined) {
    out(usage);
    return 0;
  }
  const store = new CertificateStore(underRoot(folder));
  try {
    if (letter === "i" && store.isInitialized)
      throw new Error(`Certificate database (${store.folder}) already exists. Delete it first`);
    if (letter !== "i" && !store.isInitialized)
      throw new Error(`Certificate database doesn't exist. Use ${name} -i to create it`);
    out(`${await operations[letter]!(store, argumentsOf(given))}\n`);
    return 0;
  } catch (error) {
    errOut(`${name}: ${(error as Error).message}\n`);
    return error instanceof ArgumentError ? 2 : 1;
  }
}

function argumentsOf(given: ReadonlyMap<string, string>): Arguments {
  const required = (letter: string, what: string): string => {
    const value = given.get(letter);
    if (!value) throw new ArgumentError(`name ${what} with -${letter}`);
    return value;
  };
  return {
    clusterName: () => required("n", "the cluster"),
    file: () => toDer(readInput(required("c", "a file"))),
  };
}

function readInput(path: string): Buffer {
  try {
    const bytes =
      path === "-"
        ? readStdinBytes(Limits.qdeviceCertificateBytes)
        : readUserFile(path, Limits.qdeviceCertificateBytes);
    if (bytes !== null && bytes.length <= Limits.qdeviceCertificateBytes) return bytes;
  } catch (error) {
    throw new ArgumentError(`Can't open certificate file ${path}: ${fileErrorText(error)}`);
  }
  throw new ArgumentError(`${path} is too large for a certificate`);
}

/** pcsd sends even a PEM file in base64, and the original's CA file has a description before its PEM. */
function toDer(bytes: Buffer): Uint8Array {
  const pem = (data: Buffer): string | undefined =>
    /^-----BEGIN [^\n]*\n([^-]*)-----END /m.exec(data.toString("latin1"))?.[1];
  if (bytes[0] === DER_SEQUENCE) return bytes;
  const decoded = Buffer.from(pem(bytes) ?? bytes.toString("latin1"), "base64");
  const inner = pem(decoded);
  return inner === undefined ? decoded : Buffer.from(inner, "base64");
}
