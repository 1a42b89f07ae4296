/** Who asks which device about a silent member, how often, and what has to make way. */
import { expect, test } from "bun:test";
import { Cluster, cib, device, HOSTS, INFO, ok } from "./stage.ts";

const off = { ...ok, code: 2 };
const SILENCE = { nodeId: 2, heardAt: 5, forMs: 1_000 };
const ONE = device("a", HOSTS);

/** Has n1, which watches n2, make its regular check; gives the devices that it asked. */
function check(cluster: Cluster, answer = ok): string[] {
  const timer = cluster.timers.get("n1f:power-check")!;
  cluster.now += timer.delayMs;
  cluster.send("n1", { type: "timer", id: timer.id });
  return cluster.runs.map(({ device }) => device).filter(() => cluster.answer(answer));
}

function silent(cluster: Cluster, node = "n1"): void {
  cluster.send(node, { type: "silent", target: "n2", silence: SILENCE });
}

function checked(document = cib(ONE)): Cluster {
  const cluster = new Cluster(document);
  check(cluster);
  return cluster;
}

test("one member asks, and tells the ring of an 'off'", () => {
  const cluster = checked();
  for (const node of ["n1", "n3"]) silent(cluster, node);
  expect(cluster.runs.map(({ node }) => node)).toEqual(["n1"]);
  expect(cluster.answer(off).stdin).toStartWith("action=status\nnodename=n2\n");
  expect(cluster.dead).toEqual([SILENCE]);
  silent(cluster);
  expect(cluster.runs).toEqual([]);
});

test.each<[string, (cluster: Cluster) => void]>([
  [
    "is older than six minutes",
    (cluster) => {
      cluster.now += 361_000;
    },
  ],
  ["was followed by an 'off'", (cluster) => void check(cluster, off)],
  [
    "was given before the member left",
    (cluster) => {
      cluster.membership(["n1", "n3"]);
      cluster.membership(["n1", "n2", "n3"]);
    },
  ],
  [
    "was given with other parameters",
    (cluster) => cluster.send("n1", { type: "cib", cib: cib(device("a", { ...HOSTS, ip: "b" })) }),
  ],
])("an 'on' does not count if it %s", (_, change) => {
  const cluster = checked();
  change(cluster);
  silent(cluster);
  expect(cluster.runs).toEqual([]);
});

const SWITCHED_OFF = ONE.replace(
  "</primitive>",
  '<meta_attributes id="m"><nvpair id="p" name="muster-power-check" value="false"/></meta_attributes></primitive>',
);

test.each([
  ["is told not to be asked", SWITCHED_OFF, INFO],
  ["cannot reboot", ONE, { ...INFO, actions: ["on", "off", "status"] }],
  ["sees one hypervisor", device("a", HOSTS, "fence_virsh"), INFO],
  ["calls a missing machine off", device("a", { ...HOSTS, missing_as_off: "1" }), INFO],
  ["unfences", ONE, { ...INFO, automaticUnfence: true }],
  ["stands beside SBD", ONE + device("b", HOSTS, "fence_sbd"), INFO],
])("a device that %s is never asked", (_, resources, info) => {
  const cluster = new Cluster(cib(resources));
  cluster.info = info;
  expect(check(cluster)).toEqual([]);
});

test("all devices of one level have to say 'off'", () => {
  const level = (index: number, devices: string) =>
    `<fencing-level id="l${index}" target="n2" index="${index}" devices="${devices}"/>`;
  const topology = `<fencing-topology>${level(1, "a")}${level(2, "b,c")}</fencing-topology>`;
  const cluster = checked(cib(ONE + device("b", HOSTS) + device("c", HOSTS), topology));
  silent(cluster);
  for (const answer of [ok, off, ok]) cluster.answer(answer);
  expect(cluster.dead).toEqual([]);
  silent(cluster);
  for (const answer of [ok, off, off]) cluster.answer(answer);
  expect(cluster.dead).toEqual([SILENCE]);
});

test("silences cause at most six questions in a minute", () => {
  const cluster = checked();
  const askedAtS: number[] = [];
  for (let second = 0; second < 62; second++) {
    silent(cluster);
    if (cluster.runs.length > 0 && cluster.answer({ ...ok, runMs: 0 })) askedAtS.push(second);
    cluster.now += 1_000;
  }
  expect(askedAtS).toEqual([0, 1, 2, 3, 4, 5, 60, 61]);
});

test("a fencing ends an open question, and no other is asked during it", () => {
  const cluster = checked();
  silent(cluster);
  const question = cluster.runs[0]!.run;
  cluster.fence("n3", { target: "n2" });
  expect(cluster.kills).toEqual([question]);
  cluster.answer({ ...ok, outcome: "signalled", code: 9 });
  silent(cluster);
  expect(cluster.runs.map(({ stdin }) => stdin.split("\n")[0])).toEqual(["action=reboot"]);
});

test("a device's monitor does not wait for an open question", () => {
  const cluster = checked();
  silent(cluster);
  const monitor = { run: "m", device: "a", agent: "", parameters: {}, timeoutMs: 20_000 };
  cluster.send("n1", { type: "device", operation: "monitor", ...monitor });
  expect(cluster.kills).toEqual([cluster.runs[0]!.run]);
});

test("after a change of the devices, the members do not all log in at once", () => {
  const { timers } = new Cluster(cib(ONE));
  const delays = ["n1", "n2", "n3"].map((node) => timers.get(`${node}f:power-check`)!.delayMs);
  expect(new Set(delays).size).toBe(3);
});
