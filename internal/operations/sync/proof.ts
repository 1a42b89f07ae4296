/** pcsd lets in whoever knows the password of hacluster. Only root can read the ring's key, so a request proves that too. */
import { createHmac, timingSafeEqual } from "node:crypto";
import { disk } from "../../host/files/mod.ts";
import { Paths, underRoot } from "../../host/os/mod.ts";
import type { SignedRequest, SyncRequest } from "../../reports/settings/mod.ts";

/** Empty on a node without that key, such as a remote node. */
function proofOf(request: string): string {
  const key = disk.read(underRoot(Paths.corosyncAuthkey));
  return key === null ? "" : createHmac("sha256", key).update(`sync ${request}`).digest("hex");
}

export function signed(wanted: SyncRequest): SignedRequest {
  const request = JSON.stringify(wanted);
  return { request, proof: proofOf(request) };
}

export function isProven({ request, proof }: SignedRequest): boolean {
  const [right, given] = [Buffer.from(proofOf(request)), Buffer.from(proof)];
  return right.length === 0 || (right.length === given.length && timingSafeEqual(right, given));
}
