/** The decisions of `muster init`, and the files of `muster example`. test/lab/administration/init.ts tries both on machines. */

import { expect, test } from "bun:test";
import { readFileSync } from "node:fs";
import { parse } from "yaml";
import { OPTIONS, readWishes } from "../../../../cmd/init/wishes.ts";
import { exampleIds, fillExample } from "../../../../internal/administration/config-file/mod.ts";
import {
  addressesOf,
  attemptOf,
  fencingNotes,
  type MachineReport,
  machineProblems,
  stageOf,
  startOf,
  stepLine,
  stepsOf,
  survivalNote,
  wishProblems,
} from "../../../../internal/administration/init/mod.ts";
import { parseWords } from "../../../../internal/command-support/program/mod.ts";

const wishesOf = (line: string, ...more: string[]) =>
  readWishes(parseWords([...line.split(" "), ...more], OPTIONS), () => null);
const THREE = "a=10.0.0.1 b=10.0.0.2 c=10.0.0.3";
const BLANK = {
  version: "1",
  nowMs: 0,
  skewMs: 0,
  resolved: {},
  cluster: null,
  hasStarted: false,
  watchdog: "present" as const,
  disks: {},
  missingAgents: [],
};
type Changes = Partial<MachineReport & { skewMs: number }>;
const machines = (ofB: Changes = {}, ofAll: Changes = {}) =>
  new Map(
    ["a", "b", "c"].map((name, at) => [
      name,
      {
        ...BLANK,
        addresses: [`10.0.0.${at + 1}`],
        ...ofAll,
        ...(name === "b" && ofB),
      },
    ]),
  );

test("a pair is never left without fencing silently", () => {
  expect([...wishProblems(wishesOf("a b"))][0]![1]).toContain("--arbitrator");
  expect([...wishProblems(readWishes(parseWords(["a", "b"], OPTIONS), () => "c"))]).toEqual([]);
  expect(fencingNotes(wishesOf("a b --no-fencing"), machines())[0]).toContain("OFF");
});

test("a stateless pair notices a loss quickly, serves alone, and is told the price", () => {
  const pair = wishesOf("a b --stateless");
  expect([...wishProblems(pair)]).toEqual([]);
  expect(stepsOf(pair, machines(), "blank").map(stepLine).join()).toMatch(
    /setup a-cluster a b totem token=1000 quorum wait_for_all=0,.*stonith-enabled=false stateless=true/,
  );
  expect(fencingNotes(pair, machines())[0]).toContain("BOTH hold each address");
  expect(readWishes(parseWords(["a", "b"], OPTIONS), () => "stateless")).toEqual(pair);
});

test.each([`${THREE} --stateless`, "a b --arbitrator c --stateless"])(
  "'%s' fences by watchdog, notices a loss quickly, and refuses data",
  (line) => {
    const wishes = wishesOf(line);
    expect([...wishProblems(wishes)]).toEqual([]);
    expect(stepsOf(wishes, machines(), "blank").map(stepLine).join()).toMatch(
      /totem token=1000 token_coefficient=0,.*sbd enable.*watchdog-lease=true stateless=true/,
    );
  },
);

test("a pair without a third vote is told of --stateless", () => {
  expect([...wishProblems(wishesOf("a b"))].join()).toContain("--stateless");
});

test("softdog is loaded where it is needed, and its limits are said", () => {
  const all = machines({ watchdog: "softdog" });
  expect(stepsOf(wishesOf(THREE), all, "blank").map(stepLine).join()).toContain("SBD_SOFTDOG=yes");
  expect(fencingNotes(wishesOf(THREE), all)[1]).toMatch(/On b, .*paused/);
});

test("a watchdog that is in use or does not fire is named, and only its own option lets init reset machines", () => {
  const problems = (changes: Changes, ...more: string[]): string =>
    [
      ...machineProblems(
        wishesOf(THREE, ...more),
        machines(changes),
        "blank",
        machines().get("a")!,
      ),
    ].join();
  expect(problems({ watchdogHolder: "systemd" })).toMatch(/in use by systemd.*RuntimeWatchdogSec/);
  expect(problems({ watchdogFlaw: "suspect" }, "--yes")).toMatch(/b is a KVM guest.*i6300esb/);
  expect(problems({ watchdogFlaw: "failed" }, "--prove-watchdogs")).toBe("");
  expect(wishesOf(THREE, "--yes").provesWatchdogs).toBe(false);
});

