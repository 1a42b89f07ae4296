/** The daily commands on a paper cluster that runs the examples' services. */
import { expect, test } from "bun:test";
import {
  carryOut,
  DAILY_COMMANDS,
  type DailySite,
  NotStarted,
  previewOrder,
} from "../../../../internal/administration/daily/mod.ts";
import { snapshotOf } from "../../../../internal/administration/work/mod.ts";
import { jobBansIn, reportAttribute } from "../../../../internal/foundations/cib/mod.ts";
import { english } from "../../../../internal/foundations/messages/mod.ts";
import { Element } from "../../../../internal/foundations/xml/mod.ts";
import { terminalLines } from "../../../../internal/frontends/web/mod.ts";
import { ClusterCopy, setPair } from "../../../../internal/reports/forecast/mod.ts";
import {
  type Finding,
  finding,
  judge,
  narrowedTo,
} from "../../../../internal/reports/status/mod.ts";
import { ActingCluster } from "../../../harness/acting-cluster.ts";
import { runningCluster, serviceFile } from "../../../harness/examples.ts";
import { TIME } from "../../../harness/paper-cluster.ts";
import { addConstraint } from "../../../harness/replicated.ts";
import { fakeRunner } from "../../../harness/runner.ts";

const DATABASE = `resources:
  db-clone:
    meta: {promotable: true, notify: true}
    clone: {db: {agent: "ocf:heartbeat:mysql", operations: [{name: monitor, interval: 5s, role: Promoted}, {name: monitor, interval: 6s, role: Unpromoted}]}}
  writer: {agent: "ocf:heartbeat:IPaddr2", parameters: {ip: 10.0.0.9}}
  front: {agent: "ocf:pacemaker:Dummy"}
constraints:
  colocation: [{resource: writer, with: db-clone, with-role: Promoted}]
  order:
    - {first: db-clone, first-action: promote, then: writer, then-action: start}
    - {first: shop-group, then: front}`;

const HEALTHY = await runningCluster(
  serviceFile("unit=haproxy data=none address=10.0.0.7 check=http://localhost/"),
  serviceFile("unit=shop data=drbd directory=/srv/shop address=10.0.0.8"),
  DATABASE,
);

class Paper extends ActingCluster {
  findings: Finding[] = [];
  readonly printed: string[] = [];

  constructor(event: (copy: ClusterCopy) => unknown = () => {}) {
    const copy = new ClusterCopy(HEALTHY, TIME);
    event(copy);
    super(copy.cib);
    Object.assign(this.env, { isOwnCommand: true });
  }

  now() {
    this.settle();
    return snapshotOf(this.cib.clone(), { ...TIME, nowMs: this.nowMs }, "node1");
  }

  on(name: string): string {
    return `${this.now().facts.services.find((each) => each.name === name)!.servesOn}`;
  }

  preview(line: string) {
    const [verb, ...args] = line.split(" ");
    const now = this.now();
    const order = DAILY_COMMANDS[verb as "move"].plan(now, { args, waitS: 600 });
    return previewOrder({ env: this.env, findings: async () => this.findings }, now, order, false);
  }

  /** The refusal, the question or the last sentence. */
  async type(line: string, more: Partial<DailySite> = {}): Promise<string> {
    try {
      const preview = await this.preview(line);
      const [objection] = [...preview.refusals, ...preview.questions];
      if (objection)
        return `${preview.refusals.length > 0 ? "refused" : "asked"}: ${english(objection)}`;
      const site: DailySite = {
        ...fakeRunner(
          () => this.nowMs,
          (ms) => {
            this.nowMs += ms;
          },
        ),
        env: this.env,
        look: async () => this.now(),
        reload: async (node) => {
          this.steps.push(`reload ${node}`);
          return null;
        },
        print: (text) => this.printed.push(text),
        complain() {},
        ...more,
      };
      const { sentences } = await carryOut(site, this.now(), preview, { waitS: 600, force: false });
      expect(jobBansIn(this.cib)).toEqual([]);
      const [last, isMet] = sentences.at(-1)!;
      return `${isMet ? 0 : 1} ${last}`;
    } catch (error) {
      if (error instanceof NotStarted) return error.message;
      throw error;
    }
  }
}

