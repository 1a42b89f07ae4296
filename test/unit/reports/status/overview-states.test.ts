/** What the page says of states that a scheduler has made. */
import { expect, test } from "bun:test";
import { jsx } from "hono/jsx";
import { whatIf } from "../../../../internal/administration/pcs/mod.ts";
import { schedule, unpackStatus } from "../../../../internal/engine/scheduler/mod.ts";
import {
  type Frame,
  ResourceView,
  render,
  WhatIfView,
} from "../../../../internal/frontends/web/mod.ts";
import { explainResource } from "../../../../internal/reports/explain/mod.ts";
import { setPair } from "../../../../internal/reports/forecast/pairs.ts";
import {
  factsOf,
  judge,
  type Overview,
  selectHistory,
} from "../../../../internal/reports/status/mod.ts";
import {
  meta,
  type Paper,
  pairs,
  paperCluster,
  promotableService,
  service,
  TIME,
  withRemote,
} from "../../../harness/paper-cluster.ts";

const NOTHING_CONFIGURED = { resources: [], constraints: [] };

const FRAME: Frame = {
  language: "en",
  theme: "auto",
  user: "root",
  mayChange: true,
  rights: [],
  cluster: null,
  inSandbox: false,
  address: "/",
  live: null,
};

function seen(paper: Paper): Overview {
  const cib = paperCluster({
    ...paper,
    event: (copy) => {
      paper.event?.(copy);
      copy.settle();
    },
  });
  return judge(factsOf(unpackStatus(cib, TIME), "node1"));
}

const about = (name: string, paper: Paper) =>
  seen(paper).findings.filter(({ subject }) => subject === name);

test.each([
  ["migrate-on-red", "red", ["#health-disk=red"]],
  ["only-green", "yellow", ["#health-disk=yellow"]],
  ["only-green", "green", []],
  ["none", "red", []],
])("a node's health, with %s and %s", (strategy, colour, details) => {
  const findings = about("node2", {
    resources: service("a"),
    properties: `stonith-enabled=false node-health-strategy=${strategy}`,
    event: (copy) => copy.setAttribute("node2", "#health-disk", colour),
  });
  expect(findings.map(({ detail }) => detail)).toEqual(details);
});

test.each<[string, NonNullable<Paper["event"]>]>([
  ["standby-until-reboot", (copy) => copy.setAttribute("node1", "standby", "on")],
  ["standby-until-cleanup", (copy) => copy.failResource(copy.settle().resourcesById.get("a")!)],
])("unstandby does not end a %s, and is not advised", (kind, event) => {
  const [finding] = about("node1", { resources: service("a", "", "standby"), event });
  expect(finding).toMatchObject({ kind });
  expect(finding?.command).not.toContain("unstandby");
});

test("a remote node has no cluster to start", () => {
  const findings = about("far", { ...withRemote(), event: (copy) => copy.stopNode("far") });
  expect(findings.map(({ kind }) => kind)).toContain("disconnected");
});

test("a bundle's idle replica is not critical while another runs", () => {
  const resources = '<bundle id="box"><podman image="i" replicas="4"/></bundle>';
  expect(about("box-podman-3", { resources })).toMatchObject([{ severity: "warning" }]);
});

test("the button enables what has been disabled", () => {
  const overview = seen({
    resources: `<group id="g">${meta("target-role=Stopped")}${service("a")}</group>`,
  });
  const page = render(
    FRAME,
    jsx(ResourceView, {
      configuration: NOTHING_CONFIGURED,
      overview,
      id: "a",
      why: [],
      history: [],
    }),
  );
  expect(page).toContain("resource enable g");
});

test.each([
  ["a", "a", "resource meta a"],
  ["a", "g", "resource meta g"],
  ["b", "box", "resource bundle update box meta"],
  ["f", "f", "stonith meta f"],
])("the button of %s ends the maintenance of %s, which manage would not", (id, holder, command) => {
  const overview = seen({
    resources: `<group id="g">${service("a")}</group><primitive id="f" class="stonith" type="fence_test"/>
      <bundle id="box"><podman image="i"/><network control-port="3121"/>${service("b")}</bundle>`,
    event: ({ cib }) => setPair(cib.byId(holder)!, "meta_attributes", "maintenance", "true"),
  });
  const page = render(
    FRAME,
    jsx(ResourceView, { configuration: NOTHING_CONFIGURED, overview, id, why: [], history: [] }),
  );
  expect(page).toMatch(new RegExp(`${id} (is|are) in maintenance`));
  expect(page).toContain(`pcs ${command} maintenance=false`);
  expect(page).not.toContain("resource manage");
});

test("a clone that loses its last instance would stay down", async () => {
  const bans = [2, 3].map(
    (n) => `<rsc_location id="l${n}" rsc="k" node="node${n}" score="-INFINITY"/>`,
  );
  const paper = {
    resources: `<clone id="k">${service("www")}</clone><clone id="j">${service("ping")}</clone>`,
    constraints: bans.join(""),
  };
  const foreseen = await whatIf(paperCluster(paper), { kind: "standby", node: "node1" }, TIME);
  const props = {
    overview: seen(paper),
    supposition: null,
    forecast: foreseen.ok && foreseen.value,
  };
  expect(render(FRAME, jsx(WhatIfView, props))).toContain(">www would stay down<");
});

const clone = (settings: string): string =>
  `<clone id="k">${meta(settings)}${promotableService("a")}</clone>`;
const ban = (id: string, node: string): string =>
  `<rsc_location id="${id}" rsc="k" node="${node}" score="-INFINITY"/>`;
