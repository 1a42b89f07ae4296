/** IPaddr2 on interfaces of a network namespace of its own, and the frames that announce it. */
import { afterAll, describe, expect, test } from "bun:test";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { builtinAgents } from "../../../agents/mod.ts";
import { announcement } from "../../../internal/host/sockets/announcement.ts";
import { hasNamespaces, inNamespace } from "../../harness/network-namespace.ts";
import { musterBinary } from "../../harness/sandbox-fixture.ts";

const folder = mkdtempSync(join(tmpdir(), "muster-address-"));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

const agent = builtinAgents["ocf:heartbeat:IPaddr2"]!;
const path = join(folder, "IPaddr2");
writeFileSync(path, "script" in agent ? agent.script : "", { mode: 0o755 });

if (!hasNamespaces)
  console.log("SKIPPED: no network namespaces with veth here, so IPaddr2 is not run");

/** Runs the agent's actions one after the other and tells their codes. */
function actions(setup: string, parameters: string, words: string): string {
  return inNamespace(`${setup}
    export OCF_RESOURCE_INSTANCE=ip1
    ${parameters} export OCF_RESKEY_ip OCF_RESKEY_nic OCF_RESKEY_cidr_netmask OCF_RESKEY_nodad
    for word in ${words}; do
      case $word in show) ip -o addr | grep -v ' lo ' ;; *) sh ${path} $word; echo "$word=$?" ;; esac
    done`).output;
}

const NET =
  "ip link add d0 type veth peer name d1; ip link set d0 up; ip link set d1 up;" +
  "ip addr add 10.9.0.1/24 dev d0; ip -6 addr add fd00:9::1/64 dev d0 nodad;";

