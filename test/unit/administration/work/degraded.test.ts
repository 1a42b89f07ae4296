/**
 * Apply, prune, drill and all printed advice, on each kind of degraded cluster. Nothing promotes
 * stale data, runs twice, or succeeds while a service is down.
 */
import { describe, expect, test } from "bun:test";
import { planDrill } from "../../../../internal/administration/drill/mod.ts";
import { orderMove, planMoves } from "../../../../internal/administration/drill/moves.ts";
import { snapshotOf } from "../../../../internal/administration/work/mod.ts";
import { unpackStatus } from "../../../../internal/engine/scheduler/mod.ts";
import { ClusterCopy, placementOf } from "../../../../internal/reports/forecast/mod.ts";
import { setPair } from "../../../../internal/reports/forecast/pairs.ts";
import { factsOf } from "../../../../internal/reports/status/mod.ts";
import { ActingCluster } from "../../../harness/acting-cluster.ts";
import { checked, explained, follow } from "../../../harness/advice.ts";
import { service, TIME } from "../../../harness/paper-cluster.ts";
import { addConstraint, guard, replicated } from "../../../harness/replicated.ts";

const resources = service("web", "", "stop");
const constraints = '<rsc_location id="home" rsc="web" node="node1" score="1"/>';
const FILE = (await new ActingCluster(replicated({ resources, constraints })).export()).text;
const without = (text: string) =>
  text.replace(/ {2}web:\n( {4}.*\n)+/, "").replace(/ {2}location:\n.*\n/, "");

/** The file, and whether it is applied with --prune. */
const CHANGES: [string, string, boolean][] = [
  ["the same file", FILE, true],
  ["a new resource", FILE.replace("  web:", "  mail: {agent: ocf:pacemaker:Dummy}\n  web:"), false],
  ["a deletion", without(FILE), true],
  [
    "a rename",
    FILE.replace("  web:", "  site:\n    renamed-from: web").replace(
      "resource: web",
      "resource: site",
    ),
    false,
  ],
  [
    "a switchover",
    FILE.replace(
      "  location:",
      "$&\n    - {resource: data-clone, role: Promoted, node: node2, score: INFINITY}",
    ),
    true,
  ],
];

interface Condition {
  event(copy: ClusterCopy): void;
  /** node2 and node3 have outdated data. */
  isStale?: true;
  /** A sign for each of the changes, the drill of moves and the drill of a fencing: + succeeds, - fails or is refused. */
  outcomes: string;
}

const disconnect = (copy: ClusterCopy) =>
  ["node2", "node3"].map((node) => copy.setAttribute(node, "master-data", "1000"));

const CONDITIONS: Record<string, Condition> = {
  "nothing wrong": { event() {}, outcomes: "+++++ ++" },
  "a node off": { event: (copy) => copy.confirmDown("node3"), outcomes: "+++++ +-" },
  "a node unclean": { event: (copy) => copy.loseNode("node1"), outcomes: "----- --" },
  "no quorum": {
    event: (copy) => ["node1", "node3"].map((node) => copy.loseNode(node)),
    outcomes: "----- --",
  },
  "stale replicas": { event: disconnect, isStale: true, outcomes: "++++- --" },
  "stale replicas that DRBD has banned": {
    event: ({ cib }) => addConstraint(cib, guard("node1")),
    isStale: true,
    outcomes: "+++++ --",
  },
  "the newest data on a node that is off": {
    event(copy) {
      addConstraint(copy.cib, guard("node1"));
      copy.confirmDown("node1");
    },
    isStale: true,
    outcomes: "----- --",
  },
  "a failed resource": {
    event: (copy) => copy.failResource(copy.settle().resourcesById.get("web")!),
    outcomes: "--++- --",
  },
  maintenance: {
    event: ({ cib }) =>
      setPair(
        cib.descendants("crm_config")[0]!,
        "cluster_property_set",
        "maintenance-mode",
        "true",
      ),
    outcomes: "+---+ --",
  },
};

