/** What can go wrong with SBD's disks and watchers. Only clusters that have disks meet these. */
import { RESOURCES } from "./configuration.ts";
import type { SeededRandom } from "./random.ts";
import type { DiskPath } from "./shared-disks.ts";
import { type Command, each, machines, setting } from "./stage.ts";
import { cutOff, type Drawn, type Fault } from "./troubles.ts";

/** `NODE DISKS fails|hangs|takes=MS`, where DISKS is `all`, or numbers such as `1,3`. */
const sbdDisk: Command = (stage, [name = "", numbers = "", ...words]) => {
  const disks = [...(stage.cluster.sbd?.disks.values() ?? [])].filter(
    (_, at) => numbers === "all" || numbers.split(",").includes(`${at + 1}`),
  );
  const nodes = machines(stage, [name]);
  const set = (path: Partial<DiskPath>): void => {
    for (const disk of disks) for (const node of nodes) disk.setPath(node.name, path);
  };
  const latencyMs = setting(words, "takes");
  set(latencyMs === null ? { state: words.includes("hangs") ? "hangs" : "fails" } : { latencyMs });
  return () => set({});
};

export const SBD_COMMANDS: Readonly<Record<string, Command>> = {
  "sbd-disk": sbdDisk,
  "kill-watcher": each(({ sbd }) => sbd?.kill()),
  "pause-watcher": each(
    ({ sbd }) => sbd?.pause(),
    ({ sbd }) => sbd?.resume(),
  ),
};

function impair(
  r: SeededRandom,
  node: string,
  disks = r.pick(["1", "2", "1,2", "2,3", "all"]),
): Drawn {
  const how = r.pick(["fails", "hangs", `takes=${r.between(100, 9_000)}`]);
  return [`sbd-disk ${node} ${disks} ${how}`, r.between(2_000, 90_000)];
}

/** A reason to fence the node, some time after its disks were impaired. */
function reasonToFence(r: SeededRandom, node: string, nodes: string[]): Drawn {
  const words = r.pick([
    cutOff(node, nodes),
    `fence ${node}`,
    `kill-engine ${node}`,
    `pause ${node}`,
  ]);
  return [words, r.between(10_000, 70_000), r.between(0, 8_000)];
}

const onOneNode = (
  name: string,
  draw: (r: SeededRandom, node: string, nodes: string[]) => Drawn[],
): Fault => ({
  name,
  draw: (r, nodes) => draw(r, r.pick(nodes), nodes),
});

export const SBD_FAULTS: readonly Fault[] = [
  { name: "sbd-disk-lost", draw: (r, nodes) => [impair(r, r.pick([...nodes, "all"]))] },
  onOneNode("sbd-disk-lost-and-fenced", (r, node, nodes) => [
    impair(r, node),
    reasonToFence(r, node, nodes),
  ]),
  onOneNode("sbd-disks-apart", (r, node, nodes) => [
    ...nodes.map((each) => impair(r, each, each === node ? "1,2" : "3")),
    reasonToFence(r, node, nodes),
  ]),
  onOneNode("sbd-disk-lost-and-stop-fails", (r, node) => {
    const resource = r.pick(RESOURCES);
    return [
      impair(r, node, "all"),
      [`agent ${node}/${resource}/stop rc=1`, 20_000],
      [`standby ${node}`, 20_000, r.between(0, 8_000)],
    ];
  }),
  onOneNode("sbd-watcher-dies", (r, node) => [
    [`fence ${node}`, null],
    [`kill-watcher ${node}`, null, r.pick([r.between(0, 1_000), 200_000])],
  ]),
  onOneNode("sbd-watcher-stands-still", (r, node) => [
    [`pause-watcher ${node}`, r.between(100, 30_000)],
  ]),
];
