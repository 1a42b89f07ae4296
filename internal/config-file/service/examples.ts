/** The files of `muster example service`, and of its special cases `haproxy` and `nfs`. The page's form uses them too. */
import { err, ok, type Result } from "../../base/mod.ts";
import { isDatabaseType } from "../../cib/mod.ts";
import {
  fileOf,
  type Layout,
  onAllNodes,
  onDrbd,
  onlyOn,
  onOneNode,
  type Part,
} from "./layouts.ts";
import { address, block, FOLLOWS_NETWORK, item, LIMITS, primitive, unit } from "./parts.ts";
import type { Address, Wishes, Words } from "./wishes.ts";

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

/** By the answer to `data=`: the further words that it needs, those that it takes, and what the file is. */
const DATA: Readonly<
  Record<string, { needs: Record<string, string>; takes: string[]; about: string }>
> = {
  none: { needs: {}, takes: [], about: "without data" },
  nfs: {
    needs: { directory: "/var/lib/shop", device: "SERVER:/export/shop" },
    takes: [],
    about: "whose data are on an NFS server",
  },
  disk: {
    needs: { directory: "/var/lib/shop", device: "/dev/disk/by-id/NAME" },
    takes: ["fstype"],
    about: "whose data are on a shared disk",
  },
  drbd: {
    needs: { directory: "/var/lib/shop" },
    takes: ["device", "fstype", "drbd"],
    about: "whose data DRBD mirrors between two nodes",
  },
};

/** These depend on the answer to `data=`. */
export const DATA_WORDS = ["directory", "device", "fstype", "drbd"];

const NO_DEVICE =
  "This cluster has no fence device, and a watchdog may not be enough: a paused virtual machine pauses its watchdog too, and softdog cannot reset a frozen kernel. " +
  "If such a node resumes, two nodes have the disk mounted, which destroys the file system. Add a fence device; see 'muster help fencing'.";

const WAITS_FOR_SERVER = block(
  "operations",
  "# While the NFS server is away, the monitor and the stop hang. A stop that times out gets the node fenced.",
  item({ name: "monitor", interval: "20s", timeout: "600s" }),
  item({ name: "start", timeout: "60s" }),
  item({ name: "stop", timeout: "600s" }),
);

export function serviceExample(words: Words, wishes: Wishes, site: ExampleSite): Result<Example> {
  const mistake = mistakeIn(words, wishes);
  if (mistake !== null) return err(mistake);
  const [name, data] = [words.get("unit")!, words.get("data")!];
  // An id has fewer characters than a unit's name, and begins with a letter.
  const stem = name
    .replace(/\.(service|timer|socket|path|target)$/, "")
    .replace(/[^\w.-]/g, "-")
    .replace(/^(?![a-z_])/i, "_");
  const id = (suffix: string): string => prefixed(wishes, stem + suffix);
  const own = { id: id(""), lines: unit(id(""), name, wishes.check, wishes.isFast) };
  const addresses = addressParts(wishes, (at) => id(at === 0 ? "-address" : `-address-${at + 1}`));
  let layout: Layout;
  if (data === "none" && runsOnAllNodes(name, wishes))
    layout = onAllNodes({ clone: id("-clone"), tag: id("-addresses") }, own.lines, addresses);
  else {
    const members = data === "none" ? [own] : [mountOf(id("-data"), words), own];
    layout = onOneNode({ group: id("-group"), addresses: id("-addresses") }, members, addresses);
  }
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
    ...(data === "none" && isDatabaseType(name)
      ? [
          `${name} is a database. With data=none, each node has its own data, and clients find others after a move.`,
        ]
      : []),
  ];
  return ok({
    text: fileOf(about, nodes.length > 0 ? onlyOn(layout, id("-resources"), nodes) : layout),
    warnings,
  });
}

/** What has no address, such as a timer or a queue's worker, is in a cluster in order to run only once. */
function runsOnAllNodes(name: string, { addresses }: Wishes): boolean {
  return addresses.length > 0 && !/\.(timer|path)$/.test(name);
}

function mistakeIn(words: Words, wishes: Wishes): string | null {
  const [name, data = "", directory = "/", device] = ["unit", "data", "directory", "device"].map(
    (key) => words.get(key),
  );
  if (!Object.hasOwn(DATA, data)) return `data is 'none', 'nfs', 'disk' or 'drbd', not '${data}'`;
  if (name === undefined || !/^[\w:.@\\-]+$/.test(name))
    return "name the systemd unit, as in unit=shop";
  const { needs, takes } = DATA[data]!;
  const missing = Object.entries(needs).filter(([key]) => !words.has(key));
  if (missing.length > 0)
    return `data=${data} needs more words, such as ${missing.map((pair) => pair.join("=")).join(" ")}`;
  if (wishes.isFast && !(data === "none" && runsOnAllNodes(name, wishes)))
    return "failover=fast can run a service twice, so it is only for one with an address and data=none";
  const extra = DATA_WORDS.find((key) => words.has(key) && !(key in needs) && !takes.includes(key));
  if (extra !== undefined) return `data=${data} does not take ${extra}=...`;
  if (!directory.startsWith("/"))
    return `the directory must be an absolute path, not '${directory}'`;
  if (device === undefined) return null;
  if (data === "nfs")
    return /^[^/].*:\//.test(device)
      ? null
      : `for NFS, the device is SERVER:/FOLDER, not '${device}'`;
  return device.startsWith("/dev/") ? null : `the device is a path in /dev, not '${device}'`;
}

function mountOf(id: string, words: Words): Part {
  const drbd = words.get("drbd");
  const parameters = {
    device:
      words.get("device") ?? (drbd === undefined ? "/dev/drbd0" : `/dev/drbd/by-res/${drbd}/0`),
    directory: words.get("directory"),
    fstype: words.get("data") === "nfs" ? "nfs" : (words.get("fstype") ?? "ext4"),
    // The usual way to find what keeps a mount busy hangs when any NFS server is gone.
    force_unmount: "safe",
  };
  const waits = words.get("data") === "nfs" ? WAITS_FOR_SERVER.map((line) => `  ${line}`) : [];
  return {
    id,
    lines: [...primitive(id, "ocf:heartbeat:Filesystem", parameters, LIMITS), ...waits],
  };
}

export function haproxyExample(_: Words, wishes: Wishes): Result<Example> {
  const id = (name: string): string => prefixed(wishes, name);
  const addresses = addressParts(orSamples(wishes, 80, 81, 82), (at) =>
    id(`address-${["web", "api", "admin"][at] ?? at + 1}`),
  );
  const proxy = unit(id("haproxy"), "haproxy", wishes.check, wishes.isFast);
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

function prefixed({ prefix }: Wishes, id: string): string {
  return prefix === undefined ? id : `${prefix}-${id}`;
}

function addressParts({ addresses, isFast }: Wishes, idOf: (at: number) => string): Part[] {
  const meta = { ...FOLLOWS_NETWORK, ...(isFast && { requires: "quorum" }) };
  return addresses.map((each, at) => ({ id: idOf(at), lines: address(idOf(at), each, meta) }));
}

function orSamples(wishes: Wishes, ...hosts: number[]): Wishes {
  const samples = hosts.map((host): Address => ({ ip: `192.0.2.${host}`, cidr_netmask: 24 }));
  return wishes.addresses.length > 0 ? wishes : { ...wishes, addresses: samples };
}

function pairOf({ nodes: [first = "node1", second = "node2"] }: ExampleSite): string[] {
  return [first, second];
}