describe.if(hasNamespaces)("IPaddr2", () => {
  test("finds interface and prefix by the route; adds and removes once", () => {
    const output = actions(
      NET,
      "OCF_RESKEY_ip=10.9.0.7;",
      "monitor start start monitor show stop stop monitor",
    );
    expect(output.match(/\w+=\d/g)).toEqual([
      "monitor=7",
      "start=0",
      "start=0",
      "monitor=0",
      "stop=0",
      "stop=0",
      "monitor=7",
    ]);
    expect(output).toContain("inet 10.9.0.7/24 brd 10.9.0.255 scope global secondary d0");
  });

  test("does not put one address on all nodes of a globally unique clone", () => {
    const clone =
      "export OCF_RESKEY_CRM_meta_globally_unique=true OCF_RESKEY_CRM_meta_clone_max=2;";
    const output = actions(NET, `${clone} OCF_RESKEY_ip=10.9.0.7;`, "start monitor stop");
    expect(output.match(/\w+=\d/g)).toEqual(["start=6", "monitor=7", "stop=0"]);
  });

  test.each([
    ["", "fd00:9::1", "99"],
    ["OCF_RESKEY_lvs_ipv6_addrlabel_value=77", "fd00:9::1", "77"],
    ["OCF_RESKEY_lvs_ipv6_addrlabel=false", "fd00:9::7", undefined],
  ])("with '%s' the node's own connections come from %s", (parameter, source, label) => {
    const { output } = inNamespace(`${NET}
      export OCF_RESKEY_ip=fd00:9::7 OCF_RESKEY_nodad=true ${parameter}
      sh ${path} start; ip -6 route get fd00:9::6; ip addrlabel
      sh ${path} stop; echo "stop=$?"; ip addrlabel`);
    const [started = "", stopped] = output.split("stop=0");
    expect(started).toContain(`src ${source} `);
    expect(/fd00:9::7\/128 label (\d+)/.exec(started)?.[1]).toBe(label);
    expect(stopped).not.toContain("fd00:9::7");
  });

  test("IPv6, as written by anyone", () => {
    const parameters = "OCF_RESKEY_ip=FD00:9::7; OCF_RESKEY_nodad=true;";
    const output = actions(NET, parameters, "start monitor show stop monitor");
    expect(output.match(/\w+=\d/g)).toEqual(["start=0", "monitor=0", "stop=0", "monitor=7"]);
    expect(output).toContain("inet6 fd00:9::7/64");
  });

  test.each([
    ["OCF_RESKEY_ip=FD00:0009:0:0:0:0:0:9A OCF_RESKEY_nodad=true;", /fd00:9::9a\/64/g],
    ["OCF_RESKEY_ip=10.9.0.7 OCF_RESKEY_cidr_netmask=255.255.255.128;", /10.9.0.7\/25/g],
    ["OCF_RESKEY_ip=10.9.0.7 OCF_RESKEY_nic=d0:3;", /10.9.0.7\/24 .* d0:3/g],
  ])("%s is added, found and removed", (parameters, shown) => {
    const output = actions(NET, parameters, "start monitor show stop monitor show");
    expect(output.match(/\w+=\d/g)).toEqual(["start=0", "monitor=0", "stop=0", "monitor=7"]);
    expect(output.match(shown)).toHaveLength(1);
  });

  test.each(["", "10.9", "all", "default", "10.9.0.0/24"])(
    "a stop of '%s' takes no other address",
    (ip) => {
      expect(actions(NET, `OCF_RESKEY_ip=${ip};`, "stop show")).toContain("10.9.0.1/24");
    },
  );

  test("a copy on lo is not the cluster's, unless the address belongs there", () => {
    const setup = `${NET} ip addr add 10.9.0.7/32 dev lo;`;
    const copy = `${setup} export OCF_RESKEY_ip=10.9.0.7; sh ${path} stop; ip addr show lo`;
    expect(inNamespace(copy).output).toContain("10.9.0.7/32");
    for (const parameters of [
      "OCF_RESKEY_ip=10.9.0.7;",
      "OCF_RESKEY_ip=127.0.0.7;",
      "export OCF_RESKEY_ip=10.9.0.8 OCF_RESKEY_nic=lo OCF_RESKEY_lvs_support=true;",
    ]) {
      const output = actions(setup, parameters, "monitor start monitor stop monitor");
      expect(output).toBe("monitor=7\nstart=0\nmonitor=0\nstop=0\nmonitor=7\n");
    }
  }, 60_000);

  test.each([
    ["10.9.0.7/32", "arp off"],
    ["10.9.0.7/24", "arp off"],
    ["10.9.0.7/32", "arp on"],
    ["fd00:9::7/128", "arp off"],
  ])("a copy as %s on another interface (%s) is not the cluster's", (copy, arp) => {
    const setup = `${NET} ip link add dummy0 type veth peer name d2; ip link set d2 up
      ip link set dummy0 ${arp} up; ip addr add ${copy} dev dummy0;`;
    const parameters = `OCF_RESKEY_ip=${copy.split("/")[0]} OCF_RESKEY_nodad=true;`;
    const output = actions(setup, parameters, "monitor start monitor stop monitor show");
    expect(output.match(/\w+=\d/g)?.join(" ")).toBe("monitor=7 start=0 monitor=0 stop=0 monitor=7");
    expect(output.match(/\w+(?= +inet6? (10.9.0.7|fd00:9::7)\/)/g)).toEqual(["dummy0"]);
  });

  test("without the network, a copy is still not the cluster's", () => {
    for (const nic of ["lo", "d1"]) {
      const setup = `${NET} ip link set d1 arp off; ip addr add 10.8.0.7/32 dev ${nic};`;
      expect(actions(setup, "OCF_RESKEY_ip=10.8.0.7;", "monitor")).toBe("monitor=7\n");
    }
  });

  test.each([
    ["ip link set d0 down", 1],
    ["ip link set d0 down; ip addr add 10.9.1.1/16 dev d1", 1],
    ["ip link set d1 down", 0],
    ["ip addr add 10.9.0.2/25 dev d1", 0],
    ["ip addr del 10.9.0.1/24 dev d0", 0],
  ])("the address is found and removed after '%s'; its monitor gives %d", (change, code) => {
    const setup = `${NET} ip addr add 10.9.0.7/32 dev d0; ${change};`;
    const output = actions(setup, "OCF_RESKEY_ip=10.9.0.7;", "monitor stop show");
    expect(output).toStartWith(`monitor=${code}\nstop=0\n`);
    expect(output).not.toContain("10.9.0.7");
  });

  test.each([
    [1, "start=1"],
    [2, "start=0"],
  ])("of arping's exit codes only 1 is a collision: %d", (code, wanted) => {
    writeFileSync(join(folder, "arping"), `#!/bin/sh\nexit ${code}\n`, { mode: 0o755 });
    const parameters = `export PATH=${folder}:$PATH OCF_RESKEY_ip=10.9.0.7 OCF_RESKEY_run_arping=1;`;
    expect(actions(NET, parameters, "start")).toContain(wanted);
  });

  test("of two routes the one with the lower metric counts; an unreachable one never", () => {
    const setup = `${NET} ip addr add 10.9.0.2/24 dev d1 metric 600;`;
    expect(actions(setup, "OCF_RESKEY_ip=10.9.0.7;", "start show")).toMatch(/d0 +inet 10.9.0.7/);
    const closed = "ip link set lo up; ip route add unreachable fd00:8::/48;";
    expect(actions(closed, "OCF_RESKEY_ip=fd00:8::7;", "start")).toContain("start=1");
  });

  test.each(["YES", "ON"])("%s is true", (word) => {
    const parameters = `export OCF_RESKEY_ip=10.9.0.7 OCF_RESKEY_noprefixroute=${word};`;
    expect(actions(NET, parameters, "start show")).toContain("noprefixroute");
  });

  test("only an address that is still here is announced again", () => {
    const muster = musterBinary;
    const { output } = inNamespace(`ip link set lo up; ip addr add fd00:9::7/128 dev lo nodad
      for address in FD00:0009::7 fd00:9::8 127.0.0.1; do
        ${muster} announce-address lo $address 5 1
        awk '$1 == "lo:" { print $11 }' /proc/net/dev
      done`);
    expect(output).toBe("5\n6\n16\n");
  }, 60_000);

  test("interface and prefix as given; several addresses side by side", () => {
    const parameters = "OCF_RESKEY_ip=192.168.5.5; OCF_RESKEY_nic=d1; OCF_RESKEY_cidr_netmask=32;";
    const output = actions(NET, parameters, "start show monitor stop");
    expect(output).toContain("inet 192.168.5.5/32 scope global d1");
    expect(output.match(/\w+=\d/g)).toEqual(["start=0", "monitor=0", "stop=0"]);
  });

  test.each([
    ["16", "d1"],
    ["24", "d0"],
    ["8", "d0"],
  ])("of networks that overlap, the netmask %s chooses %s", (mask, nic) => {
    const parameters = `OCF_RESKEY_ip=10.9.0.7 OCF_RESKEY_cidr_netmask=${mask};`;
    const output = actions(`${NET} ip addr add 10.9.1.1/16 dev d1`, parameters, "start show");
    expect(output).toMatch(new RegExp(`${nic} +inet 10.9.0.7/${mask}`));
  });

  test.each(["fd01::/16 via fd00:9::2", "unreachable fd01::/16"])(
    "the route %s is no network of this node",
    (route) => {
      const setup = `${NET} ip link set lo up; ip -6 route add ${route}`;
      expect(
        actions(setup, "OCF_RESKEY_ip=fd01::7 OCF_RESKEY_cidr_netmask=64;", "start"),
      ).toContain("[findif] failed");
    },
  );

  test("an address that was put on lo is found and removed, with lvs_support too", () => {
    const parameters = "export OCF_RESKEY_ip=10.8.0.7 OCF_RESKEY_nic=lo OCF_RESKEY_lvs_support=1;";
    const output = actions(NET, parameters, "start monitor stop monitor");
    expect(output.match(/\w+=\d/g)).toEqual(["start=0", "monitor=0", "stop=0", "monitor=7"]);
  });

  test("no route, no interface, no address: refused with a reason", () => {
    const lost = actions(NET, "OCF_RESKEY_ip=172.31.0.1;", "start monitor stop");
    expect(lost).toContain("ocf-exit-reason:[findif] failed");
    expect(lost).toContain("No network of this node contains 172.31.0.1.");
    expect(lost.match(/\w+=\d/g)).toEqual(["start=1", "monitor=7", "stop=0"]);
    const nic = "OCF_RESKEY_ip=172.31.0.1; OCF_RESKEY_nic=no9;";
    expect(actions(NET, nic, "start")).toContain("Unknown interface [no9]");
    expect(actions(NET, "OCF_RESKEY_ip='1.2.3.4;rm';", "validate-all")).toContain("validate-all=6");
  });
});