describe.each(Object.entries(CONDITIONS))("with %s", (name, { event, isStale, outcomes }) => {
  /** Fencing fails, so a lost node stays unclean and may still run its services. */
  function degraded() {
    const cluster = new ActingCluster(replicated({ resources, constraints, event }));
    cluster.canFence = false;
    cluster.settle();
    cluster.steps.length = 0;
    return cluster;
  }
  const { cib } = degraded();
  const working = unpackStatus(cib, TIME);
  const copied = () => new ClusterCopy(cib, { ...TIME, canFence: () => false });
  const stepsOf = ({ journal }: ClusterCopy) =>
    journal.steps.map(({ action, resource, node }) => `${action} ${resource} ${node}`);

  /** Follows who holds each service, under whatever name. `off` are nodes that are known to have lost theirs. */
  function expectSafe(steps: string[], off: string[] = []) {
    const holders = new Map(
      factsOf(working, "").resources.map(({ id, instances }) => [
        id,
        instances
          .filter(({ node }) => !off.includes(node) && (id !== "data" || node === "node1"))
          .map(({ node }) => node),
      ]),
    );
    for (const [action, id, node] of steps.map(
      (step) => step.replace("site", "web").split(" ") as [string, string, string],
    )) {
      const [begin, end] = id === "data" ? ["promote", "demote"] : ["start", "stop"];
      const others = (holders.get(id) ?? []).filter((each) => each !== node);
      if (action === end) holders.set(id, others);
      if (action !== begin || id === "power") continue;
      expect({ id, alsoOn: holders.get(id) ?? [] }).toEqual({ id, alsoOn: [] });
      if (isStale && id === "data") expect(node).toBe("node1");
      holders.set(id, [node]);
    }
  }

  test.each(CHANGES.map((change, i) => [...change, outcomes[i]] as const))(
    "apply of %s",
    async (_, text, prune, outcome) => {
      const cluster = degraded();
      const failure = await cluster.deploy(text, { prune, force: true });
      const placement = cluster.settle();
      expect(failure === null ? "+" : "-").toBe(outcome!);
      expectSafe(cluster.steps);
      expect(cluster.xml).not.toContain("Stopped");
      if (failure === null)
        expect([...placement.values()].filter(({ nodes }) => nodes.length === 0)).toEqual([]);
    },
  );

  test("drills", () => {
    const [starts, fences] = [undefined, "node1"].map(
      (fence) => planDrill(snapshotOf(cib, TIME, "node2"), { names: [], fence }).ok,
    );
    const moves = planMoves(cib, TIME, []);
    expect([starts, fences].map((ok) => (ok ? "+" : "-")).join("")).toBe(outcomes.slice(-2));
    const copy = copied();
    for (const move of starts && moves.ok ? moves.value.moves : []) {
      orderMove(copy.cib, move, TIME.nowMs + 60_000);
      expect(
        [...placementOf(copy.settle()).values()].filter(({ nodes }) => nodes.length === 0),
      ).toEqual([]);
    }
    expectSafe(stepsOf(copy));
  });

  test("each piece of advice", async () => {
    const ofCheck = (await checked(cib))
      // This offer of a property is made to the healthy cluster too.
      .filter(({ kind }) => kind !== "recovery-waits")
      .filter(({ command, commands }) => command.length > 0 || commands)
      .map(({ next, fix }) => ({ said: next, commands: fix.split(" && ") }));
    const ofExplain = ["data", "fs", "web"]
      .flatMap((id) => explained(cib, id))
      .flatMap((one) => [one, ...one.nodes])
      .map(({ to_change }) => ({
        said: to_change.join(),
        commands: to_change.join().match(/(?<=')(pcs|crm_\w+) [^']*/g) ?? [],
      }));
    const all = [...ofCheck, ...ofExplain].filter(({ commands }) => commands.length > 0);
    // No command repairs a replication.
    expect(all.length === 0).toBe(name === "nothing wrong" || name.startsWith("stale replicas"));
    for (const { said, commands } of all) {
      const copy = copied();
      for (const command of commands) {
        expect([command, await follow(copy, command.split(" "))]).toEqual([command, true]);
        copy.settle();
      }
      expect(`${said} ${commands}`).not.toMatch(/constraint delete|not be simulated/);
      expectSafe(
        stepsOf(copy),
        commands.flatMap((command) => /(?:confirm|cluster start) (\w+)/.exec(command)?.[1] ?? []),
      );
      for (const { action, resource, node } of copy.journal.steps) {
        const interrupts =
          ["stop", "demote"].includes(action) &&
          placementOf(working).get(resource!)?.nodes.includes(node);
        if (interrupts && resource !== "power")
          expect(said).toMatch(new RegExp(`${resource}[\\w, ]* would`));
      }
    }
  });
});