const START = new Paper();
const [PROXY, SHOP, PRIMARY] = ["haproxy", "shop", "db"].map((name) => START.on(name)) as [
  string,
  string,
  string,
];
const others = (node: string) =>
  ["node1", "node2", "node3"].filter((each) => each !== node) as [string, string];
const ofCheck = (kind: string, resources: string[], more: Partial<Finding> = {}): Finding => ({
  ...finding("offline"),
  id: kind,
  kind: kind as never,
  resources,
  ...more,
});

test("a move takes the addresses, the whole group with its storage, or the promoted role", async () => {
  const paper = new Paper();
  const [to] = others(PROXY);
  expect(await paper.type(`move haproxy ${to}`)).toBe(
    `0 haproxy runs on node1, node2, node3, with 10.0.0.7 on ${to}.`,
  );
  expect(paper.steps).toEqual([`stop haproxy-address ${PROXY}`, `start haproxy-address ${to}`]);
  const peer = SHOP === "node1" ? "node2" : "node1";
  expect(await paper.type("move shop")).toBe(`0 shop runs on ${peer}.`);
  expect(paper.steps).toContain(`promote shop-drbd ${peer}`);
  expect(await paper.type("move shop node3")).toContain("node3 cannot take shop");
  expect(await paper.type("move db")).toStartWith("0 db runs");
  expect(paper.on("db")).not.toBe(PRIMARY);
});

test("a move without a node passes over a stale replica, and one to it is refused", async () => {
  for (const [stale, fit] of [others(PRIMARY), others(PRIMARY).toReversed()]) {
    const paper = new Paper((copy) => copy.setAttribute(stale!, "readable", "0"));
    expect(await paper.type(`move db ${stale}`)).toMatch(/^refused: .*not in sync/);
    expect(await paper.type("move db")).toEndWith(`promoted on ${fit}.`);
  }
});

test("an address is not moved to a copy that fails its check, or straight back", async () => {
  const [sick, well] = others(PROXY);
  const paper = new Paper((copy) =>
    copy.setAttribute(sick, reportAttribute("service", "haproxy"), "failing"),
  );
  expect(await paper.type(`move haproxy ${sick}`)).toMatch(
    /^refused: haproxy has not passed its check/,
  );
  addConstraint(
    paper.cib,
    `<rsc_location id="home" rsc="haproxy-address" node="${PROXY}" score="500"/>`,
  );
  expect(await paper.type(`move haproxy ${well}`)).toContain("would move straight back");
});

test("a restart takes one copy after the other, and the address leaves once, for a restarted copy", async () => {
  const paper = new Paper();
  const [first, second] = others(PROXY);
  expect(await paper.type("restart haproxy")).toStartWith("0 haproxy runs on node1, node2, node3");
  expect(paper.steps.map((step) => step.replace(/(address) node\d/, "$1"))).toEqual([
    ...[first, second].flatMap((node) => [`stop haproxy ${node}`, `start haproxy ${node}`]),
    "stop haproxy-address",
    "start haproxy-address",
    `stop haproxy ${PROXY}`,
    `start haproxy ${PROXY}`,
  ]);
});

test("a restart ends at the first copy that does not come back", async () => {
  const paper = new Paper();
  const [first, second] = others(PROXY);
  const look = async () => {
    if (paper.steps.includes(`stop haproxy ${first}`) && !paper.cib.byId("broken"))
      addConstraint(
        paper.cib,
        `<rsc_location id="broken" rsc="haproxy-clone" node="${first}" score="-INFINITY"/>`,
      );
    return paper.now();
  };
  expect(await paper.type("restart haproxy", { look })).toBe(
    `1 The restart has FAILED: haproxy does not run on ${first}. It has not touched ${second}, ${PROXY}.`,
  );
  expect(paper.steps).toEqual([`stop haproxy ${first}`]);
});

test("a database restarts its standbys, switches once, and restarts its former primary", async () => {
  const paper = new Paper();
  expect(await paper.type("restart db")).toStartWith("0 db runs");
  expect(paper.steps.filter((step) => step.includes(" db "))).toEqual([
    ...others(PRIMARY).flatMap((node) => [`stop db ${node}`, `start db ${node}`]),
    `demote db ${PRIMARY}`,
    `promote db ${paper.on("db")}`,
    `stop db ${PRIMARY}`,
    `start db ${PRIMARY}`,
  ]);
});

