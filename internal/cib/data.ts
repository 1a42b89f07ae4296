/** Which resources have data, as far as the configuration shows. */
import { isTrue } from "../base/mod.ts";
import type { Element } from "../xml/mod.ts";
import { holdersOf, usualParameters } from "./inheritance.ts";
import { usualNvpairs } from "./rules/mod.ts";

const STORAGE =
  /^(Filesystem|LVM(-activate)?|drbd|Raid1|mdraid|iscsi|ZFS|crypt|rbd|gcp-pd-move|openstack-cinder-volume|.*\.mount)$/;
const DATABASES =
  /^(mariadb|mysqld?|galera|pgsql(ms)?|postgresql(-\d+)?|patroni|redis(-server)?|valkey(-server)?|mongod|etcd|rabbitmq-(server|cluster)|slapd|oracle|db2)(@.*)?(\.service)?$/;
const OTHERS = /^(VirtualDomain|Xen|nfsserver|exportfs|iSCSI(Target|LogicalUnit))$/;

/** Whether an agent or a unit of this name makes a device or a file system appear. */
export function isStorageType(type: string): boolean {
  return STORAGE.test(type);
}

export function isDatabaseType(type: string): boolean {
  return DATABASES.test(type);
}

/** The primitives that would lose or damage data if both sides of a split ran them. */
export function primitivesWithData(cib: Element): Element[] {
  const primitives = cib.first("configuration")?.first("resources")?.descendants("primitive");
  return (primitives ?? []).filter((primitive) => {
    const type = holdersOf(primitive)[0].get("type") ?? "";
    const clone = primitive.ancestor("clone");
    if (clone && isTrue(usualNvpairs(clone, "meta_attributes").get("promotable"))) return true;
    if (isStorageType(type))
      return !usualParameters(primitive)["options"]?.split(",").includes("ro");
    // A cache may run on both nodes. The copies of another database would each have their own tables.
    if (clone !== null) return isDatabaseType(type) && !/^(redis|valkey)/.test(type);
    return isDatabaseType(type) || OTHERS.test(type);
  });
}