test("the waits follow from the ring and from the slowest watchdog", () => {
  expect(stepsOf(wishesOf("a b --arbitrator c"), machines(), "blank").map(stepLine).join()).toMatch(
    /token_coefficient=100,.*sync_timeout=4600 .*timeout=20,.*watchdog-lease=true/,
  );
  expect(startOf(wishesOf(THREE), "blank", 20_000).map(stepLine).join()).toContain("timeout=40");
});

test.each([
  [2, 1, /any one node\. While the arbitrator is away, it needs all nodes/],
  [4, 0, /any one node\. .* all services stop/],
  [4, 1, /any 2 nodes\. While .* any one node/],
  [11, 0, /any 5 nodes\.$/],
])("%d nodes and %d votes of an arbitrator survive %p", (nodes, deviceVotes, said) => {
  expect(survivalNote({ nodes, deviceVotes, hasTieBreaker: false })).toMatch(said);
});

test("a device's password is used, and not shown", () => {
  const step = stepsOf(
    wishesOf("a b --fence", 'fence_x password="top secret"'),
    machines(),
    "blank",
  ).find(({ creates }) => creates)!;
  expect(step.words.slice(3)).toEqual(["fence_x", "password=top secret", "pcmk_host_list=a,b"]);
  expect(stepLine(step)).not.toContain("top");
});

test("a name that leads to loopback on its own machine gets the address that the others know", () => {
  const all = machines(
    { addresses: ["172.17.0.1", "10.0.0.2"], resolved: { b: ["127.0.1.1"] } },
    { resolved: { b: ["10.0.0.2"] } },
  );
  expect(addressesOf({ name: "b", addresses: [] }, all)).toEqual(["10.0.0.2"]);
});

test("all problems of a machine come at once", () => {
  const all = machines({
    skewMs: -9_000,
    watchdog: "missing",
    disks: { "/dev/x": "used" },
    missingAgents: ["fence_sbd"],
  });
  const problems = [
    ...machineProblems(wishesOf(`${THREE} --disk /dev/x`), all, "blank", all.get("a")!),
  ];
  expect(problems.join()).toMatch(/clock of b .*no watchdog.*fence-agents-sbd.*holds data/);
});

test.each([
  [1, ["fence_ipmilan ip=x"]],
  [1, ["fence_alom ip=x"]],
  [0, ["fence_ilo_moonshot ip=x"]],
  [1, ["fence_virsh ip=x plug=a"]],
  [2, ["fence_virsh ip=x", "fence_virsh ip=y"]],
  [0, ["fence_virsh ip=x"]],
  [0, ["fence_ipmilan ip=x pcmk_host_list=a", "fence_ipmilan ip=y pcmk_host_map=b:1"]],
])("%d devices must say which nodes they fence: %j", (count, devices) => {
  const wishes = wishesOf("a b", ...devices.map((device) => `--fence=${device}`));
  expect([...wishProblems(wishes)]).toHaveLength(count);
});

test("a second run erases only the SBD disks of the first", () => {
  const all = machines({}, { cluster: "a-cluster", disks: { "/dev/x": "sbd" } });
  const on = (disk: string) => wishesOf(`${THREE} --disk ${disk}`);
  const after = (disk: string) => [
    ...machineProblems(on("/dev/x"), all, "prepared", all.get("a")!, attemptOf(on(disk)).disks),
  ];
  expect(after("/dev/x")).toEqual([]);
  expect(after("/dev/y").join()).toContain("another cluster's");
});

const ours = attemptOf(wishesOf(THREE));
const RUNS = { cluster: "a-cluster", hasStarted: true };
test.each([
  ["blank", machines(), { ...ours, finished: true }],
  ["prepared", machines({ cluster: "a-cluster" }), ours],
  ["started", machines({}, RUNS), ours],
  ["finished", machines({}, RUNS), { ...ours, finished: true }],
  ["foreign", machines({ cluster: "a-cluster" }), null],
  ["foreign", machines({ cluster: "other" }), ours],
  ["foreign", machines(RUNS), ours],
  ["foreign", machines({}, RUNS), attemptOf(wishesOf(`${THREE} --no-fencing`))],
] as const)("the stage is %s (%#)", (stage, all, earlier) => {
  expect(stageOf(wishesOf(THREE), all, earlier)).toBe(stage);
});

test("a cluster that has started is not set up again", () => {
  expect(stepsOf(wishesOf(THREE), machines(), "started").map(stepLine).join()).not.toMatch(
    /setup|--force/,
  );
});

