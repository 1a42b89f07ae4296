/**
 * Single faults, each with what the manual promises while it lasts. The bounds are worked out here from
 * the equipment, and not by the code that is being tested.
 */
import { FENCE_MS } from "../cluster.ts";
import { COMMANDS } from "../commands.ts";
import type { SeededRandom } from "../random.ts";
import type { Stage } from "../stage.ts";
import { cutOff } from "../troubles.ts";
import { type Equipment, FENCE_TIMEOUT_MS, MONITOR_MS } from "./equipment.ts";

/** For messages, decisions and the start of the service. */
const SLACK_MS = 2_000;
/** For the arbitrator to give up a node. */
const ARBITRATOR_MS = 5_000;
const LONGEST_HEAD_START_MS = 120_000;

export interface Round extends Stage {
  random: SeededRandom;
  equipment: Equipment;
  /** The node that runs `app`. */
  holder: string;
}

interface SingleFault {
  fits(round: Round): boolean;
  strike(round: Round): void;
}

/** Returns what undoes the command. */
function command(round: Round, line: string): () => void {
  const [name, ...words] = line.split(" ");
  round.cluster.note("-", "fault", line);
  return COMMANDS[name!]!(round, words);
}

function expectOneCopy({ cluster }: Round, resource: string, boundMs: number, notOn = ""): void {
  const runs = (): boolean => {
    const nodes = cluster.world.where(resource);
    return nodes.length === 1 && nodes[0] !== notOn;
  };
  if (!cluster.runUntil(runs, boundMs, 100))
    cluster.wrong(`${resource} is not back as one copy within ${boundMs} ms`);
}

/** The time to notice the loss of the holder, and to get past fence_kdump and the delay. */
function untilPowerDeviceMs({ cluster, equipment, holder }: Round): number {
  const { votes, kdump, delayMs } = equipment;
  const noticeMs =
    Math.ceil(2.2 * cluster.ring.tokenMs) + (votes === "quorum-device" ? ARBITRATOR_MS : 0);
  return noticeMs + (kdump ? FENCE_TIMEOUT_MS : 0) + (holder === "node1" ? delayMs : 0) + SLACK_MS;
}

/** The second node of a pair waits for a first node that has power, and longer once a fencing has been slow. */
function headStartMs({ cluster, equipment: { votes, delayMs }, holder }: Round): number {
  if (votes !== "two-node" || delayMs > 0 || holder !== "node1") return 0;
  return cluster.fenced.length === 0 ? 20_000 : LONGEST_HEAD_START_MS;
}

function keepsQuorum({ equipment: { votes, nodes, tieBreaker }, holder }: Round): boolean {
  const decisive = tieBreaker === "lowest" ? "node1" : "node2";
  return votes !== "tie-breaker" || nodes.length > 2 || holder !== decisive;
}

const hasSecondLevel = (round: Round): boolean => keepsQuorum(round) && round.equipment.outlets > 0;

/** It may die some time before its node, so that its monitor or its restart is under way then. */
function killBoard({ cluster, random, holder }: Round): void {
  cluster.note("-", "fault", `the board of ${holder} dies`);
  cluster.devices.dead.add(`board-${holder}`);
  cluster.run(random.pick([0, random.between(0, 120_000)]));
}

function expectNoFencing({ cluster }: Round, work: () => void): void {
  const before = cluster.fenced.length;
  work();
  for (const { target } of cluster.fenced.slice(before))
    cluster.wrong(`${target} was fenced needlessly`);
}

