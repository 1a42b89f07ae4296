/** What resources name or need on a node, and what else on a node would start them. */

import { isTrue } from "../../foundations/base/mod.ts";
import { healthCheckOf, holdersOf, isAnnouncedBy, knownFamily } from "../../foundations/cib/mod.ts";
import { allPrimariesOf, isStorage, type Primitive } from "./primitives.ts";
import { parametersOf, pathUses } from "./relations.ts";

export interface Need {
  resource: string;
  kind: "path" | "user" | "interface";
  name: string;
}

/** Parameters whose paths must exist before the start, and those whose paths the service makes itself. */
const EXISTING = /conf|bin|script|cmd|device|data|profile|home|key|cert|xmfile|httpd|ctl|psql/i;
const MADE = /pid|log|sock|state|lock|tmp/i;

export function needKey({ kind, name }: Need): string {
  return `${kind} ${name}`;
}

/** What other resources provide is left out: it exists only where they run. */
export function needsOf(primitives: readonly Primitive[]): Need[] {
  const makesLinks = primitives.some(({ resource }) => resource.type === "symlink");
  const paths = pathUses(primitives)
    .filter(
      ({ user, parameter, path, providers }) =>
        !isSetByRule(user, parameter) &&
        providers.length === 0 &&
        EXISTING.test(parameter) &&
        !MADE.test(parameter) &&
        !/\s/.test(path),
    )
    .filter(
      ({ user, path }) =>
        !allPrimariesOf(user.resource).some(
          (each) =>
            isStorage(each) &&
            (each.type !== "Filesystem"
              ? path.startsWith("/dev/") || !/LVM|drbd/.test(each.type)
              : makesLinks),
        ),
    )
    .map(({ user, path }): Need => ({ resource: user.id, kind: "path", name: path }));
  const makesInterfaces = primitives.some(({ resource }) => resource.type.startsWith("iface-"));
  const others = primitives
    .filter(({ resource }) => !resource.fenceDevice)
    .flatMap((primitive): Need[] => {
      const parameters = parametersOf(primitive);
      const user = isSetByRule(primitive, "user", "pgdba", "system_user")
        ? undefined
        : (parameters["user"] ??
          parameters["pgdba"] ??
          parameters["system_user"] ??
          knownFamily(primitive.resource.type).user);
      const nic =
        makesInterfaces || isSetByRule(primitive, "nic", "interface")
          ? undefined
          : (parameters["nic"] ?? parameters["interface"])?.split(":")[0];
      return [
        ...(typeof user === "string"
          ? [{ resource: primitive.id, kind: "user", name: user } as const]
          : []),
        ...(nic ? [{ resource: primitive.id, kind: "interface", name: nic } as const] : []),
      ];
    });
  const programs = primitives.flatMap(({ id, resource }): Need[] => {
    const check = healthCheckOf(resource.xml);
    return check?.ok && check.value.target.type === "program"
      ? [{ resource: id, kind: "path", name: check.value.target.path }]
      : [];
  });
  return [...paths, ...others, ...programs];
}

/** A rule can give each node its own value, such as the name of its interface. */
function isSetByRule({ resource }: Primitive, ...parameters: string[]): boolean {
  return holdersOf(resource.xml)
    .flatMap((holder) => holder.elements("instance_attributes"))
    .filter((set) => set.first("rule") !== null)
    .flatMap((set) => set.elements("nvpair"))
    .some((pair) => parameters.includes(pair.get("name") ?? ""));
}

/** The files, and folders of files, in which a node is told what to set up at boot. */
const NETWORK_PATHS = [
  "/etc/network/interfaces",
  "/etc/network/interfaces.d",
  "/etc/netplan",
  "/etc/systemd/network",
  "/etc/NetworkManager/system-connections",
  "/etc/sysconfig/network-scripts",
  "/etc/sysconfig/network",
];
export const BOOT_PATHS: readonly string[] = [
  "/etc/fstab",
  "/etc/exports",
  "/etc/exports.d",
  "/etc/lvm/lvm.conf",
  "/etc/lvm/lvmlocal.conf",
  "/etc/libvirt/qemu/autostart",
  ...NETWORK_PATHS,
];

/** The files among {@link BOOT_PATHS} by which the node itself would mount, activate or start a resource. */
export function bootRivals(
  primitives: readonly Primitive[],
  files: readonly { path: string; text: string }[],
): { resource: string; file: string }[] {
  return files.flatMap(({ path, text }) => {
    const settings = text.replace(/#.*/g, "");
    return primitives
      .filter((primitive) => primitive.wanted && setsUp(primitive, path, settings))
      .map(({ id }) => ({ resource: id, file: path }));
  });
}

function setsUp(primitive: Primitive, path: string, text: string): boolean {
  const { resource } = primitive;
  const { directory, vgname, volgrpname, ip, ipv6addr, config, lvs_support, vg_access_mode } =
    parametersOf(primitive);
  // With LVS, every node keeps the address on its loopback interface.
  if (isTrue(lvs_support)) return false;
  // A shared volume group cannot be activated until its agent has started the locking.
  if (vg_access_mode === "lvmlockd") return false;
  const rows = (): string[][] => text.split("\n").map((line) => line.trim().split(/\s+/));
  const isDirectory = (word = ""): boolean =>
    word !== "" && word.replace(/\/$/, "") === directory?.replace(/\/$/, "");
  if (resource.type === "Filesystem" && path === "/etc/fstab")
    return (
      !resource.top().isClone &&
      rows().some(
        ([, place, , options = ""]) =>
          isDirectory(place) && (!/\bnoauto\b/.test(options) || options.includes("automount")),
      )
    );
  if (resource.type === "exportfs" && path.startsWith("/etc/exports"))
    return rows().some(([place]) => isDirectory(place));
  if (resource.type.startsWith("LVM") && path.startsWith("/etc/lvm/")) {
    const list =
      /\bauto_activation_volume_list\s*=\s*\[([^\]]*)/.exec(text) ??
      /\bvolume_list\s*=\s*\[([^\]]*)/.exec(text);
    return [...(list?.[1] ?? "").matchAll(/"([^"/]+)[^"]*"/g)].some(
      ([, group]) => group === (vgname ?? volgrpname),
    );
  }
  if (resource.type === "VirtualDomain" && path.startsWith("/etc/libvirt/"))
    return path.split("/").at(-1) === config?.split("/").at(-1);
  if (!isAnnouncedBy(resource.type) || !NETWORK_PATHS.some((each) => path.startsWith(each)))
    return false;
  // A floating address may well be a node's gateway or name server. An interface's address has a prefix or a keyword.
  const address = RegExp.escape(ip ?? ipv6addr ?? "none");
  return new RegExp(
    `(^\\s*(address|IPADDR\\w*)[\\s="']+${address}(?![\\w.:])|(address\\w*[\\s=:["']+|^\\s*-[\\s"']+)${address}/)`,
    "im",
  ).test(text);
}