const banUntil = (end: string): string =>
  `<rsc_location id="cli-ban-a" rsc="a"><rule id="r" score="-INFINITY">
  <expression id="e" attribute="#uname" operation="eq" value="node2"/>
  <date_expression id="d" operation="lt" end="${end}"/></rule></rsc_location>`;

/** Changes settings once the cluster is at rest. */
const setting =
  (values: Record<string, string>): NonNullable<Paper["event"]> =>
  ({ cib }) => {
    for (const pair of cib.descendants("nvpair"))
      pair.set("value", values[pair.get("name")!] ?? pair.get("value")!);
  };

test.each<[string, string[], Paper]>([
  ["a whole clone", [], { resources: clone("clone-max=2") }],
  [
    "a clone with a node away",
    [],
    { resources: clone(""), event: (copy) => copy.stopNode("node3") },
  ],
  [
    "a clone that misses a node",
    ["instances-stopped"],
    { resources: clone(""), constraints: ban("l", "node2") },
  ],
  ["a clone kept unpromoted", [], { resources: clone("promotable=true target-role=Unpromoted") }],
  [
    "the same, running nowhere",
    ["not-running"],
    {
      resources: clone("promotable=true target-role=Unpromoted"),
      constraints: [1, 2, 3].map((n) => ban(`l${n}`, `node${n}`)).join(""),
    },
  ],
  [
    "a failure of a later unique instance",
    ["failed-before"],
    {
      resources: clone("globally-unique=true"),
      event: (copy) => copy.setAttribute("node2", "fail-count-a:1#monitor_10000", "1"),
    },
  ],
  [
    "two promoted, where one may be",
    ["multiply-promoted", "unmanaged"],
    {
      resources: clone("promotable=true promoted-max=2 is-managed=true"),
      node: () => pairs("instance_attributes", "master-a=5"),
      event: setting({ "promoted-max": "1", "is-managed": "false" }),
    },
  ],
  [
    "two promoted, where two may be",
    [],
    {
      resources: clone("promotable=true promoted-max=2"),
      node: () => pairs("instance_attributes", "master-a=5"),
    },
  ],
  [
    "disabled, and not stopped",
    ["still-active", "unmanaged"],
    {
      resources: service("a", meta("target-role=Started is-managed=true")),
      event: setting({ "target-role": "Stopped", "is-managed": "false" }),
    },
  ],
  [
    "deleted, and not stopped",
    ["orphaned", "unmanaged"],
    {
      resources: service("a"),
      properties: "stonith-enabled=false stop-orphan-resources=false",
      event: ({ cib }) => cib.descendants("primitive")[0]!.remove(),
    },
  ],
  [
    "a ban left by a move",
    ["moved"],
    { resources: service("a"), constraints: banUntil("2100-01-01") },
  ],
  ["one that has expired", [], { resources: service("a"), constraints: banUntil("2000-01-01") }],
])("%s: %j", (_, kinds, paper) => {
  expect<string[]>(about("a", paper).map(({ kind }) => kind)).toEqual(kinds);
});

const STARTED = service("a", meta("target-role=Started"));

test.each(["group", "clone"])("a service's own target-role goes before its %s's", (tag) => {
  const paper = {
    resources: `<${tag} id="k">${STARTED}</${tag}>`,
    defaults: "target-role=Stopped",
  };
  const constraints = [1, 2, 3].map((n) => ban(`l${n}`, `node${n}`)).join("");
  expect(about("a", { ...paper, constraints })).toMatchObject([{ kind: "not-running" }]);
  expect(about("a", paper)).toEqual([]);
});

test("a disabled bundle has no container for its service", () => {
  const resources = `<bundle id="k"><podman image="i"/><network control-port="3122"/>${meta("target-role=Stopped")}${STARTED}</bundle>`;
  expect(about("a", { resources })).toEqual([]);
});

test("resource clear refuses a fence device, and is not advised for one", () => {
  const paper = {
    resources: '<primitive id="k" class="stonith" type="fence_test"/>',
    constraints: ban("cli-ban-k-on-node2", "node2"),
  };
  expect(about("k", paper)).toMatchObject([{ kind: "moved", command: [] }]);
  const { working } = schedule(paperCluster(paper), { ...TIME, explain: true });
  const advice = explainResource(working, "k", "node2")[0]?.nodes[0]?.to_change.join();
  expect(advice).toContain("pcs constraint delete cli-ban-k-on-node2");
});

test.each(["k", "a"])("the page of %s tells of the ban that holds the clone", (id) => {
  const overview = seen({ resources: clone(""), constraints: ban("cli-ban-k", "node2") });
  const page = render(
    FRAME,
    jsx(ResourceView, { configuration: NOTHING_CONFIGURED, overview, id, why: [], history: [] }),
  );
  expect(page).toContain("resource clear k");
});

test("an ignored failure is not told as one that is over", () => {
  const findings = about("a", {
    resources: service("a", "", "ignore"),
    event: (copy) => copy.failResource(copy.settle().resources[0]!),
  });
  expect(findings).toMatchObject([{ kind: "failure-ignored", severity: "warning" }]);
});

test.each([
  ["k", ["a", "b"]],
  ["g", ["a", "b"]],
  ["b", ["b"]],
])("the history of %s is that of %j", (resource, ids) => {
  const resources = `<clone id="k"><group id="g">${service("a")}${service("b")}</group></clone>${service("c")}`;
  const history = selectHistory(paperCluster({ resources }), { resource });
  expect(new Set(history.map((each) => each.resource))).toStrictEqual(new Set(ids));
});
