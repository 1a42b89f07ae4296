/** Random sequences of files, interrupted at every step, end as the last file alone would. MUSTER_SEEDS sets their number. */
import { expect, test } from "bun:test";
import fc from "fast-check";
import {
  fingerprint,
  type Mapping,
} from "../../../../internal/administration/config-file/format/data.ts";
import { Element, printXml } from "../../../../internal/foundations/xml/mod.ts";
import { setNodePair, setPair } from "../../../../internal/reports/forecast/pairs.ts";
import { ActingCluster } from "../../../harness/acting-cluster.ts";
import { paperCluster } from "../../../harness/paper-cluster.ts";
import { addConstraint, GUARD, guard } from "../../../harness/replicated.ts";

const agent = "ocf:pacemaker:Dummy";
const maybe = <const T>(...values: T[]) => fc.constantFrom<T | undefined>(undefined, ...values);

const member = fc.record({
  place: maybe("alone", "group"),
  renamed: fc.boolean(),
  operations: maybe<object>(
    [],
    [{ name: "start", timeout: "90s" }],
    [{ name: "monitor", interval: "7s" }],
  ),
  meta: maybe({ priority: 1 }, { priority: 2 }),
  score: maybe("50", "-INFINITY"),
});

const file = fc
  .record({
    members: fc.tuple(member, member, member),
    reversed: fc.boolean(),
    rack: maybe(1, 2),
    ban: fc.boolean(),
    limit: maybe(5),
  })
  .map(({ members, reversed, rack, ban, limit }) => {
    const present = members
      .map((each, i) => ({
        ...each,
        id: `${each.renamed ? "new" : "old"}${i}`,
        from: `${each.renamed ? "old" : "new"}${i}`,
      }))
      .filter(({ place }) => place !== undefined);
    const entries = (where: string) =>
      (reversed ? present.toReversed() : present)
        .filter(({ place }) => place === where)
        .map(({ id, from, operations, meta }) => [
          id,
          { agent, operations, meta, "renamed-from": from },
        ]);
    return JSON.stringify({
      properties: { "stonith-enabled": false, "batch-limit": limit },
      nodes: { node1: { attributes: { rack } } },
      resources: {
        "data-clone": {
          meta: { promotable: true },
          clone: { data: { agent: "ocf:pacemaker:Stateful" } },
        },
        resting: { agent },
        ...Object.fromEntries(entries("alone")),
        shop: { group: { ...Object.fromEntries(entries("group")), app: { agent } } },
      },
      constraints: {
        location: [
          ...present.flatMap(({ id, score }) =>
            score ? { resource: id, node: "node2", score } : [],
          ),
          ...(ban
            ? [{ resource: "data-clone", role: "Promoted", node: "node2", score: "-INFINITY" }]
            : []),
        ],
      },
    });
  });

async function clusterWith(text: string) {
  const cluster = new ActingCluster(
    paperCluster({ resources: "" })
      .set("admin_epoch", "0")
      .set("epoch", "1")
      .set("num_updates", "0"),
  );
  // As under ACLs, there is no forecast: it would take most of the time.
  cluster.env.cib.isPartial = async () => true;
  setNodePair(cluster.cib, "node1", "instance_attributes", "master-data", "10");
  expect(await cluster.deploy(text)).toBeNull();
  return cluster;
}

function addState({ cib }: ActingCluster) {
  addConstraint(cib, guard("node1"));
  addConstraint(
    cib,
    '<rsc_location id="cli-ban-app-on-node3" rsc="app" node="node3" score="-INFINITY"/>',
  );
  setPair(cib.byId("resting")!, "meta_attributes", "target-role", "Stopped");
  setNodePair(cib, "node3", "instance_attributes", "standby", "on");
}

const stateOf = ({ cib }: ActingCluster) =>
  [GUARD, "cli-ban-app-on-node3", "resting", "3", "nodes-1-instance_attributes-master-data"].map(
    (id) => printXml(cib.byId(id)!),
  );

/** The order of operations and of constraints means nothing; that of a group's members does. */
async function configurationOf(cluster: ActingCluster) {
  const text = JSON.stringify((await cluster.export()).data, (key, value) => {
    if (key === "group") return Object.entries(value);
    return key === "operations" || key === "location" ? value.map(fingerprint).sort() : value;
  });
  return JSON.parse(text) as Mapping;
}

const KILLED = new Error("killed");

const INTERRUPTIONS: Record<string, (cluster: ActingCluster) => void> = {
  signal(cluster) {
    cluster.interrupted = true;
  },
  timeout(cluster) {
    cluster.timesOut = true;
  },
  colleague({ cib }) {
    cib
      .first("configuration")!
      .ensure("tags")
      .append(new Element("tag", { id: "theirs" }, [new Element("obj_ref", { id: "app" })]));
    cib.set("epoch", String(Number(cib.get("epoch")) + 1));
  },
  kill() {
    throw KILLED;
  },
};

/** The CIB after each kind of interruption at each step. */
async function interruptedEverywhere(cluster: ActingCluster, text: string) {
  const [start, startMs, old] = [
    cluster.cib.clone(),
    cluster.nowMs,
    await configurationOf(cluster),
  ];
  const wanted = await configurationOf(await clusterWith(text));
  const planned = await cluster.plan(text, { prune: true });
  const outcomes: Element[] = [];
  for (const [kind, interrupt] of Object.entries(INTERRUPTIONS)) {
    for (let at = 0, steps = 1; at < steps; at++) {
      steps = 0;
      Object.assign(cluster, {
        cib: start.clone(),
        nowMs: startMs,
        beforeStep: () => steps++ === at && interrupt(cluster),
      });
      await cluster.carryOut(planned).catch((error) => expect(error).toBe(KILLED));
      if (steps > at) steps++;
      Object.assign(cluster, { interrupted: false, timesOut: false, beforeStep() {} });
      const { tags: _, ...now } = await configurationOf(cluster);
      expect([old, wanted]).toContainEqual(now);
      outcomes.push(cluster.cib.clone());
      if (kind === "kill") cluster.nowMs += 60_000;
      const stopped = [...cluster.settle().values()].filter(({ nodes }) => nodes.length === 0);
      expect([kind, at, stopped.map(({ resource }) => resource)]).toEqual([kind, at, ["resting"]]);
    }
  }
  return outcomes;
}

test("whatever came before, the last file gives its configuration, and state is untouched", async () => {
  const sequences = fc.asyncProperty(
    file,
    fc.array(fc.tuple(file, fc.nat()), { minLength: 2, maxLength: 3 }),
    file,
    async (first, between, last) => {
      const cluster = await clusterWith(first);
      addState(cluster);
      const state = stateOf(cluster);
      for (const [text, choice] of between) {
        cluster.cib.first("configuration")!.first("tags")?.remove();
        const outcomes = await interruptedEverywhere(cluster, text);
        cluster.cib = outcomes[choice % outcomes.length]!;
      }
      expect(await cluster.deploy(last)).toBeNull();
      expect(await configurationOf(cluster)).toEqual(
        await configurationOf(await clusterWith(last)),
      );
      expect(stateOf(cluster)).toEqual(state);
      expect(cluster.xml).not.toContain("muster-apply-stop");
    },
  );
  await fc.assert(sequences, {
    seed: 1,
    numRuns: Number(process.env["MUSTER_SEEDS"] ?? 4),
    endOnFailure: true,
  });
}, 900_000);
