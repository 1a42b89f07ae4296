/** What a node sets up by itself at boot. */
import { expect, test } from "bun:test";
import { bootRivals, clusterOf } from "../../../../internal/reports/check/mod.ts";
import { inputOf, typed } from "./cases.ts";

const resources = [
  typed("fs", "Filesystem", "directory=/srv/data"),
  typed("vg", "LVM-activate", "vgname=shared"),
  typed("ip", "IPaddr2", "ip=192.0.2.1"),
  typed("nfs", "exportfs", "directory=/srv/data"),
].join("");
const { primitives } = clusterOf(inputOf({ resources }));

test.each([
  ["/etc/fstab", "UUID=1 /srv/data/ xfs defaults 0 0", "fs"],
  ["/etc/fstab", "UUID=1 /srv/data xfs noauto 0 0\n#UUID=1 /srv/data xfs defaults", ""],
  ["/etc/exports", "/srv/data *(rw)", "nfs"],
  ["/etc/lvm/lvm.conf", 'volume_list = [ "root",\n "shared/lv" ]', "vg"],
  ["/etc/lvm/lvm.conf", 'volume_list = [ "shared" ]\nauto_activation_volume_list = [ "root" ]', ""],
  ["/etc/network/interfaces", "iface eth0 inet static\n  address 192.0.2.1/24", "ip"],
  ["/etc/network/interfaces", "  address 192.0.2.11\n  gateway 192.0.2.1", ""],
  ["/etc/netplan/a.yaml", "addresses:\n  - 192.0.2.1/24", "ip"],
  ["/etc/NetworkManager/system-connections/a", "address1=192.0.2.7/24,192.0.2.1", ""],
])("%s with %p", (path, text, rival) => {
  expect(
    bootRivals(primitives, [{ path, text }])
      .map(({ resource }) => resource)
      .join(),
  ).toBe(rival);
});
