/** What the ring makes of its machine at the start. */

import { afterEach, expect, mock, spyOn, test } from "bun:test";
import * as dns from "node:dns/promises";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import * as deadline from "../../../../internal/host/daemon/cpu-deadline.ts";
import * as realtime from "../../../../internal/host/daemon/realtime.ts";
import { readAdmitted } from "../../../../internal/host/ring-daemon/admitted.ts";
import { loadConfig } from "../../../../internal/host/ring-daemon/config.ts";
import { PriorityGuard } from "../../../../internal/host/ring-daemon/priority.ts";
import * as resolver from "../../../../internal/host/ring-daemon/resolve.ts";
import { peersOf } from "../../../../internal/host/ring-daemon/transport/peers.ts";
import { UdpTransport } from "../../../../internal/host/ring-daemon/transport/udp-multicast.ts";
import * as own from "../../../../internal/host/sockets/own-addresses.ts";
import { LateUdpSocket } from "../../../../internal/host/sockets/udp-late.ts";
import { configOf, confText } from "../../../simulator/world/ring/conf.ts";

const TEXT = confText({ nodes: [71, 72], links: [0], twoNode: false, totem: {} });

afterEach(() => mock.restore());

/** Which node a machine with this address takes itself for. */
async function nodeAt(address: string, text: string): Promise<number | null> {
  using cleanup = new DisposableStack();
  const folder = mkdtempSync(join(tmpdir(), "ring-start-"));
  cleanup.defer(() => rmSync(folder, { recursive: true }));
  writeFileSync(join(folder, "conf"), text);
  spyOn(own, "ownAddresses").mockReturnValue([address]);
  const loaded = await loadConfig(join(folder, "conf"));
  return loaded.ok ? loaded.value.me.nodeId : null;
}

test("a node is found by any address that its name has", async () => {
  const hosts = { ring71: ["192.0.2.1"], ring72: ["fe80::9%4", "127.0.1.1", "192.0.2.2"] };
  spyOn(resolver, "resolveAll").mockResolvedValue(new Map(Object.entries(hosts)));
  expect(await nodeAt("192.0.2.2", TEXT.replaceAll("10.0.0.", "ring"))).toBe(72);
});

test.each([
  ["ip_version: ipv4", 4],
  ["transport: udp", 4],
  ["ip_version: ipv6", 6],
])("with %s, a name's address of the other family hides none", async (option, wanted) => {
  const addressOf = (name: string, family: number): string =>
    `${family === 4 ? "192.0.2." : "2001:db8::"}${name.slice(-2)}`;
  // As the C library, which stops at the first source that knows the name.
  const lookup = async (name: string, { family }: { family?: number }) => [
    { address: addressOf(name, family || (wanted === 4 ? 6 : 4)) },
  ];
  spyOn(dns, "lookup").mockImplementation(lookup as never);
  const text = `${TEXT.replaceAll("10.0.0.", "node")}\ntotem {\n${option}\n}`;
  expect(await nodeAt(addressOf("node72", wanted), text)).toBe(72);
});

test("bindnetaddr names the node only on the machine that has this address", async () => {
  const text = `${TEXT}\ntotem {\ninterface {\nbindnetaddr: 10.0.0.71\n}\n}`;
  expect(await nodeAt("10.0.0.72", text)).toBe(72);
  expect(await nodeAt("127.0.0.1", text.replaceAll("10.0.0.", "127.9.0."))).toBe(71);
});

test("a folder within uidgid.d is passed over", async () => {
  using cleanup = new DisposableStack();
  const folder = mkdtempSync(join(tmpdir(), "ring-start-"));
  cleanup.defer(() => rmSync(folder, { recursive: true }));
  mkdirSync(join(folder, "uidgid.d/old"), { recursive: true });
  const warn = mock();
  await readAdmitted({ ...configOf(TEXT, 71), path: join(folder, "conf") }, warn);
  expect(warn).not.toHaveBeenCalled();
});

test("over udpu, a listed node without an address is no peer", () => {
  const more = "nodelist {\nnode {\nnodeid: 99\n}\n}\ntotem {\ntransport: udpu\n}";
  const config = configOf(`${TEXT}\n${more}`, 71);
  expect(config.settings.nodes).toHaveLength(3);
  expect(peersOf(config).map(({ nodeId }) => nodeId)).toEqual([71, 72]);
});

test("mcastaddr may be a name", async () => {
  spyOn(resolver, "resolveAll").mockResolvedValue(new Map([["group", ["ff15::1", "239.1.2.3"]]]));
  const open = spyOn(LateUdpSocket, "open").mockResolvedValue({} as never);
  const config = configOf(
    `${TEXT}\ntotem {\ntransport: udp\ninterface {\nmcastaddr: group\n}\n}`,
    71,
  );
  await UdpTransport.open(config, {} as never, {} as never);
  expect(open.mock.calls.map(([{ address }]) => address)).toContain("239.1.2.3");
});

function startGuard(system: string): void {
  spyOn(globalThis, "setInterval").mockReturnValue(0 as never);
  spyOn(deadline, "cpuDeadline").mockReturnValue(null);
  spyOn(realtime, "lockMemory").mockReturnValue(true);
  const { settings } = configOf(`${TEXT}\nsystem {\n${system}\n}`, 71);
  const idle = { frames: 0, orderingMs: 0, datagrams: 0, clientMs: 0 };
  new PriorityGuard(settings, { write: () => {} } as never).start(() => idle);
}

test.each([
  ["max", -20],
  ["min", 19],
  ["-5", -5],
])("without sched_rr, priority: %s sets the nice value", (word, nice) => {
  const setNice = spyOn(realtime, "leaveRealTime").mockReturnValue(true);
  startGuard(`sched_rr: no\npriority: ${word}`);
  expect(setNice).toHaveBeenCalledWith(nice);
});

test.each([
  ["auto", "refused moved granted"],
  ["yes", "moved granted"],
  ["no", "refused"],
])("move_to_root_cgroup: %s, where only the root cgroup grants real time", (word, expected) => {
  const seen: string[] = [];
  spyOn(realtime, "leaveRealTime").mockReturnValue(true);
  spyOn(realtime, "enterRealTime").mockImplementation(() => {
    seen.push(seen.includes("moved") ? "granted" : "refused");
    return seen.includes("moved");
  });
  spyOn(realtime, "moveToRootCgroup").mockImplementation((helps = () => true) => {
    seen.push("moved");
    return helps();
  });
  startGuard(`move_to_root_cgroup: ${word}`);
  expect(seen.join(" ")).toBe(expected);
});
