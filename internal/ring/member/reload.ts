/** A reloaded corosync.conf, checked against the one that runs before anything is changed. */
import { err, ok, type Result } from "../../foundations/base/mod.ts";
import {
  keepFixed,
  keepFixedOfLinks,
  readConf,
  runningLink,
} from "../../foundations/corosync-conf/mod.ts";
import { type ConfFile, complaintText, familyOf, interpret, type RingConfig } from "./config.ts";

export interface Reloaded {
  config: RingConfig;
  /** What was changed in the file and stays as it is in the ring. */
  notices: string[];
}

export function reloaded(
  running: RingConfig,
  { tree, resolved }: ConfFile,
  members: readonly number[],
): Result<Reloaded> {
  const kept = keepFixed(tree, running.tree);
  const meant = readConf(tree, resolved);
  if (meant.ok) kept.push(...keepFixedOfLinks(tree, meant.value, running.settings));
  const read = interpret(running.path, tree, resolved);
  if (!read.ok) return err(complaintText(running.path, read.error));
  const moved = movedName(running, read.value, members);
  if (moved !== null) return err(moved);
  const { nodeId } = running.me;
  const me = read.value.settings.nodes.find((node) => node.nodeId === nodeId);
  if (me === undefined)
    return err(
      `this node (${nodeId}) is not in the new nodelist; stop the cluster on it now, because nodes with the new file will exclude it`,
    );
  const config = { ...read.value, me };
  const refusal =
    movedAddress(running, config, members) ??
    newGap(running, config) ??
    renumberedMember(running, config, members);
  if (refusal !== null) return err(refusal);
  const notices = kept.map(
    (key) => `Modified entry '${key}' in corosync.conf cannot be changed at run-time`,
  );
  return ok({ config, notices });
}

/** Without `nodeid` the id is made of the address, so a move looks like a removal and an addition. */
function movedName(
  running: RingConfig,
  next: Omit<RingConfig, "me">,
  members: readonly number[],
): string | null {
  for (const { nodeId, addresses } of running.settings.nodes) {
    if (!members.includes(nodeId) || next.addresses.has(nodeId)) continue;
    for (const [link, name] of addresses) {
      const heir = next.settings.nodes.find((node) => node.addresses.get(link) === name);
      const address = heir && next.addresses.get(heir.nodeId)?.get(link);
      const old = running.addresses.get(nodeId)?.get(link);
      if (address !== undefined && address !== old)
        return `'${name}' now resolves to ${address}, but its node is running on ${old}; stop it first`;
    }
  }
  return null;
}

/** The member itself refuses such a file: the others would drop it, and have it fenced. */
function renumberedMember(
  running: RingConfig,
  next: RingConfig,
  members: readonly number[],
): string | null {
  for (const member of members.filter((id) => !next.addresses.has(id))) {
    const own = running.addresses.get(member);
    const ownName = running.settings.nodes.find((node) => node.nodeId === member)?.name ?? null;
    for (const { nodeId, name } of next.settings.nodes) {
      const addresses = [...(next.addresses.get(nodeId) ?? [])];
      const sameAddress = addresses.some(([link, address]) => own?.get(link) === address);
      const sameName = name !== null && name === ownName && !running.addresses.has(nodeId);
      if (sameAddress || sameName)
        return `node ${member} is running and cannot become node ${nodeId}; stop it first`;
    }
  }
  return null;
}

/** With knet, a node that is stopped may move. */
function movedAddress(
  running: RingConfig,
  next: RingConfig,
  members: readonly number[],
): string | null {
  for (const [nodeId, addresses] of next.addresses) {
    const isAbsent = nodeId !== running.me.nodeId && !members.includes(nodeId);
    if (isAbsent && running.settings.transport === "knet") continue;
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

/** A gap that the ring has been running with stops no reload. */
function newGap(running: RingConfig, next: RingConfig): string | null {
  const old = new Set(gaps(running));
  return gaps(next).find((gap) => !old.has(gap)) ?? null;
}

/** Where a link does not join all nodes. */
function* gaps({ settings, addresses }: RingConfig): Generator<string> {
  const links = settings.links.length > 0 ? settings.links.map(({ link }) => link) : [0];
  for (const [nodeId, own] of addresses) {
    for (const link of links) if (!own.has(link)) yield `node ${nodeId} has no ring${link}_addr`;
  }
  for (const link of links) {
    const all = [...addresses.values()].flatMap((own) => own.get(link) ?? []);
    if (new Set(all.map(familyOf)).size > 1) yield `link ${link} has both IPv4 and IPv6 addresses`;
  }
}