test("with only stale replicas, the primary stays the primary", async () => {
  const paper = new Paper((copy) => {
    for (const node of others(PRIMARY)) {
      copy.setAttribute(node, "readable", "0");
      copy.setAttribute(node, "master-db", "2");
    }
    copy.setAttribute(PRIMARY, "master-db", "50");
  });
  expect(await paper.type("restart db")).toEndWith(`promoted on ${PRIMARY}.`);
  expect(paper.steps.filter((step) => step.startsWith("promote db"))).toEqual([
    `promote db ${PRIMARY}`,
  ]);
});

test("it asks before a database loses its last replica, or stops beside a stale one", async () => {
  const [one, other] = others(PRIMARY);
  const paper = new Paper((copy) => copy.setAttribute(one, "readable", "0"));
  expect(await paper.type("stop db")).toStartWith(
    `asked: the replica of db on ${one} is not in sync`,
  );
  const { questions } = await paper.preview(`standby ${one} ${other}`);
  expect(questions.map(english).at(-1)).toStartWith("afterwards db would have no replica");
  expect((await paper.preview(`standby ${one}`)).questions).toEqual([]);
});

test("a switch to a replica whose lag nobody measures says so", async () => {
  const [to] = others(PRIMARY);
  const { warnings } = await new Paper().preview(`move db ${to}`);
  expect(warnings.map(english)).toEqual([
    `muster cannot tell whether the replica of db on ${to} has all the data`,
  ]);
});

test("copies that fail their check are restarted in steps, and get the clients once they pass", async () => {
  const paper = new Paper((copy) => {
    for (const node of others(PROXY))
      copy.setAttribute(node, reportAttribute("service", "haproxy"), "failing");
  });
  const { order, refusals } = await paper.preview("restart haproxy");
  expect([order.stages[0]!.title, refusals]).toEqual([
    `Restarting haproxy on ${others(PROXY)[0]}`,
    [],
  ]);
});

test("a service is watched until its check has had a turn", async () => {
  const paper = new Paper(({ cib }) =>
    setPair(cib.byId("haproxy", "primitive")!, "meta_attributes", "health-check-interval", "30s"),
  );
  await paper.type(`reload haproxy ${PROXY}`);
  expect(paper.printed).toContain("Watching haproxy for 34 s.");
});

test("a restart does not send the clients away from local data", async () => {
  const paper = new Paper();
  paper.findings = [ofCheck("data-stays-behind", ["haproxy", "haproxy-address"])];
  expect(await paper.type("move haproxy")).toStartWith("refused: ");
  expect(await paper.type("restart haproxy")).toEndWith(`10.0.0.7 on ${PROXY}.`);
  expect(paper.printed).toContain("Restarting all copies of haproxy together");
});

test("a reload ends at the first node that refuses the settings", async () => {
  const paper = new Paper();
  const [first, second] = others(PROXY);
  expect(await paper.type("reload haproxy")).toStartWith("0 ");
  expect(paper.steps).toEqual([first, second, PROXY].map((node) => `reload ${node}`));
  expect(await paper.type("reload haproxy", { reload: async () => "bad line" })).toBe(
    `1 The reload has FAILED: bad line. It has not touched ${second}, ${PROXY}.`,
  );
});

test("the status of a service that was just stopped leads with that, and with 'muster start'", async () => {
  const paper = new Paper();
  await paper.type("stop haproxy");
  const { facts } = paper.now();
  const saved = { ...finding("job-failed", "haproxy"), kind: "no-stickiness" } as Finding;
  const service = facts.services.find(({ name }) => name === "haproxy")!;
  const fixes = (...checked: Finding[]): string[] =>
    narrowedTo(judge(facts, checked), service).findings.map(({ kind, fix }) => fix || kind);
  expect(fixes(saved, finding("unchecked", "node1"))).toEqual(["muster start haproxy"]);
  expect(fixes({ ...saved, fix: "" })).toEqual(["no-stickiness", "muster start haproxy"]);
});

