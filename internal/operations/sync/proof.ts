/**
 * pcsd lets in whoever knows the password of hacluster. Only root can read the ring's key, so a request proves that too.
 * A node without that key, such as a remote node, goes by the key that it shares with the cluster's engines.
 */
import { createHmac, timingSafeEqual } from "node:crypto";
import { disk } from "../../host/files/mod.ts";
import { Paths, readDefaults, rootPrefix, underRoot } from "../../host/os/mod.ts";
import type { SignedRequest, SyncRequest } from "../../reports/settings/mod.ts";

/** Those that this node has, the ring's first. */
function ownKeys(): { path: string; key: Uint8Array }[] {
  // The nodes of a sandbox have neither keys nor pcsd, and all belong to whoever has started it.
  const sandbox = rootPrefix() === "" ? undefined : process.env["MUSTER_SANDBOX"];
  if (sandbox) return [{ path: "sandbox", key: Buffer.from(sandbox) }];
  const ofEngines = readDefaults()["PCMK_authkey_location"] || Paths.pacemakerAuthkey;
  return [Paths.corosyncAuthkey, ofEngines].flatMap((path) => {
    const key = disk.read(underRoot(path));
    return key?.length ? { path, key } : [];
  });
}

/** Without the ring's key, no cluster node accepts this node's requests. */
export function hasOnlyEnginesKey(): boolean {
  const [first] = ownKeys();
  return first !== undefined && ![Paths.corosyncAuthkey, "sandbox"].includes(first.path);
}

function proofOf(key: Uint8Array, request: string): string {
  return createHmac("sha256", key).update(`sync ${request}`).digest("hex");
}

/** A remote node gets a proof for each key, because the sender cannot know whether it has the ring's. */
export function signed(wanted: SyncRequest, isForRemote = false): SignedRequest {
  const request = JSON.stringify(wanted);
  const keys = ownKeys().slice(0, isForRemote ? 2 : 1);
  return { request, proof: keys.map(({ key }) => proofOf(key, request)).join(" ") };
}

/** Null if the request is proven. */
export function doubtAboutProof({ request, proof }: SignedRequest): string | null {
  const [own] = ownKeys();
  if (own === undefined)
    return `no request can be checked without ${Paths.corosyncAuthkey} or ${Paths.pacemakerAuthkey}; give all nodes the same ${Paths.pacemakerAuthkey}`;
  const right = Buffer.from(proofOf(own.key, request));
  const isProven = proof
    .split(" ", 2)
    .map((each) => Buffer.from(each))
    .some((given) => given.length === right.length && timingSafeEqual(right, given));
  if (isProven) return null;
  const older = own.path === Paths.corosyncAuthkey ? "" : ", and muster 0.8.0 or later";
  return `the request was not made by root on a node with the same ${own.path}${older}`;
}
