/** The files of `muster example service`, and of its special cases `haproxy` and `nfs`. The page's form uses them too. */
import {
  canonicalAddress,
  err,
  ok,
  parseBoolean,
  type Result,
} from "../../../foundations/base/mod.ts";
import { isDatabaseType, parseCheckTarget } from "../../../foundations/cib/mod.ts";
import {
  afterAddresses,
  fileOf,
  type Layout,
  onAllNodes,
  onDrbd,
  onlyOn,
  onOneNode,
  type Part,
} from "./layouts.ts";
import { address, FOLLOWS_NETWORK, primitive, unit } from "./parts.ts";
import { DATA, mountsOf, storageMistake } from "./storage.ts";
import { type Address, checksOf, listOf, type Wishes, type Words } from "./wishes.ts";

export interface ExampleSite {
  /** Empty if they are not known. */
  nodes: string[];
  /** Those of its resources, such as `stonith:fence_ipmilan`. Null if they are not known. */
  agents: string[] | null;
}

export interface Example {
  text: string;
  /** What the user has to know about these choices. */
  warnings: string[];
}

const NO_DEVICE =
  "This cluster has no fence device, and a watchdog may not be enough: a paused virtual machine pauses its watchdog too, and softdog cannot reset a frozen kernel. " +
  "If such a node resumes, two nodes have the disk mounted, which destroys the file system. Add a fence device; see 'muster help fencing'.";

export function serviceExample(words: Words, wishes: Wishes, site: ExampleSite): Result<Example> {
  const mistake = mistakeIn(words, wishes);
  if (mistake !== null) return err(mistake);
  const [names, data] = [listOf(words.get("unit")), words.get("data")!];
  const ids = idsOf(names).map((stem) => prefixed(wishes, stem));
  const id = (suffix: string): string => ids[0] + suffix;
  const checks = checksOf(wishes.check, names.length);
  const files = listOf(words.get("settings-files"));
  const units = names.map((name, at) => ({
    id: ids[at]!,
    lines: unit(ids[at]!, name, checks[at], intervalOf(checks[at]), at === 0 ? files : []),
  }));
  const isFirst = isAddressFirst(words, wishes);
  const isOnAll = !isFirst && data === "none" && runsOnAllNodes(names, wishes);
  const addresses = addressParts(wishes, isOnAll, (at) =>
    id(at === 0 ? "-address" : `-address-${at + 1}`),
  );
  const group = { group: id("-group"), addresses: id("-addresses") };
  const mounts = mountsOf(id(""), words);
  let layout: Layout;
  if (isFirst) layout = afterAddresses(group.group, mounts, addresses, units);
  else if (isOnAll) {
    const [lines] = onOneNode(group, units, []).resources;
    layout = onAllNodes({ clone: id("-clone"), tag: id("-addresses") }, lines!, addresses);
  } else layout = onOneNode(group, [...mounts, ...units], addresses);
  if (data === "drbd")
    layout = onDrbd(
      layout,
      { clone: id("-drbd-clone"), drbd: id("-drbd") },
      words.get("drbd") ?? "r0",
    );
  const nodes = data === "drbd" ? pairOf(site) : words.has("nodes") ? site.nodes : [];
  const about = [
    `A systemd unit ${DATA[data]!.about}; see 'muster help own-application'.`,
    "The cluster starts the unit, so disable it on every node first: systemctl disable --now UNIT",
  ];
  const warnings = [
    ...(data === "disk" && site.agents?.some(isFenceDevice) === false ? [NO_DEVICE] : []),
    ...names
      .filter((name) => data === "none" && isDatabaseType(name))
      .map(
        (name) =>
          `${name} is a database. With data=none, each node has its own data, and clients find others after a move.`,
      ),
  ];
  return ok({
    text: fileOf(about, nodes.length > 0 ? onlyOn(layout, id("-resources"), nodes) : layout),
    warnings,
  });
}

/** An id has fewer characters than a unit's name, and begins with a letter. */
export function idsOf(units: string[]): string[] {
  const idOf = (name: string): string => name.replace(/[^\w.-]/g, "-").replace(/^(?![a-z_])/i, "_");
  const stems = units.map((name) =>
    idOf(name.replace(/\.(service|timer|socket|path|target)$/, "")),
  );
  // A socket and its service have the same stem.
  return stems.map((stem, at) => (stems.indexOf(stem) < at ? `${stem}-${at + 1}` : stem));
}

/** Mail, file and name servers write several lines of log for each connection. */
function intervalOf(check: string | undefined): string | undefined {
  return check === undefined || /^https?:/i.test(check) ? undefined : "10s";
}

/** What has no address, such as a timer or a queue's worker, is in a cluster in order to run only once. */
function runsOnAllNodes(units: string[], { addresses }: Wishes): boolean {
  return addresses.length > 0 && !units.some((name) => /\.(timer|path)$/.test(name));
}

/**
 * A check that names the floating address shows that the service listens only there, and so cannot start without it.
 * With failover=fast, it runs on all nodes, and must be able to bind an address that its node lacks.
 */
function isAddressFirst(words: Words, { addresses, check, failover }: Wishes): boolean {
  const own = addresses.map(({ ip }) => canonicalAddress(ip));
  const isNamed = checksOf(check, listOf(words.get("unit")).length).some((each = "") => {
    const target = parseCheckTarget(each);
    return target.ok && "host" in target.value && own.includes(canonicalAddress(target.value.host));
  });
  return parseBoolean(words.get("address-first") ?? "") ?? (isNamed && failover !== "fast");
}

