/** A reloaded corosync.conf, checked against the one that runs before anything is changed. */
import { err, ok, type Result } from "../base/mod.ts";
import {
  addressNames,
  keepFixed,
  keepFixedOfLinks,
  readConf,
  runningLink,
} from "../corosync-conf/mod.ts";
import { interpret, type RingConfig, readTree } from "./config.ts";
import { resolveAll } from "./resolve.ts";

export interface Reloaded {
  config: RingConfig;
  /** What was changed in the file and stays as it is in the ring. */
  notices: string[];
}

export async function rereadConfig(running: RingConfig): Promise<Result<Reloaded>> {
  const tree = await readTree(running.path);
  if (!tree.ok) return err(tree.error.message);
  const kept = keepFixed(tree.value, running.tree);
  const resolved = await resolveAll(addressNames(tree.value));
  const meant = readConf(tree.value, resolved);
  if (meant.ok) kept.push(...keepFixedOfLinks(tree.value, meant.value, running.settings));
  const read = interpret(running.path, tree.value, resolved);
  if (!read.ok) return err(read.error.message);
  const { nodeId } = running.me;
  const me = read.value.settings.nodes.find((node) => node.nodeId === nodeId);
  if (me === undefined)
    return err(`this node (${nodeId}) is not in the new nodelist; stop it instead`);
  const config = { ...read.value, me };
  const moved = movedAddress(running, config);
  if (moved !== null) return err(moved);
  const notices = kept.map(
    (key) => `Modified entry '${key}' in corosync.conf cannot be changed at run-time`,
  );
  return ok({ config, notices });
}

function movedAddress(running: RingConfig, next: RingConfig): string | null {
  for (const [nodeId, addresses] of next.addresses) {
    for (const [link, address] of addresses) {
      const oldLink = runningLink(running.settings, link);
      const old = oldLink && running.addresses.get(nodeId)?.get(oldLink.link);
      if (old === undefined || old === address) continue;
      return (
        `new config has different address for link ${link} (addr changed from ${old} to ${address}). ` +
        "To reconfigure an interface it must be deleted and recreated"
      );
    }
  }
  return null;
}