test("a stopped service rests with all its parts and one notice; it asks about others", async () => {
  const paper = new Paper();
  expect(await paper.type("stop shop")).toBe("asked: afterwards no node would run front");
  expect(await paper.type("stop haproxy shop front")).toStartWith("0 front is stopped");
  const overview = judge(paper.now().facts);
  expect(overview.findings.map(({ id }) => id).sort()).toEqual([
    "disabled:front",
    "disabled:haproxy",
    "disabled:shop-group",
  ]);
  expect(
    overview.resources.filter(({ instances }) => instances.length > 0).map(({ id }) => id),
  ).toEqual(["fence", "db", "writer"]);
  expect(await paper.type("start haproxy shop")).toBe(`0 shop runs on ${SHOP}.`);
});

test("a service starts again where it has run", async () => {
  const paper = new Paper();
  for (const node of ["node1", "node2", "node3"]) {
    for (const line of [`move front ${node}`, "stop front"]) await paper.type(line);
    // The paper cluster has no clock, so only the newest stop may be left.
    for (const state of paper.cib
      .descendants("node_state")
      .filter((each) => each.get("uname") !== node))
      state.byId("front", "lrm_resource")?.remove();
    expect(await paper.type("start front")).toBe(`0 front runs on ${node}.`);
  }
});

test("a maintenance covers all parts, and one command ends it", async () => {
  const paper = new Paper();
  const before = paper.xml;
  expect(await paper.type("maintenance shop")).toEndWith(
    "shop is in maintenance until 'muster unmaintenance shop'.",
  );
  expect(paper.now().facts.resources.filter(({ managed }) => !managed)).toHaveLength(4);
  expect(await paper.type("unmaintenance shop")).toBe(`0 shop runs on ${SHOP}.`);
  expect(paper.xml.replace(/<meta_attributes id="[^"]*"\/>/g, "")).toBe(before);
});

test("a failure that a maintenance has hidden is not new when the maintenance ends", async () => {
  const paper = new Paper((copy) =>
    copy.failResource(copy.settle().resources.find(({ id }) => id === "front")!),
  );
  await paper.type("stop front");
  expect(paper.now().facts.failures).toHaveLength(1);
  await paper.type("maintenance front");
  expect(paper.now().facts.failures).toEqual([]);
  expect(await paper.type("unmaintenance front")).toStartWith("0 front is stopped");
});

test("another daily command is in the way only if it works on the same resources", async () => {
  const paper = new Paper(({ cib }) => {
    const job = new Element("muster_job", {
      id: "other",
      kind: "restart",
      resources: "db writer",
      end: "2099-01-01 00:00:00Z",
    });
    cib.ensure("status").append(job);
  });
  for (const line of ["stop db", "standby node3"])
    expect(await paper.type(line)).toStartWith("refused: 'muster restart' is at work");
  expect(await paper.type("move haproxy")).toStartWith("0 ");
});

test("the status lists the services with their nodes and addresses", () => {
  const paper = new Paper();
  const lines = terminalLines(judge(paper.now().facts), { columns: 80, rows: 99, color: false }, [
    "services",
  ]);
  expect(lines[2]).toStartWith("4 of 4 services serve, 3 of 3 nodes online");
  expect(lines.slice(-5, -1).map((line) => line.split(/ {2,}/))).toEqual([
    ["service", "on", "address", "copies"],
    ["haproxy", PROXY, "10.0.0.7", "3 of 3"],
    ["shop", SHOP, "10.0.0.8"],
    ["db", PRIMARY, "10.0.0.9", "2 standbys"],
  ]);
});

test("a service's row says whether the job of its timer runs", () => {
  const overview = judge(new Paper().now().facts);
  const { resources } = overview.services.find(({ name }) => name === "shop")!;
  overview.resources.find(({ id }) => id === resources.at(-1))!.jobs = [
    { node: SHOP, unit: "billing.service", isRunning: true, hasFailed: false },
  ];
  const lines = terminalLines(overview, { columns: 80, rows: 99, color: false }, ["services"]);
  expect(lines.filter((line) => line.endsWith("  billing.service is running"))).toEqual([
    expect.stringMatching(/^shop /),
  ]);
});
