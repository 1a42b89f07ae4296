/** What the ring makes of its machine at the start. */
import { afterEach, expect, mock, spyOn, test } from "bun:test";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import * as deadline from "../../../internal/host/cpu-deadline.ts";
import * as own from "../../../internal/host/own-addresses.ts";
import * as realtime from "../../../internal/host/realtime.ts";
import { loadConfig } from "../../../internal/ring/config.ts";
import { PriorityGuard } from "../../../internal/ring/priority.ts";
import * as resolver from "../../../internal/ring/resolve.ts";
import { configOf, confText } from "../../../internal/simulator/ring/conf.ts";

const TEXT = confText({ nodes: [71, 72], links: [0], twoNode: false, totem: {} });

afterEach(() => mock.restore());

test("a node is found by any address that its name has", async () => {
  using cleanup = new DisposableStack();
  const folder = mkdtempSync(join(tmpdir(), "ring-start-"));
  cleanup.defer(() => rmSync(folder, { recursive: true }));
  writeFileSync(join(folder, "conf"), TEXT.replaceAll("10.0.0.", "ring"));
  const hosts = { ring71: ["192.0.2.1"], ring72: ["fe80::9%4", "127.0.1.1", "192.0.2.2"] };
  spyOn(resolver, "resolveAll").mockResolvedValue(new Map(Object.entries(hosts)));
  spyOn(own, "ownAddresses").mockReturnValue(["192.0.2.2"]);
  expect(await loadConfig(join(folder, "conf"))).toMatchObject({ value: { me: { nodeId: 72 } } });
});

test.each([
  ["auto", "refused moved granted"],
  ["yes", "moved granted"],
  ["no", "refused"],
])("move_to_root_cgroup: %s, where only the root cgroup grants real time", (word, expected) => {
  const seen: string[] = [];
  spyOn(globalThis, "setInterval").mockReturnValue(0 as never);
  spyOn(deadline, "cpuDeadline").mockReturnValue(null);
  spyOn(realtime, "lockMemory").mockReturnValue(true);
  spyOn(realtime, "leaveRealTime").mockReturnValue(true);
  spyOn(realtime, "enterRealTime").mockImplementation(() => {
    seen.push(seen.includes("moved") ? "granted" : "refused");
    return seen.includes("moved");
  });
  spyOn(realtime, "moveToRootCgroup").mockImplementation((helps = () => true) => {
    seen.push("moved");
    return helps();
  });
  const { settings } = configOf(`${TEXT}\nsystem {\nmove_to_root_cgroup: ${word}\n}`, 71);
  const idle = { frames: 0, orderingMs: 0, datagrams: 0, clientMs: 0 };
  new PriorityGuard(settings, { write: () => {} } as never).start(() => idle);
  expect(seen.join(" ")).toBe(expected);
});
