/** Differences between nodes that are intended raise no alarm. */
import { expect, test } from "bun:test";
import { bootRivals, checkCluster, clusterOf } from "../../../../internal/reports/check/mod.ts";
import { needsOf } from "../../../../internal/reports/check/needs.ts";
import { inputOf, typed } from "./cases.ts";

const primitivesIn = (resources: string) => clusterOf(inputOf({ resources })).primitives;
const needed = (resources: string) => needsOf(primitivesIn(resources)).map(({ name }) => name);

test.each([
  ["nic", "eth0"],
  ["config", "/etc/a.conf"],
  ["user", "web"],
])("a %s that a rule replaces on some node is not needed on all", (name, value) => {
  const plain = typed("a", "svc", `${name}=${value}`);
  const special = `<instance_attributes id="s" score="2"><rule id="r">
    <expression id="e" attribute="#uname" operation="eq" value="node2"/></rule>
    <nvpair id="n" name="${name}" value="${value}2"/></instance_attributes>`;
  expect(needed(plain)).toEqual([value]);
  expect(needed(plain.replace("<operations>", `${special}$&`))).toEqual([]);
});

test.each(["gcp-pd-move", "openstack-cinder-volume"])("%s attaches a disk to one node", (agent) => {
  const mount = typed("fs", "Filesystem", "device=/dev/sdb directory=/data");
  expect(needed(mount)).toEqual(["/dev/sdb"]);
  expect(needed(`<group id="g">${typed("disk", agent)}${mount}</group>`)).toEqual([]);
});

test.each([
  [
    "IPaddr2",
    "ip=192.0.2.1",
    "lvs_support=true",
    "/etc/network/interfaces",
    "iface lo:0 inet static\n address 192.0.2.1/32",
  ],
  [
    "LVM-activate",
    "vgname=vg",
    "vg_access_mode=lvmlockd",
    "/etc/lvm/lvm.conf",
    'volume_list = ["vg"]',
  ],
])("%s with %s and %s may be named in %s", (agent, usual, special, path, text) => {
  const rivals = (parameters: string) =>
    bootRivals(primitivesIn(typed("a", agent, parameters)), [{ path, text }]);
  expect(rivals(usual)).toHaveLength(1);
  expect(rivals(`${usual} ${special}`)).toEqual([]);
});

test.each([
  ["fence_ipmilan", true],
  ["fence_amt_ws", false],
])("%s with the address of its node is a mistake: %p", (fenceAgent, isMistake) => {
  const cluster = clusterOf(inputOf({ fenceAgent, fence: "ip=10.0.0.2 pcmk_host_list=node2" }));
  expect(checkCluster(cluster).some(({ kind }) => kind === "address-of-node")).toBe(isMistake);
});
