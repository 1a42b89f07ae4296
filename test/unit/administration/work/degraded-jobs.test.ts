/**
 * Whole jobs, on a cluster that degrades before them, between two steps, or while a node is away.
 * None does harm, succeeds with a cluster that is worse than before, or refuses without a reason.
 */
import { describe, expect, test } from "bun:test";
import { writeRun } from "../../../../internal/administration/rolling/mod.ts";
import { Element } from "../../../../internal/foundations/xml/mod.ts";
import { ActingCluster } from "../../../harness/acting-cluster.ts";
import { type Moment, PaperSite } from "../../../harness/paper-site.ts";
import { byHand, drill, RUN, rolling } from "../../../harness/planned-jobs.ts";

const JOBS: [string, (site: PaperSite) => Promise<string | null>, Moment[]][] = [
  ["a drill of moves", drill, ["before", "between"]],
  ["a drill that fences", (site) => drill(site, "node1"), ["before", "between", "absence"]],
  ["rolling of the primary", (site) => rolling(site, ["node1"]), ["before", "between", "absence"]],
  ["rolling of node2", (site) => rolling(site, ["node2"]), ["before", "between", "absence"]],
  [
    "rolling of all",
    (site) => rolling(site, ["node2", "node3", "node1"]),
    ["before", "between", "absence"],
  ],
  ["the primary by hand", (site) => byHand(site, "node1"), ["before", "absence"]],
  ["node2 by hand", (site) => byHand(site, "node2"), ["before", "absence"]],
];

interface State {
  event(site: PaperSite): unknown;
  /** `muster status` is worse with it. */
  isWorse?: true;
  /** The jobs that must succeed if it is there from the beginning. */
  allows?: RegExp;
}

const set = (values: Partial<PaperSite>) => (site: PaperSite) => Object.assign(site, values);
const rival = (kind: string) => (site: PaperSite) => {
  site.hasRival = true;
  if (kind === "rolling") return writeRun(site.copy.cib, { ...RUN, state: "stopped" });
  const record = { id: "other", kind, user: "root", node: "node3", end: "2100-01-01 00:00:00Z" };
  return site.copy.cib.ensure("status").append(new Element("muster_job", record));
};

const STATES: Record<string, State> = {
  "nothing wrong": { event() {}, allows: /./ },
  "a peer without the arbitrator": {
    event: set({ lacksArbitrator: true }),
    isWorse: true,
    allows: /node2|moves/,
  },
  "a link down": { event: set({ linkIsDown: true }), isWorse: true, allows: /./ },
  "a refused configuration": {
    event: set({ refusesService: true }),
    isWorse: true,
    allows: /node2/,
  },
  "a service that dies after its start": { event: set({ killsService: true }), allows: /node2/ },
  "a replica behind": {
    event: (site) => set({ behind: site.where("fs")[0] === "node2" ? "node3" : "node2" })(site),
    isWorse: true,
  },
  "a target in standby, which leaves one replica": {
    event: (site) => site.standby("node3", "on"),
    allows: /moves/,
  },
  "another drill": { event: rival("drill") },
  "an apply": { event: rival("apply") },
  "a stopped rolling run": { event: rival("rolling") },
};

describe.each(Object.entries(STATES))("with %s", (state, { event, isWorse, allows }) => {
  const cells = JOBS.filter(([name]) => !(name.includes("rolling") && state.includes("rolling")))
    .flatMap(([name, job, moments]) => moments.map((moment) => [name, moment, job] as const))
    .filter(([, moment]) => moment === "before" || state !== "nothing wrong");

  test.each(cells)("%s, %s", async (name, moment, job) => {
    const site = new PaperSite();
    let hasStruck = false;
    site.at = (now) => {
      if (now !== moment || hasStruck) return;
      hasStruck = true;
      site.happens(() => event(site));
    };
    site.at("before");
    const failure = await job(site);
    await site.runner.pause(60_000);
    expect([hasStruck, ...site.harm]).toEqual([true]);
    if (site.hasFailed || (isWorse && moment !== "before")) expect(failure).not.toBeNull();
    if (moment === "before" && allows?.test(name)) expect(failure).toBeNull();
  });
});

test.each(["drill", "apply", "rolling"])(
  "beside %s, an apply names the job, and moves nothing unless it is forced",
  async (kind) => {
    const site = new PaperSite();
    rival(kind)(site);
    const cluster = new ActingCluster(site.copy.cib);
    const harmless = await cluster.plan("properties: {batch-limit: 3}");
    expect(harmless.plan.warnings).toMatchObject([{ message: expect.stringContaining(kind) }]);
    expect(await cluster.carryOut(harmless)).toBeNull();
    const move = "constraints: {location: [{resource: data-clone, node: node1, score: -INFINITY}]}";
    expect((await cluster.deploy(move, { prune: false }))?.cause).toContain(kind);
    expect(cluster.steps).toEqual([]);
    expect(await cluster.deploy(move, { prune: false, force: true })).toBeNull();
    expect(cluster.steps).toContain("stop fs node1");
  },
);