function mistakeIn(words: Words, wishes: Wishes): string | null {
  const [names, data = "", first] = [
    listOf(words.get("unit")),
    words.get("data"),
    words.get("address-first"),
  ];
  if (!Object.hasOwn(DATA, data)) return `data is 'none', 'nfs', 'disk' or 'drbd', not '${data}'`;
  if (names.length === 0 || !names.every((name) => /^[\w:.@\\-]+$/.test(name)))
    return "name the systemd unit, as in unit=shop, or several, as in unit=postfix,dovecot";
  if (new Set(names.map((name) => name.replace(/\.service$/, ""))).size < names.length)
    return "name each unit only once";
  if (checksOf(wishes.check, names.length).length > names.length)
    return "there are more checks than units; give one for each unit, in the same order";
  const relative = listOf(words.get("settings-files")).find((path) => !path.startsWith("/"));
  if (relative !== undefined) return `settings-files takes absolute paths, not '${relative}'`;
  if (first !== undefined && parseBoolean(first) === null)
    return `address-first is 'yes' or 'no', not '${first}'`;
  const isFast = wishes.failover === "fast";
  if (isAddressFirst(words, wishes) && (wishes.addresses.length === 0 || isFast))
    return "address-first=yes needs an address, and does not go with failover=fast";
  if (isFast && !(data === "none" && runsOnAllNodes(names, wishes)))
    return "failover=fast is only for a service with an address and data=none, and is the default there";
  return storageMistake(words, data);
}

export function haproxyExample(_: Words, wishes: Wishes): Result<Example> {
  const id = (name: string): string => prefixed(wishes, name);
  const addresses = addressParts(orSamples(wishes, 80, 81, 82), true, (at) =>
    id(`address-${["web", "api", "admin"][at] ?? at + 1}`),
  );
  const proxy = unit(id("haproxy"), "haproxy", wishes.check);
  const about = [
    "haproxy runs on every node. The addresses are spread over the nodes where it is healthy.",
    "haproxy must be able to bind an address that its node lacks: set net.ipv4.ip_nonlocal_bind=1.",
  ];
  const layout = onAllNodes({ clone: id("haproxy-clone"), tag: id("addresses") }, proxy, addresses);
  return ok({ text: fileOf(about, layout), warnings: [] });
}

export const NFS_SAMPLES = {
  clients: "192.0.2.0/24",
  drbd: "r0",
  device: "/dev/drbd0",
  directory: "/srv/drbd",
};

export function nfsExample(words: Words, wishes: Wishes, site: ExampleSite): Result<Example> {
  const { clients, drbd, device, directory } = { ...NFS_SAMPLES, ...Object.fromEntries(words) };
  const id = (name: string): string => prefixed(wishes, name);
  const member = (name: string, agent: string, parameters: object, ...comment: string[]): Part => ({
    id: id(name),
    lines: [...comment, ...primitive(id(name), `ocf:heartbeat:${agent}`, parameters)],
  });
  const members = [
    member("file-system", "Filesystem", { device, directory, fstype: "ext4" }),
    member(
      "nfs-server",
      "nfsserver",
      { nfs_shared_infodir: `${directory}/info`, nfs_server_scope: "file-server" },
      "# The clients' locks move with the data. Delete nfs_server_scope if resource-agents is older than 4.10.",
    ),
    member("nfs-export", "exportfs", {
      directory: `${directory}/share`,
      clientspec: clients,
      fsid: 0,
      options: "rw,sync",
    }),
  ];
  const addresses = orSamples(wishes, 20).addresses.map((each, at) =>
    member(at === 0 ? "nfs-address" : `nfs-address-${at + 1}`, "IPaddr2", each),
  );
  const server = onOneNode(
    { group: id("file-server"), addresses: id("nfs-addresses") },
    members,
    addresses,
  );
  const layout = onDrbd(server, { clone: id("drbd-clone"), drbd: id("drbd") }, drbd);
  const about = [
    "An NFS server whose disk DRBD mirrors between two nodes. Prepare DRBD first: 'muster help file-server'.",
  ];
  return ok({ text: fileOf(about, onlyOn(layout, id("on-drbd"), pairOf(site))), warnings: [] });
}

function isFenceDevice(agent: string): boolean {
  return agent.startsWith("stonith:") && agent !== "stonith:fence_watchdog";
}

export function prefixed({ prefix }: Wishes, id: string): string {
  return prefix === undefined ? id : `${prefix}-${id}`;
}

/** `isOnAll`: their service runs on all nodes and has no data, so they need not wait for a fencing. */
function addressParts(
  { addresses, failover }: Wishes,
  isOnAll: boolean,
  idOf: (at: number) => string,
): Part[] {
  const meta = {
    ...FOLLOWS_NETWORK,
    ...(isOnAll && failover !== "safe" && { requires: "quorum" }),
  };
  return addresses.map((each, at) => ({ id: idOf(at), lines: address(idOf(at), each, meta) }));
}

export function orSamples(wishes: Wishes, ...hosts: number[]): Wishes {
  const samples = hosts.map((host): Address => ({ ip: `192.0.2.${host}`, cidr_netmask: 24 }));
  return wishes.addresses.length > 0 ? wishes : { ...wishes, addresses: samples };
}

function pairOf({ nodes: [first = "node1", second = "node2"] }: ExampleSite): string[] {
  return [first, second];
}