test.each(["web-service", "postgresql", "galera", "openstack"])("%s.yaml is filled in", (name) => {
  const text = readFileSync(
    `${import.meta.dir}/../../../../packaging/docs/examples/${name}.yaml`,
    "utf8",
  );
  const replacements = new Map([["nginx", "app@1"]]);
  const filled = fillExample(text, {
    nodes: ["a", "b", "c", "d"],
    addresses: [{ ip: "10.1.1.1", cidr_netmask: 16 }],
    replacements,
  });
  if (!filled.ok) throw new Error(filled.error);
  expect(filled.value).toStartWith("# ");
  expect(filled.value).not.toMatch(
    /node\d|192\.0\.2|203\.0|stonith|IPMI|nginx|address-(api|internal)|reader-address|migration-threshold/,
  );
  expect(JSON.stringify(parse(filled.value))).toContain('{"ip":"10.1.1.1","cidr_netmask":16}');
});

test("the OpenStack example has Redis only with a third address, and a check of its own for cinder-volume", () => {
  const text = readFileSync(
    `${import.meta.dir}/../../../../packaging/docs/examples/openstack.yaml`,
    "utf8",
  );
  const settingsFor = (...ips: string[]): string => {
    const addresses = ips.map((ip) => ({ ip }));
    const values = { nodes: [], addresses, replacements: new Map(), check: "http://localhost:81/" };
    const filled = fillExample(text, values);
    return filled.ok ? JSON.stringify(parse(filled.value)) : filled.error;
  };
  expect(settingsFor("10.1.1.1", "10.1.1.2")).not.toContain("redis");
  const whole = settingsFor("10.1.1.1", "10.1.1.2", "10.1.1.3");
  expect(whole).toContain(
    '{"resource":"address-redis","with":"redis-clone","with-role":"Promoted"}',
  );
  expect(whole.match(/(?<="health-check":")[^"]+/g)).toEqual([
    "http://localhost:81/",
    "/etc/muster/health-checks/cinder-volume",
    "/etc/muster/health-checks/muster-redis",
  ]);
});

test.each(["web-service", "postgresql", "galera", "openstack"])(
  "with a prefix, %s.yaml names no id of the plain file",
  (name) => {
    const path = `${import.meta.dir}/../../../../packaging/docs/examples/${name}.yaml`;
    const values = { nodes: [], addresses: [], replacements: new Map() };
    const [plain, second] = [values, { ...values, prefix: "second" }].map((each) => {
      const filled = fillExample(readFileSync(path, "utf8"), each);
      if (!filled.ok) throw new Error(filled.error);
      return filled.value;
    });
    const ids = exampleIds(plain!);
    expect(ids.length).toBeGreaterThan(2);
    expect(exampleIds(second!)).toEqual(ids.map((id) => `second-${id}`));
    const { constraints, tags } = parse(second!);
    for (const id of ids) expect(JSON.stringify([constraints, tags])).not.toContain(`"${id}"`);
  },
);

const DEVICE = ["--fence", "fence_pve ip=host"];
const lines = (wishes: ReturnType<typeof wishesOf>) =>
  stepsOf(wishes, machines(), "blank").map(stepLine).join();

test("the watchdog stands behind a device only on request", () => {
  expect(lines(wishesOf(THREE, ...DEVICE))).not.toContain("watchdog");
  const both = wishesOf(`${THREE} --with-watchdog`, ...DEVICE);
  expect(lines(both)).toMatch(
    /sbd enable.*watchdog-lease=true,pcs stonith create fence1 fence_pve/,
  );
  expect(readWishes(parseWords([...THREE.split(" "), ...DEVICE], OPTIONS), () => "y")).toEqual(
    both,
  );
  expect([...wishProblems(wishesOf("a b --with-watchdog", ...DEVICE))][0]![1]).toContain(
    "--arbitrator",
  );
  expect(() => wishesOf(`${THREE} --with-watchdog`)).toThrow("needs a device");
});

test("a pause gives the timers, and its price is named", () => {
  const usual = wishesOf(`${THREE} --pause 6`);
  expect(lines(usual).replace("token=3000 ", "")).toBe(lines(wishesOf(THREE)));
  // The manual works this failover through: 21 s with proven watchdogs, and 31 s without.
  expect(fencingNotes(usual, machines()).at(-1)).toMatch(/about 2[01] s by watchdog, or 3[01] s/);
  expect(lines(wishesOf("a b --arbitrator c --pause 30"))).toMatch(
    /token=15000 .*sync_timeout=.*SBD_WATCHDOG_TIMEOUT=34/,
  );
  for (const wrong of ["--pause 2", "--pause 10min", "--pause 30 --stateless"])
    expect(() => wishesOf(`${THREE} ${wrong}`)).toThrow("--pause");
});
