/** The refusals and waits of planned work that the table of degraded clusters does not reach. */
import { expect, test } from "bun:test";
import { readRun, work, writeRun } from "../../../../internal/administration/rolling/mod.ts";
import {
  doubtsOf,
  firstOf,
  harmSince,
  healthOf,
  lostSince,
  objections,
  type Snapshot,
  type Step,
  snapshotOf,
} from "../../../../internal/administration/work/mod.ts";
import { ok } from "../../../../internal/foundations/base/mod.ts";
import { type ClusterCopy, setPair } from "../../../../internal/reports/forecast/mod.ts";
import { judge } from "../../../../internal/reports/status/mod.ts";
import { ActingCluster } from "../../../harness/acting-cluster.ts";
import { paperCluster, service, TIME } from "../../../harness/paper-cluster.ts";
import { PaperSite } from "../../../harness/paper-site.ts";
import { drill, RUN, rolling } from "../../../harness/planned-jobs.ts";
import { addConstraint, replicated } from "../../../harness/replicated.ts";
import { ban, inspected } from "../../reports/check/cases.ts";

const after = (event: (copy: ClusterCopy) => unknown) =>
  snapshotOf(replicated({ event }), TIME, "node2");
const property = (name: string, value: string) =>
  after(({ cib }) =>
    setPair(cib.descendants("crm_config")[0]!, "cluster_property_set", name, value),
  );
const WATCHDOG_PAIR = snapshotOf(
  replicated({ properties: "have-watchdog=true", event: (copy) => copy.confirmDown("node3") }),
  TIME,
  "node2",
);
const HEALTHY = after(() => {});
const found = (more: object) => inspected({ resources: service("fs"), ...more }).findings;
const invalid = { invalid: [{ resource: "fs", reason: "why" }] };
const votes = (needed: number, ...each: number[]) => ({
  total: each.reduce((a, b) => a + b),
  needed,
  members: each.map((votes, at) => ({ name: `node${at + 1}`, votes })),
});

test.each<[string, string, Snapshot]>([
  ["has not ended", "move drain stop fence change", after(({ cib }) => writeRun(cib, RUN))],
  ["no quorum", "move drain fence", { ...HEALTHY, facts: { ...HEALTHY.facts, quorate: false } }],
  [
    "master-data=5",
    "move drain fence",
    after((copy) => copy.setAttribute("node3", "master-data", "5")),
  ],
  ["maintenance mode", "move drain fence", property("maintenance-mode", "true")],
  ["node1 is not online", "move drain stop fence", after((copy) => copy.confirmDown("node1"))],
  ["state is 'standby'", "move", after((copy) => copy.setAttribute("node1", "standby", "on"))],
  ["still starting", "move drain stop fence", { ...HEALTHY, idle: false }],
  ["fencing is turned off", "fence", property("stonith-enabled", "false")],
  [
    "no fence device can",
    "fence",
    after(({ cib }) =>
      setPair(cib.byId("power")!, "instance_attributes", "pcmk_host_list", "node2"),
    ),
  ],
  ["would not survive", "drain stop fence", { ...HEALTHY, votes: votes(3, 2, 1, 1) }],
  ["watchdog", "drain stop fence", { ...WATCHDOG_PAIR, votes: votes(1, 1, 1) }],
  [
    "no node would run fs",
    "drain stop",
    after(({ cib }) => ["node2", "node3"].map((node) => addConstraint(cib, ban("fs", node)))),
  ],
  [
    "no replica",
    "drain stop fence",
    after(({ cib }) => addConstraint(cib, ban("data-clone", "node3").replace("ban-", "cli-ban-"))),
  ],
  [
    "validation-fails",
    "move drain stop fence return",
    {
      ...HEALTHY,
      checked: found({
        reports: invalid,
        constraints: ban("fs", "node1") + ban("fs", "node2") + ban("fs", "node3"),
      }).filter(({ trait }) => trait === "cannot-run"),
    },
  ],
])("'%s' refuses: %s", (words, refused, now) => {
  const kinds: Step["kind"][] = ["move", "drain", "stop", "fence", "return", "change"];
  const says = (kind: Step["kind"]) =>
    [...objections(now, { kind, node: "node1", resources: ["fs"] })].some((each) =>
      firstOf([each])!.includes(words),
    );
  expect(kinds.filter(says).join(" ")).toBe(refused);
});

