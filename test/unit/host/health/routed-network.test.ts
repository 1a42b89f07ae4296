/** The questions that a node asks about another node's address, on real sockets between two network namespaces. */
import { expect, test } from "bun:test";
import { join } from "node:path";
import { hasNamespaces, inNamespace } from "../../../harness/network-namespace.ts";

const HEALTH = join(import.meta.dir, "../../../../internal/host/health");
/** The far side has 192.0.2.2, and 198.51.100.9 as a floating address. */
const NETWORK = `set -e; ip link set lo up
unshare -n sleep 60 & far=$!; trap 'kill $far $server' EXIT
until [ "$(readlink /proc/$far/ns/net)" != "$(readlink /proc/$$/ns/net)" ]; do sleep 0.02; done
there() { nsenter -t $far -n "$@"; }
ip link add near address 02:00:00:00:00:01 type veth peer name far netns $far
ip addr add 192.0.2.1/24 dev near; ip link set near up; ip route add 198.51.100.0/24 dev near
there ip addr add 192.0.2.2/24 dev far; there ip addr add 198.51.100.9/32 dev far; there ip link set far up`;

function run(before: string, program: string): string {
  const env = { BUN: process.execPath, PROGRAM: program };
  const { code, output } = inNamespace(`${NETWORK}\n${before}\n"$BUN" -e "$PROGRAM"`, env);
  expect(code, output).toBe(0);
  return output.trim();
}

test.skipIf(!hasNamespaces)(
  "a port is tried without its server seeing a connection",
  () => {
    const server = `nsenter -t $far -n "$BUN" -e 'require("net").createServer((s) => (console.log("seen"), s.end())).listen(80)' & server=$!
    until there grep -q ':0050 ' /proc/net/tcp /proc/net/tcp6; do sleep 0.05; done`;
    const program = `const { knock } = await import("${HEALTH}/knock.ts");
    const tries = [["192.0.2.2", 80], ["192.0.2.2", 81], ["192.0.2.2", null], ["192.0.2.77", 80], ["192.0.2.1", 80], ["203.0.113.1", 80]];
    const codes = await Promise.all(tries.map((each) => new Promise((done) => knock(...each, ({ miss }) => done(miss?.code ?? "reached")))));
    console.log(codes.join());
    await new Promise((done) => require("net").connect(80, "192.0.2.2").on("close", done).resume());`;
    // Only the ordinary connection at the end is seen.
    expect(run(server, program)).toBe("reached,refused,reached,silent,cannot-ask,cannot-ask\nseen");
  },
  60_000,
);

test.skipIf(!hasNamespaces)(
  "a holder with arp_ignore=2 is heard, again and again",
  () => {
    const program = `const { NeighbourSocket } = await import("${HEALTH}/neighbour-socket.ts");
    const index = parseInt(Bun.spawnSync(["ip", "-o", "link", "show", "near"]).stdout);
    const socket = NeighbourSocket.open({ nic: "near", index, mac: "02:00:00:00:00:01", isV6: false, address: "192.0.2.1" });
    const all = ["198.51.100.9", "198.51.100.10"];
    for (let round = 0; round < 2; round++) {
      all.forEach((each) => socket.askAll(each));
      await Bun.sleep(500);
      console.log([...socket.answers(all).heard].join());
    }`;
    const strict = "there sh -c 'echo 2 > /proc/sys/net/ipv4/conf/all/arp_ignore'";
    expect(run(strict, program)).toBe("198.51.100.9\n198.51.100.9");
  },
  60_000,
);

test.skipIf(!hasNamespaces)(
  "a machine that is off shows no sign of life, and one without pcsd does",
  () => {
    const program = `const { answering } = await import("${HEALTH}/../../operations/setup/signs-of-life.ts");
    console.log((await answering(["192.0.2.1", "192.0.2.2", "192.0.2.77", "203.0.113.1"])).join());`;
    expect(run("", program)).toBe("192.0.2.2");
  },
  60_000,
);