describe("announcements", () => {
  const mac = "02:00:00:00:00:01";
  const hex = (frame: Uint8Array | undefined) => Buffer.from(frame ?? []).toString("hex");

  test("ARP: a request and a reply that both name the address as ours", () => {
    const [request, reply, more] = announcement(mac, "10.9.0.7");
    expect(hex(request)).toBe(
      "ffffffffffff0200000000010806000108000604000102000000000" + "10a0900070000000000000a090007",
    );
    expect(hex(reply)).toBe(
      "ffffffffffff0200000000010806000108000604000202000000000" + "10a090007ffffffffffff0a090007",
    );
    expect(more).toBeUndefined();
  });

  test("IPv6: an advertisement to all nodes, its checksum right", () => {
    const [frame] = announcement(mac, "fd00:9::7");
    const bytes = Buffer.from(frame!);
    expect(bytes.length).toBe(14 + 40 + 32);
    expect(bytes.subarray(0, 6).toString("hex")).toBe("333300000001");
    expect(bytes[14 + 7]).toBe(255);
    // With the checksum in place the sum over pseudo header and message is all ones.
    const pseudo = Buffer.concat([bytes.subarray(22, 54), Buffer.from([0, 0, 0, 32, 0, 0, 0, 58])]);
    const all = Buffer.concat([pseudo, bytes.subarray(54)]);
    let sum = 0;
    for (let i = 0; i < all.length; i += 2) sum += all.readUInt16BE(i);
    while (sum > 0xffff) sum = (sum & 0xffff) + (sum >>> 16);
    expect(sum).toBe(0xffff);
    expect(hex(announcement(mac, "fe80::1:2:3:4")[0]).slice(124, 156)).toBe(
      "fe800000000000000001000200030004",
    );
  });

  test("what is no address is refused", () => {
    expect(() => announcement(mac, "10.9.0")).toThrow();
    expect(() => announcement("zz", "10.9.0.7")).toThrow();
  });
});
