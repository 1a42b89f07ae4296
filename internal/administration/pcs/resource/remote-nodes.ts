import { connectsToRemote } from "../../../foundations/cib/mod.ts";
import { parseConf } from "../../../foundations/corosync-conf/mod.ts";
import type { Element } from "../../../foundations/xml/mod.ts";
import { type AgentName, fullName } from "../agent/name.ts";
import { idExists, idTaken } from "../cib/ids.ts";
import { nodesOf } from "../corosync/model.ts";
import type { PcsContext } from "../frame/context.ts";
import { error, forceable, type Report } from "../frame/report.ts";
import { currentAttributes } from "./primitive.ts";

type Values = ReadonlyMap<string, string>;

export const REMOTE_AGENT = "ocf:pacemaker:remote";

/** Names and addresses in use by nodes. */
export interface KnownNodes {
  names: string[];
  addresses: string[];
}

/** The scheduler ignores case, and would take the two for one node. */
export function isNameTaken(names: readonly (string | null)[], name: string): boolean {
  return names.some((each) => each?.toLowerCase() === name.toLowerCase());
}

/** As the scheduler reads the options of a guest: from all sets, and the last one counts. */
export function guestMetaOf(primitive: Element): Map<string, string> {
  const pairs = primitive.elements("meta_attributes").flatMap((set) => set.elements("nvpair"));
  return new Map(pairs.map((pair) => [pair.get("name") ?? "", pair.get("value") ?? ""]));
}

/** Remote and guest nodes that the CIB configures. */
export function nodesInCib(within: Element): KnownNodes {
  const names: string[] = [];
  const addresses: string[] = [];
  for (const primitive of within.root.descendants("primitive")) {
    const meta = guestMetaOf(primitive);
    const guest = meta.get("remote-node");
    if (guest !== undefined && guest !== "") {
      names.push(guest);
      addresses.push(meta.get("remote-addr") ?? guest);
    } else if (isRemoteConnection(primitive)) {
      names.push(primitive.id);
      addresses.push(currentAttributes(primitive).get("server") ?? primitive.id);
    }
  }
  return { names, addresses };
}

/** Those, and in a running cluster the members. A remote node has no corosync.conf to tell of them. */
export async function nodesInUse(context: PcsContext, within: Element): Promise<KnownNodes> {
  const known = nodesInCib(within);
  if (!context.cibIsInEffect) return known;
  const text = await context.env.corosyncConf.read();
  const conf = text.ok ? parseConf(text.value) : text;
  for (const { name, addresses } of conf.ok ? nodesOf(conf.value) : []) {
    if (name !== null) known.names.push(name);
    known.addresses.push(...addresses.map(({ address }) => address));
  }
  return known;
}

/** Without the members' addresses: by force, a container may be reached at a port of its host. */
export async function namesInUse(context: PcsContext, within: Element): Promise<KnownNodes> {
  return { ...nodesInCib(within), names: (await nodesInUse(context, within)).names };
}

/** As the original sees it: one whose agent comes from a template is a resource like any other. */
export function isRemoteConnection(primitive: Element): boolean {
  return (
    primitive.get("class") === "ocf" &&
    primitive.get("provider") === "pacemaker" &&
    primitive.get("type") === "remote"
  );
}

/** Only a connection that stands by itself makes a node. Else the cluster forgets what runs there. */
export function checkMayBeWrapped(element: Element): Report[] {
  if (!connectsToRemote(element) || element.parent?.name !== "resources") return [];
  return [
    error(
      `'${element.id}' connects to a remote node and cannot be grouped or cloned, use constraints instead`,
    ),
  ];
}

/** A resource that makes a remote or guest node is better made by the commands for those. */
export function checkSpecialNodes(
  within: Element,
  agent: AgentName,
  id: string,
  instance: Values,
  meta: Values,
  known: KnownNodes,
  force: boolean,
): Report[] {
  const reports: Report[] = [];
  if (fullName(agent) === REMOTE_AGENT) {
    reports.push(
      forceable(
        force,
        "this command is not sufficient for creating a remote connection, use 'pcs cluster node " +
          "add-remote'",
      ),
    );
    const host = instance.get("server") ?? id;
    if (known.addresses.includes(host)) reports.push(idTaken(host));
    else if (isNameTaken(known.names, id)) reports.push(idTaken(id));
  }
  return [...reports, ...checkGuestChange(within, meta, known, force)];
}

/** A change of the meta attribute `remote-node` makes or removes a guest node. */
export function checkGuestChange(
  within: Element,
  meta: Values,
  known: KnownNodes,
  force: boolean,
  mayRemove = false,
): Report[] {
  const name = meta.get("remote-node");
  if (name === undefined) return [];
  const verb = mayRemove && name === "" ? "removing" : "creating";
  const command = verb === "removing" ? "remove-guest" : "add-guest";
  const reports = [
    forceable(
      force,
      `this command is not sufficient for ${verb} a guest node, use 'pcs cluster node ${command}'`,
    ),
  ];
  const address = meta.get("remote-addr");
  if (
    idExists(within, name) ||
    isNameTaken(known.names, name) ||
    (address === undefined && known.addresses.includes(name))
  ) {
    reports.push(idTaken(name));
  }
  if (address !== undefined && known.addresses.includes(address)) reports.push(idTaken(address));
  return reports;
}
