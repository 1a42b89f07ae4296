import { expect, test } from "bun:test";
import { ok } from "../../../../internal/foundations/base/mod.ts";
import type { Explanation } from "../../../../internal/reports/explain/mod.ts";
import { meta, type Paper, pairs, paperCluster, service } from "../../../harness/paper-cluster.ts";
import { pcsInWorld, votesText } from "../../../harness/pcs-world.ts";

interface Ring {
  expected: number;
  /** Of node1, node2 and node3. */
  votes?: number[];
  present?: number[];
  /** The other absent ones left in order. */
  lost?: number;
  flags?: string;
  device?: string;
}

async function explained(ring: Ring, paper: Partial<Paper> = {}): Promise<Explanation> {
  const { expected, votes = [1, 1, 1], present = [1], flags = "", device = "" } = ring;
  const cib = paperCluster({
    resources: service("a"),
    ...paper,
    event: (copy) => {
      for (const n of [2, 3].filter((each) => !present.includes(each))) {
        if (n === ring.lost) copy.loseNode(`node${n}`);
        else copy.confirmDown(`node${n}`);
      }
      copy.cib.set("have-quorum", "0");
      copy.settle();
    },
  });
  const nodelist = votes.flatMap((own, i) => [
    `nodelist.node.${i}.nodeid (u32) = ${i + 1}\n`,
    ...(own === 1 ? [] : [`nodelist.node.${i}.quorum_votes (u32) = ${own}\n`]),
  ]);
  const head = `Expected votes: ${expected}\nFlags: ${flags}\n`;
  const answers: Record<string, string> = {
    "corosync-quorumtool -p -s": head + votesText(false, (expected >> 1) + 1, ...present),
    "corosync-cmapctl -b nodelist.node": nodelist.join(""),
    "corosync-cmapctl -b quorum.device": device,
  };
  const run = await pcsInWorld("resource explain a --output-format json", false, (env) => ({
    ...env,
    cib: { ...env.cib, read: async () => ok(cib.clone()) },
    tool: async (argv) => ({ code: 0, stdout: answers[argv.join(" ")] ?? "", stderr: "" }),
  }));
  return JSON.parse(run.stdout).resources[0];
}

const [TWO, THREE] = ["pcs cluster start node2", "pcs cluster start node3"];

test.each<[string, Ring, string[]]>([
  ["a vote each", { expected: 3 }, [TWO]],
  ["raised expected votes", { expected: 9 }, ["pcs quorum expected-votes 3", TWO]],
  ["wait_for_all", { expected: 3, flags: "WaitForAll" }, [TWO, THREE]],
  ["a heavy node", { expected: 6, votes: [1, 1, 4] }, [THREE]],
  ["a node without a vote", { expected: 2, votes: [1, 0, 1] }, [THREE]],
  ["a silent device", { expected: 5, device: "quorum.device.votes (u32) = 2\n" }, [TWO, THREE]],
])("advice for quorum counts the ring's votes: %s", async (_, ring, commands) => {
  const { to_change } = await explained(ring);
  expect(to_change.map((line) => /'(pcs [^']*)'/.exec(line)?.[1])).toEqual(commands);
});

test.each([
  [[1], false],
  [[1, 2], true],
])("under wait_for_all, unblock is named only to a majority: %p", async (present, named) => {
  const { remarks } = await explained({ expected: 3, flags: "WaitForAll", present });
  expect(remarks.join().includes("pcs quorum unblock")).toBe(named);
});

test.each([
  ["", true],
  ["target-role=Stopped", false],
])("and to a service that waits for a ping, which needs the quorum too: %p", async (own, named) => {
  const ping = '<primitive id="p" class="ocf" provider="pacemaker" type="ping"/>';
  const { remarks } = await explained(
    { expected: 3, flags: "WaitForAll", present: [1, 2] },
    {
      resources: `${service("a", meta(own))}<clone id="k">${ping}</clone>`,
      constraints: `<rsc_location id="l" rsc="a"><rule id="r" score="-INFINITY">
        <expression id="e" attribute="pingd" operation="not_defined"/></rule></rsc_location>`,
    },
  );
  expect(remarks.join().includes("pcs quorum unblock")).toBe(named);
});

test.each([
  ["stonith-enabled=true", `only if you accept that node2 would be fenced: '${THREE}'`],
  ["stonith-enabled=false", `'${THREE}'`],
])("a node that left in order is started rather than a lost one: %s", async (properties, line) => {
  const { to_change } = await explained(
    { expected: 3, lost: 2 },
    {
      resources: `${service("a")}<primitive id="f" class="stonith" type="fence_test"/>`,
      properties,
    },
  );
  expect(to_change).toEqual([line]);
});

test("a file without a status is explained as if its nodes had started, also with --json", async () => {
  const cib = paperCluster({
    properties: "stonith-enabled=true placement-strategy=balanced",
    resources: `${service("a", pairs("utilization", "cpu=8"))}<primitive id="f" class="stonith" type="fence_test"/>`,
    node: () => pairs("utilization", "cpu=4"),
  });
  for (const state of cib.descendants("node_state")) state.remove();
  const { stdout } = await pcsInWorld("resource explain a --json", false, (env) => ({
    ...env,
    cib: { ...env.cib, live: false, read: async () => ok(cib.clone()) },
  }));
  const { why } = JSON.parse(stdout).resources[0];
  expect(why).toContain("cpu");
  expect(stdout).not.toContain("fenced");
});
