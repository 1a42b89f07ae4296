/** In the live cluster, a constraint means for a bundle what it means for a clone on the same hosts. */
import { expect, test } from "bun:test";
import { schedule } from "../../../../internal/engine/scheduler/mod.ts";
import { parseXml } from "../../../../internal/foundations/xml/mod.ts";
import { cibOf, pairs, service } from "../../../simulator/tests/clusters.ts";

type Shape = "service" | "clone" | "bundle";

function resource(id: string, shape: Shape, promotable: boolean, values: Record<string, string>) {
  const meta = (more = {}) => pairs("meta_attributes", `${id}-meta`, { ...values, ...more });
  const inside = service(`${id}-in`);
  if (shape === "service") return service(id, [], meta());
  if (shape === "clone") return `<clone id="${id}">${meta({ promotable })}${inside}</clone>`;
  return `<bundle id="${id}">${meta({ "container-attribute-target": "host" })}
    <podman image="x" replicas="2" promoted-max="${Number(promotable)}"/>
    <network control-port="${id === "follower" ? 3123 : 3124}"/>${inside}</bundle>`;
}

/** The hosts on which the follower is started, each with a `+` if it is promoted there. */
function outcome(resources: string, constraints: string): string[] {
  const states = [1, 2].map(
    (id) =>
      `<node_state id="${id}" uname="node${id}" in_ccm="true" crmd="online" join="member" expected="member"/>`,
  );
  // Left alone, the follower is promoted on node1 and the leader on node2.
  const scores = (_: string, id: string) =>
    `<node id="${id}" uname="node${id}">${pairs("instance_attributes", `n${id}`, {
      "master-follower-in": String(9 - Number(id)),
      "master-leader-in": id,
    })}</node>`;
  const text = cibOf({ resources, constraints, nodes: 2 })
    .replace("<cib ", '<cib have-quorum="1" ')
    .replace("<status/>", `<status>${states.join("")}</status>`)
    .replaceAll(/<node id="(\d)"[^>]*>/g, scores);
  const parsed = parseXml(text);
  if (!parsed.ok) throw new Error(parsed.error.message);
  const { actions } = schedule(parsed.value, { nowMs: 1e12, rules: "muster" }).working;
  const hosts = (wanted: string) =>
    actions
      .filter(({ task, optional, runnable }) => task === wanted && !optional && runnable)
      .filter(
        ({ resource }) => resource!.isPrimitive && /^follower(-in)?$/.test(resource!.configId),
      )
      .map(({ node }) => (node!.connection?.launcher?.assignedTo ?? node)!.name);
  return hosts("start")
    .map((host) => (hosts("promote").includes(host) ? `${host}+` : host))
    .sort();
}

const colocation = (more: string, score = "INFINITY") =>
  `<rsc_colocation id="c" rsc="follower" with-rsc="leader" score="${score}" ${more}/>`;
const order = (first: string) =>
  `<rsc_order id="o" first="leader" first-action="${first}" then="follower" then-action="promote"/>`;
const BOTH = 'rsc-role="Promoted" with-rsc-role="Promoted"';

const CASES: [string, string, string, string[]][] = [
  ["with it", colocation(""), "Started", ["node1+", "node2"]],
  ["with its promoted role", colocation('with-rsc-role="Promoted"'), "Started", ["node2+"]],
  ["with its unpromoted role", colocation('with-rsc-role="Unpromoted"'), "Started", ["node1+"]],
  ["promoted with its promoted role", colocation(BOTH), "Started", ["node1", "node2+"]],
  [
    "promoted apart from its promoted role",
    colocation(BOTH, "-INFINITY"),
    "Started",
    ["node1+", "node2"],
  ],
  [
    "promoted after its promotion",
    order("promote") + colocation(BOTH),
    "Started",
    ["node1", "node2+"],
  ],
  ["promoted with its disabled promotion", colocation(BOTH), "Unpromoted", ["node1", "node2"]],
  ["promoted with its disabled self", colocation(BOTH), "Stopped", ["node1", "node2"]],
  ["promoted after its disabled promotion", order("promote"), "Unpromoted", ["node1", "node2"]],
  ["promoted after its disabled start", order("start"), "Stopped", ["node1", "node2"]],
];
const PAIRS: [Shape, Shape][] = [
  ["clone", "clone"],
  ["bundle", "clone"],
  ["clone", "bundle"],
  ["bundle", "bundle"],
];

for (const [follower, leader] of PAIRS) {
  for (const interleave of ["false", "true"])
    test.each(CASES)(
      `a ${follower} with interleave=${interleave} follows a ${leader}: %s`,
      (_, constraint, role, expected) => {
        const resources =
          resource("follower", follower, true, { interleave }) +
          resource("leader", leader, true, { "target-role": role });
        const promoted = (hosts: string[]) => hosts.filter((each) => each.endsWith("+"));
        const found = outcome(resources, constraint);
        // An interleaved instance without its match is not even started.
        if (interleave === "true" && role === "Stopped") expect(promoted(found)).toEqual([]);
        else expect(found).toEqual(expected);
      },
    );

  test(`a ${follower} is kept apart from every instance of a ${leader}`, () => {
    const resources =
      resource("follower", follower, true, {}) + resource("leader", leader, false, {});
    expect(outcome(resources, colocation("", "-INFINITY"))).toEqual([]);
  });
}

test.each(["clone", "bundle"] as const)(
  "a service runs with the unpromoted role of a %s",
  (leader) => {
    const resources =
      resource("follower", "service", false, {}) + resource("leader", leader, true, {});
    const place = '<rsc_location id="l" rsc="follower" node="node2" score="1"/>';
    expect(outcome(resources, colocation('with-rsc-role="Unpromoted"') + place)).toEqual(["node1"]);
  },
);