test("a validation that fails alike where the resource runs refuses nothing", () => {
  const checked = found({ reports: { ...invalid, invalidInUse: invalid.invalid } });
  expect(checked.map(({ id }) => id)).toEqual(["validation-fails:fs"]);
  for (const kind of ["move", "drain", "stop", "fence", "return"] as const) {
    const step = { kind, node: "node3", resources: ["fs"] };
    expect([...objections({ ...HEALTHY, checked }, step)]).toEqual([...objections(HEALTHY, step)]);
  }
});

test("a node that does not answer the check leaves the redundancy unknown, and the job says so", () => {
  const now = {
    ...HEALTHY,
    checked: found({ silent: "unreachable" }).filter(({ kind }) => kind === "node-silent"),
  };
  expect(judge(now.facts, now.checked).assessment.redundancy).toBe("unknown");
  expect([...doubtsOf(now, [])]).toEqual([expect.stringContaining("node2")]);
});

test("a job on a node ends with the status and a check, and a removed node may take its instances along", async () => {
  const before = { ...HEALTHY, checked: found({}) };
  let elapsedMs = 0;
  const harm = (now: Snapshot, checked = before.checked, removed?: string, recoveryMs?: number) => {
    const site = {
      elapsedMs: () => elapsedMs,
      pause: async (ms: number) => {
        elapsedMs += ms;
      },
      look: async () => now,
      check: async () => ok(checked),
    };
    return harmSince(site, before, { recoveryMs, removed });
  };
  expect(await harm(HEALTHY)).toBeNull();
  expect(await harm(HEALTHY, found({ report: invalid }))).toEqual({
    why: expect.stringContaining("validation-fails:fs"),
    hasFailed: false,
  });
  const banned = after((copy) => {
    for (const node of ["node1", "node2", "node3"]) addConstraint(copy.cib, ban("fs", node));
    copy.settle();
  });
  expect(await harm(banned)).toEqual({ why: expect.stringContaining("fs"), hasFailed: true });
  const { facts } = HEALTHY;
  const resources = facts.resources.map((each) => ({
    ...each,
    instances: each.instances.filter(({ node }) => !each.cloned || node !== "node3"),
  }));
  const smaller = { ...HEALTHY, facts: { ...facts, resources } };
  expect(await harm(smaller)).toMatchObject({ hasFailed: false });
  expect(await harm(smaller, before.checked, "node3")).toBeNull();
  expect(await harm({ ...HEALTHY, idle: false })).toMatchObject({ hasFailed: false });
  expect(elapsedMs).toBeLessThan(600_000);
  const drilled = (now: Snapshot, checked = before.checked) => harm(now, checked, undefined, 2_000);
  expect(await drilled(smaller)).toMatchObject({ hasFailed: true });
  expect(await drilled(HEALTHY, found({ report: invalid }))).toMatchObject({ hasFailed: false });
});

test("a new finding of the check counts, unless every upgrade has it or it is acknowledged", () => {
  const before = healthOf({ ...HEALTHY, checked: found({}) });
  const upgrading = found({ report: { version: "9.0.0" } });
  expect(upgrading.map(({ kind }) => kind)).toContain("version-differs");
  expect(firstOf(lostSince(before, { ...HEALTHY, checked: upgrading }))).toBeNull();
  const broken = { ...HEALTHY, checked: found({ report: invalid }) };
  expect(firstOf(lostSince(before, broken))).toContain("validation-fails:fs");
  expect(
    firstOf(
      lostSince(before, {
        ...broken,
        facts: { ...HEALTHY.facts, acknowledged: ["validation-fails"] },
      }),
    ),
  ).toBeNull();
});

/** A site on which `event` happens at that moment. */
function siteWith(moment: string, event: (site: PaperSite) => unknown): PaperSite {
  const site = new PaperSite();
  site.at = (now) => void (now === moment && site.happens(() => event(site)));
  return site;
}

const banEverywhere = ({ copy }: PaperSite, ...nodes: string[]) =>
  nodes.map((node) => addConstraint(copy.cib, ban("fs", node)));

