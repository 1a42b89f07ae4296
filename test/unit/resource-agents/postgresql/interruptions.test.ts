/** A rejoin, a copy, a promotion and a pair's change of mode are interrupted before each of their steps. No command is typed. */
import { expect, test } from "bun:test";
import { readEngines } from "../../../../internal/resource-agents/postgresql/agent/position.ts";
import type { Instance } from "../../../../internal/resource-agents/postgresql/mod.ts";
import { parsePromotion } from "./rules.ts";
import type { Node } from "./world/node.ts";
import { TABLESPACE } from "./world/postgres.ts";
import { World } from "./world/world.ts";

interface Scene {
  options?: Parameters<typeof World.running>[0];
  /** Begins the work, and returns the node that does it. */
  begin(world: World): Promise<Node>;
  /** The work is over. */
  isOver(world: World, node: Node): boolean;
  /** Some of the steps that it has to come to. */
  steps: RegExp[];
  /** What has to hold after each interruption. */
  check?(node: Node): void;
}

/** The primary then has a record that no standby has. */
function crashAhead(world: World): Node {
  const primary = world.primary!;
  primary.server!.append();
  primary.powerOff();
  return primary;
}

const streams = (_: World, { server, attributes }: Node): boolean =>
  Boolean(server?.source) && !attributes.get("db-state");

const isLed = (_: World, { attributes }: Node): boolean =>
  attributes.get("db-reader") === "primary";

function orderedCopy(isMountPoint: boolean): Scene {
  let old = "";
  return {
    options: { hasTablespace: true },
    async begin(world) {
      const node = world.node("b");
      if (isMountPoint) node.disk.mountPoints.add(TABLESPACE);
      old = node.data!.id;
      world.order(node, "rejoin");
      await world.until("the copy begins", () => node.processes.some(({ isAlive }) => isAlive));
      return node;
    },
    isOver: (world, node) => node.copies > 0 && streams(world, node),
    steps: [/middle of the copy/, /moveFolder \/db\/main$/, /asOwner.move \/fast/, /link/],
    check({ disk }) {
      const kept = disk.paths.flatMap((path) => disk.data<{ id: string }>(path)?.id ?? []);
      expect(kept).toContain(old);
    },
  };
}

const SCENES: Record<string, Scene> = {
  "a crashed primary rejoins": {
    async begin(world) {
      const node = crashAhead(world);
      await world.untilWrites();
      world.bringBack(node);
      return node;
    },
    isOver: streams,
    steps: [/middle of the rewind/, /write \/db\/main.muster\/rewind/],
  },
  "a standby is copied with its tablespace": orderedCopy(false),
  "the same with a tablespace at a mount point": orderedCopy(true),
  "a standby takes over from a crashed primary": {
    async begin(world) {
      crashAhead(world);
      return world.node("b");
    },
    isOver: isLed,
    steps: [/saveProperty/, /muster.origin/, /server.promote/],
  },
  "the standby of a pair takes over, and goes on alone": {
    options: { size: 2 },
    async begin(world) {
      crashAhead(world);
      return world.node("b");
    },
    isOver: isLed,
    steps: [/server.promote/, /db-vouched/, /write \S+\/alone/],
  },
  "the primary of a pair hands over": {
    options: { size: 2 },
    async begin(world) {
      world.manager.wanted = world.node("b");
      void world.time.sleep(10_000).then(() => (world.manager.wanted = null));
      return world.node("a");
    },
    isOver: streams,
    steps: [/server.signal stop/, /db-ended/],
  },
  "the primary of a pair loses its standby, and gets it back": {
    options: { size: 2 },
    async begin(world) {
      world.node("b").isBlocked = true;
      void world.time.sleep(15_000).then(() => (world.node("b").isBlocked = false));
      return world.node("a");
    },
    isOver: (world, node) =>
      node.attributes.get("db-vouched") === "yes" &&
      world.outageMs > 3_000 &&
      !world.node("b").isBlocked,
    steps: [/write \S+\/alone/, /remove \S+\/alone/],
  },
};

/** Returns the steps until the interruption, or all if the work had fewer. */
async function interrupt(scene: Scene, at: number, byPowerCut: boolean): Promise<string[]> {
  const world = await World.running(scene.options);
  const node = await scene.begin(world);
  const steps: string[] = [];
  node.onStep = (what, process) => {
    if (steps.push(what) <= at) return;
    node.onStep = null;
    if (byPowerCut) node.powerOff();
    else process.kill();
  };
  try {
    await world.until("the work ends", () => steps.length > at || scene.isOver(world, node));
    node.onStep = null;
    // For long enough that the others could go on without it.
    await world.pass(byPowerCut ? 25_000 : 0);
    for (const each of world.nodes) if (!each.isOn) world.bringBack(each);
    await world.until("the order is carried out", () =>
      [...node.configuration.values].every(([name, value]) => !name.endsWith("rejoin") || !value),
    );
    await world.untilWhole();
  } catch (error) {
    throw new Error(`interrupted before ${steps.at(-1)}: ${(error as Error).message}`);
  }
  scene.check?.(node);
  return steps;
}

for (const [name, scene] of Object.entries(SCENES))
  for (const byPowerCut of [true, false])
    test(`${name}: ${byPowerCut ? "the power is cut" : "the agent is killed"} at each step`, async () => {
      const steps = await interrupt(scene, Infinity, false);
      for (const step of scene.steps) expect(steps).toContainEqual(expect.stringMatching(step));
      // A power cut erases the notes and the node's attributes, so it has the same effect before the next step.
      for (const [at, step] of steps.entries())
        if (!byPowerCut || !/asRoot\.\w+ \/run\//.test(step))
          await interrupt(scene, at, byPowerCut);
    });

test.each(["stopped", "lost"])(
  "no timeline begins if the only other engine is %s just after the election",
  async (how) => {
    const world = await World.running();
    const primary = world.primary!;
    const standbys = world.nodes.filter((node) => node !== primary);
    primary.powerOff();
    const hasStood = (node: Node): boolean =>
      node.disk.paths.some((path) => path.endsWith("/elected"));
    await world.until("the election", () => standbys.some(hasStood));
    const elected = standbys.find(hasStood)!;
    const other = standbys.find((node) => node !== elected)!;
    if (how === "lost") other.powerOff();
    else other.hasEngine = false;
    const histories = () => elected.disk.paths.filter((path) => path.endsWith(".history"));
    const before = histories();
    await world.pass(3_000);
    expect(histories()).toEqual(before);
    other.hasEngine = true;
    if (how === "lost") world.bringBack(other);
    await world.untilWrites();
  },
);

test.each([
  [2, []],
  [3, ["c"]],
])(
  "with %i instances, the primary b is lost, and c only votes: a awaits %j",
  async (instances, awaited) => {
    const cluster = {
      members: async () => [
        { name: "a", hasEngine: true },
        { name: "c", hasEngine: false },
      ],
      configuredNodes: () => ["a", "b", "c"],
    };
    const db = { cluster, instances } as unknown as Instance;
    expect(await readEngines(db, parsePromotion("7 4 b 2 sync a,b"))).toMatchObject({
      areMajority: false,
      awaited,
    });
  },
);
