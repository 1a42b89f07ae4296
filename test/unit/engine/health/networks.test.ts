/** The check of an address's network, against the kernel. A second namespace is both the gateway and another node. */
import { expect, test } from "bun:test";
import { join } from "node:path";

const UNSHARE = ["unshare", "--net", "--mount"];
const WIRES = `mount -t sysfs sys /sys; mount -t tmpfs run /run; ip netns add far
ip link add card up type veth peer name port netns far; ip -n far link set port up`;
const isPossible =
  Bun.which("unshare") !== null && Bun.spawnSync([...UNSHARE, "sh", "-ec", WIRES]).success;
if (!isPossible)
  console.log("SKIPPED: the checks of networks need root, ip and network namespaces");

test.skipIf(!isPossible).concurrent.each([
  ["192.0.2.", "/24"],
  ["2001:db8::", "/64"],
])("a node loses and regains the network %s%s", async (net, length) => {
  const far = (verb: string, host: number): string =>
    `ip -n far address ${verb} ${net}${host}${length} dev port`;
  const setUp = `${WIRES}; ip netns exec far sh -c 'echo 1 > /proc/sys/net/ipv4/conf/port/promote_secondaries'; ip address add ${net}1${length} dev card; ip route add default via ${net}9; ${far("add", 2)}; ${far("add", 9)}`;
  const steps = [
    ["", "passing"],
    // The gateway still answers on the link, but nothing else comes back.
    [
      `${far("del", 2)}; ip netns exec far sh -c 'echo 1 | tee /proc/sys/net/ipv4/icmp_echo_ignore_all /proc/sys/net/ipv6/icmp/echo_ignore_all'`,
      "failing miss=no-neighbour detail=card",
    ],
    // A firewall that drops pings is no fault.
    [far("add", 2), "passing"],
    [far("del", 9), `failing miss=no-gateway detail=${net}9`],
    [far("del", 2), "failing miss=no-neighbour detail=card"],
    [`${far("add", 2)}; ip route del default via ${net}9`, "passing"],
    ["ip -n far link set port down", "failing miss=no-carrier detail=card"],
    ["ip link del card", `failing miss=no-interface detail=${net}80`],
  ];
  const plan = JSON.stringify({ setUp, ip: `${net}80`, peer: `${net}2`, steps });
  const { stdout } = Bun.spawn([
    ...UNSHARE,
    process.execPath,
    join(import.meta.dir, "in-namespace.ts"),
    plan,
  ]);
  expect((await stdout.text()).trim().split("\n")).toEqual(steps.map(([, report]) => report!));
});