test("a node does not go down while no other has taken its service over", async () => {
  const site = siteWith("between", (site) => banEverywhere(site, "node2", "node3"));
  expect(await rolling(site, ["node1"])).toContain("no other node has taken over fs");
  expect(site.where("fs")).toEqual(["node1"]);
});

test("a drill asks the scheduler again before each move", async () => {
  const site = siteWith("between", (site) => banEverywhere(site, "node3"));
  expect(await drill(site)).toContain("cannot move to node3");
  expect([...site.harm]).toEqual([]);
});

test("a link that fails just after a node's return stops the run, although nothing has started there", async () => {
  const site = siteWith("absence", (site) =>
    site.later(6_000, () => Object.assign(site, { linkIsDown: true })),
  );
  site.happens(() => site.standby("node3", "on"));
  expect(await rolling(site, ["node3"])).toContain("link");
});

test.each([false, true])(
  "a broken node leaves its standby only if a service needs it: %p",
  async (isNeeded) => {
    const site = siteWith("absence", (site) => {
      site.refusesService = true;
      if (isNeeded) banEverywhere(site, "node1", "node3");
    });
    expect(await rolling(site, ["node2"])).toContain("validation-fails");
    expect(site.where("data").includes("node2")).toBe(isNeeded);
  },
);

test.each([false, true])(
  "a turn that 0.4.0 has begun is finished, unless the node is broken: %p",
  async (isBroken) => {
    const site = new PaperSite();
    const { facts } = (await site.machine("node2").look())!;
    site.notes.set(
      "node2",
      JSON.stringify({
        started: RUN.started,
        before: facts,
        stoppedInBoot: "first",
        isDown: true,
      }),
    );
    site.does(() => site.standby("node2", "on"));
    site.takeDown("node2", "stopNode");
    site.refusesService = isBroken;
    expect((await rolling(site, ["node2", "node1"], { step: "restart" })) !== null).toBe(isBroken);
    expect(readRun(site.copy.cib)!.done).toEqual(isBroken ? [] : ["node2", "node1"]);
  },
);

test.each(["was fenced", "was reset"])(
  "a run stops once if the node %s during its turn",
  async (what) => {
    const site = new PaperSite();
    const machine = site.machine("node2");
    const { facts } = (await machine.look())!;
    const stoppedInBoot = what === "was reset" ? "earlier" : "first";
    site.notes.set("node2", JSON.stringify({ started: RUN.started, before: facts, stoppedInBoot }));
    const entry = {
      id: "1",
      target: "node2",
      action: "reboot",
      state: "success" as const,
      client: "",
      origin: "",
    };
    const history =
      what === "was fenced" ? [{ ...entry, delegate: null, completedMs: 0, exitReason: null }] : [];
    const look = async () => {
      const now = (await machine.look())!;
      return { ...now, facts: { ...now.facts, fencing: { ...now.facts.fencing, history } } };
    };
    const turn = async () => {
      site.happens(() => writeRun(site.copy.cib, { ...RUN, pending: ["node2"], step: "restart" }));
      await work({ ...machine, look });
      return readRun(site.copy.cib)!;
    };
    expect(await turn()).toMatchObject({
      state: "stopped",
      reason: expect.stringContaining(`node2 ${what}`),
    });
    expect((await turn()).state).toBe("finished");
  },
);

test("a worker without quorum leaves the run alone", async () => {
  const site = new PaperSite();
  writeRun(site.copy.cib.set("have-quorum", "0"), RUN);
  await work({ ...site.machine("node1"), pause: () => site.runner.pause(600_000) });
  expect(readRun(site.copy.cib)).toEqual(RUN);
});

test("a resource is not renamed without quorum", async () => {
  const cib = paperCluster({ resources: service("a") }).set("have-quorum", "0");
  const cluster = new ActingCluster(
    cib.set("admin_epoch", "0").set("epoch", "1").set("num_updates", "0"),
  );
  const failure = await cluster.deploy("resources: {b: {agent: ocf:test:svc, renamed-from: a}}", {
    prune: false,
    force: true,
  });
  expect(failure?.cause).toContain("cannot be renamed without quorum");
});
