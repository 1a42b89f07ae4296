import { expect, test } from "bun:test";
import { delays } from "../../../../internal/engine/fencer/device-parameters.ts";
import type { FenceAction, FenceAgentInfo } from "../../../../internal/engine/fencer/mod.ts";
import { Cluster, cib, device, HOSTS, INFO } from "./stage.ts";

function firstRun(
  parameters: Record<string, string>,
  action: FenceAction = "reboot",
  traits: Partial<FenceAgentInfo> = {},
) {
  const cluster = new Cluster(cib(device("a", { ...HOSTS, ...parameters })), ["n1"]);
  cluster.info = { ...INFO, ...traits };
  cluster.fence("n1", { action, timeoutMs: 90_000 });
  return cluster.runs[0];
}

test.each(["dynamic-list", "status"])("the check %s has the fencing's time", (pcmk_host_check) => {
  expect(firstRun({ pcmk_host_check })?.timeoutMs).toBe(90_000);
});

test("a timeout of 0 is the default", () => {
  expect(firstRun({ pcmk_reboot_timeout: "0" })?.timeoutMs).toBe(90_000);
});

test.each(["reboot", "off", "on"] as const)("pcmk_%s_action need not be advertised", (action) => {
  expect(firstRun({ [`pcmk_${action}_action`]: "own" }, action)?.stdin).toStartWith("action=own\n");
});

test("nor need off", () => {
  expect(firstRun({}, "reboot", { actions: [] })?.stdin).toStartWith("action=off\n");
});

test.each([
  ["vm3", "vm3"],
  ["dynamic", "n3"],
])("port=%s is not contradicted by a plug", (port, told) => {
  const run = firstRun({ port }, "off", { parameters: ["plug", "port"] });
  expect(run?.stdin.match(/^(port|plug)=.*/gm)).toEqual([`port=${told}`]);
});

test("an agent that declares nodeid gets the target's, unless the device sets one", () => {
  const ids = (own: Record<string, string>, parameters: string[]) =>
    firstRun(own, "off", { parameters })?.stdin.match(/^nodeid=.*/gm);
  expect(ids({}, ["nodeid"])).toEqual(["nodeid=3"]);
  expect(ids({ nodeid: "9" }, ["nodeid"])).toEqual(["nodeid=9"]);
  expect(ids({}, ["plug"])).toBeNull();
});

test("a reboot that is an off has the time of an off, unless it has its own", () => {
  const off = { pcmk_reboot_action: "off", pcmk_off_timeout: "300" };
  expect(firstRun(off, "reboot", { actions: ["off"] })?.timeoutMs).toBe(300_000);
  expect(firstRun({ ...off, pcmk_reboot_timeout: "200" })?.timeoutMs).toBe(200_000);
});

test.each(["n2:vm2;n3:vm3", "n2=2 n3=3", "n3(on)", "n2\\nn3"])("the list %s has n3", (list) => {
  expect(firstRun({ pcmk_host_list: list })?.stdin).toContain("nodename=n3\n");
});

test.each([
  ["node1:5s;node2:0", "node1.example.com", 5000],
  ["NODE1.site:5s", "node1.site.example.com", 5000],
  ["node1:5s;node1.example.com:7s", "node1.example.com", 7000],
  ["node1:5s", "node10.example.com", 0],
  ["PT:5S", "node1", 5000],
  ["Paris:5s", "node1", 0],
])("pcmk_delay_base=%s for %s", (pcmk_delay_base, target, baseMs) => {
  const parameters = { pcmk_delay_base };
  expect(delays({ id: "a", agent: "", parameters, source: "cib" }, target).baseMs).toBe(baseMs);
});