export const SINGLE_FAULTS: Record<string, SingleFault> = {
  "node-off": {
    fits: keepsQuorum,
    strike(round) {
      const { boardMs, outlets } = round.equipment;
      command(round, `power-off ${round.holder}`);
      expectOneCopy(
        round,
        "app",
        untilPowerDeviceMs(round) + Math.max(boardMs, outlets * FENCE_MS) + boardMs,
      );
    },
  },
  "node-and-board-off": {
    fits: hasSecondLevel,
    strike(round) {
      killBoard(round);
      command(round, `power-off ${round.holder}`);
      expectOneCopy(round, "app", untilPowerDeviceMs(round) + round.equipment.outlets * FENCE_MS);
    },
  },
  "node-hangs": {
    fits: keepsQuorum,
    strike(round) {
      const boundMs = untilPowerDeviceMs(round) + headStartMs(round) + round.equipment.boardMs;
      command(round, `pause ${round.holder}`);
      expectOneCopy(round, "app", boundMs, round.holder);
    },
  },
  "node-hangs-and-board-dies": {
    fits: hasSecondLevel,
    strike(round) {
      const levelsMs = FENCE_TIMEOUT_MS + 2 * round.equipment.outlets * FENCE_MS;
      killBoard(round);
      command(round, `pause ${round.holder}`);
      expectOneCopy(
        round,
        "app",
        untilPowerDeviceMs(round) + headStartMs(round) + levelsMs,
        round.holder,
      );
    },
  },
  "even-split": {
    fits: ({ equipment }) => equipment.votes !== "majority",
    strike(round) {
      const { cluster, equipment, random } = round;
      const nodes = equipment.nodes.toSpliced(
        random.between(0, equipment.nodes.length / 2),
        equipment.nodes.length / 2,
      );
      command(
        round,
        `cut ${nodes.join(" ")} | ${equipment.nodes.filter((node) => !nodes.includes(node)).join(" ")}`,
      );
      cluster.run(
        nodes.length * (untilPowerDeviceMs({ ...round, holder: "node1" }) + equipment.boardMs),
      );
      const survivors = cluster.machines.filter(({ powered }) => powered).length;
      if (survivors !== nodes.length)
        cluster.wrong(`${survivors} nodes have survived an even split`);
      expectOneCopy(round, "app", SLACK_MS);
    },
  },
  "split-from-standby": {
    // A configured delay is the administrator's choice of the winner.
    fits: ({ equipment: { votes, delayMs } }) =>
      votes === "quorum-device" || (votes === "two-node" && delayMs === 0),
    strike(round) {
      const { cluster, equipment, random } = round;
      const idle = random.pick(equipment.nodes);
      const unstandby = command(round, `standby ${idle}`);
      cluster.run(20_000);
      command(round, cutOff(idle, equipment.nodes));
      cluster.runUntil(() => cluster.machines.some(({ powered }) => !powered), 300_000, 500);
      expectOneCopy(round, "app", 0, idle);
      unstandby();
    },
  },
  "switch-restart": {
    // Elsewhere one node has quorum on its own, and rightly fences the other.
    fits: ({ equipment: { votes, nodes } }) => votes === "quorum-device" || nodes.length > 2,
    strike: (round) =>
      expectNoFencing(round, () => {
        const { cluster, equipment, random } = round;
        const { nodes, votes } = equipment;
        const late = random.pick(nodes);
        command(round, `cut ${nodes.join(" | ")}`);
        const paths = votes === "quorum-device" ? nodes : [];
        const reconnect = new Map(
          paths.map((node) => [node, command(round, `cut-arbitrator ${node}`)]),
        );
        cluster.run(random.between(15_000, 40_000));
        command(round, cutOff(late, nodes));
        for (const [node, undo] of reconnect) if (node !== late) undo();
        cluster.run(random.between(0, 3_500));
        command(round, "heal");
        reconnect.get(late)?.();
        expectOneCopy(round, "app", 20_000);
        cluster.run(FENCE_TIMEOUT_MS + 20_000);
      }),
  },
  "service-flaps": {
    fits: () => true,
    strike(round) {
      const { cluster, random } = round;
      const endMs = cluster.elapsedMs + random.between(1_000, 2 * MONITOR_MS);
      while (cluster.elapsedMs < endMs) {
        for (const node of cluster.world.where("app")) {
          command(round, "kill-resource app");
          cluster.machine(node).engine!.step({ type: "service-changed", resource: "app" });
        }
        cluster.run(1_000);
      }
      expectOneCopy(round, "app", MONITOR_MS + SLACK_MS);
    },
  },
  "restart-by-hand": {
    fits: () => true,
    strike(round) {
      const { cluster, random } = round;
      const { world } = cluster;
      const node = world.where("web")[0]!;
      world.kill(node, "web");
      cluster.run(random.between(1_000, 2 * MONITOR_MS));
      world.deceived.add("web");
      world.arrive(node, "web", cluster.queue.nowMs);
      cluster.machine(node).systemd.announce({ type: "unit-started", unit: "web.service" });
      cluster.run(SLACK_MS);
      expectOneCopy(round, "web", SLACK_MS);
      world.deceived.delete("web");
    },
  },
};
