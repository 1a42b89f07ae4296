/** Rewrites a corosync.conf of version 0.1.0, which read some spellings differently. */
import { readFileSync, statSync } from "node:fs";
import { lastValue, migrateFromFirstRelease } from "../../foundations/corosync-conf/mod.ts";
import type { RingConfig } from "../../ring/member/mod.ts";
import { writeAtomic, writeKeepingAccess } from "../files/mod.ts";
import { LateUdpSocket } from "../sockets/mod.ts";
import { loadCrypto } from "./transport/knet-config.ts";
import { UDP_BUFFER_BYTES } from "./transport/udp-peers.ts";

/** A running peer pings a link that is down; the ring listens for this many of its intervals. */
const PINGS_AWAITED = 3;
const LEAST_LISTEN_MS = 2_000;
const MOST_LISTEN_MS = 10_000;

/** Returns one sentence for each kind of change, and keeps the old file beside the new one. */
export function migrateConfFile(path: string): string[] {
  // Latin-1 keeps every byte of the comments as it is.
  const before = readFileSync(path, "latin1");
  const { text, changes } = migrateFromFirstRelease(before);
  if (changes.length === 0) return changes;
  writeAtomic(`${path}.0.1.0`, Buffer.from(before, "latin1"), statSync(path).mode & 0o777);
  writeKeepingAccess(path, Buffer.from(text, "latin1"), 0o644);
  return changes;
}

/**
 * `secauth: yes` made 0.1.0 encrypt, but neither Corosync nor later versions, and no stored file tells
 * which of them ran here. A packet that is signed with this node's key does: without the migration,
 * this node could not join its sender.
 */
export async function peersNeedMigration(config: RingConfig): Promise<boolean> {
  const { settings, tree } = config;
  const isAmbiguous =
    settings.transport === "knet" &&
    lastValue(tree, "totem", "secauth") === "yes" &&
    lastValue(tree, "totem", "crypto_hash") === null;
  // Without a readable key, no version has encrypted here.
  return isAmbiguous && (await hearsSignedPacket(config).catch(() => false));
}

async function hearsSignedPacket({ settings, addresses, me }: RingConfig): Promise<boolean> {
  const key = loadCrypto({
    ...settings,
    crypto: { ...settings.crypto, cipher: "none", hash: "sha256" },
  });
  const [link] = settings.links;
  const address = link && addresses.get(me.nodeId)?.get(link.link);
  if (link === undefined || address === undefined) return false;
  const heard = Promise.withResolvers<boolean>();
  const socket = await LateUdpSocket.open({
    address,
    port: link.port,
    bufferBytes: UDP_BUFFER_BYTES,
    onData: (data) => {
      if (key.open(data) !== null) heard.resolve(true);
    },
    onError: () => {},
    log: () => {},
  });
  const listenMs = Math.max(PINGS_AWAITED * link.pingIntervalMs, LEAST_LISTEN_MS);
  const timer = setTimeout(() => heard.resolve(false), Math.min(listenMs, MOST_LISTEN_MS));
  try {
    return await heard.promise;
  } finally {
    clearTimeout(timer);
    socket.close();
  }
}
