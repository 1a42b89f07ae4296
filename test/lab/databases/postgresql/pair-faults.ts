/** The faults that database-faults.ts draws for a pair, whose arbitrator is node3. */
import { ensure } from "../../harness/checks.ts";
import { lab, must, until } from "../../harness/machines.ts";
import { primaryOf } from "./client.ts";
import {
  COMMON_FAULTS,
  crashAhead,
  type Faults,
  LIMIT_S,
  pause,
  powerOff,
  powerOn,
  promoted,
  type Scene,
  shutDown,
  slowDown,
  speedUp,
} from "./faults.ts";
import { PAIR, statusOn } from "./guide.ts";

function waits(node: string): boolean {
  return statusOn(node)?.findings.some(({ kind }) => kind === "promotion-waits") === true;
}

function isAlone(asked: string): boolean {
  return statusOn(asked)?.findings.some(({ kind }) => kind === "database-alone") === true;
}

/** The node has quorum through the arbitrator, and lacks commits. */
async function ensureWait(node: string): Promise<string> {
  await until(`${node} waits`, () => waits(node) || primaryOf([node]) === node, LIMIT_S, 1000);
  ensure(primaryOf([node]) === undefined, `${node} was promoted without all commits`);
  return `${node} has waited`;
}

/** Until the primary has taken some writes alone. */
async function goesOn(scene: Scene): Promise<void> {
  await scene.client.writes(LIMIT_S);
  await pause(scene, 5);
}

export const PAIR_FAULTS: Faults = {
  ...COMMON_FAULTS,
  async "primary-crashes"(scene) {
    await crashAhead(scene);
    // On a busy machine, the crash can come so late that the primary has gone on alone.
    const [standby] = scene.standbys;
    await until(
      "an outcome",
      () => primaryOf([standby]) === standby || waits(standby),
      LIMIT_S,
      1000,
    );
    return waits(standby) ? `${standby} has waited` : undefined;
  },
  async "primary-is-cut-off"(scene) {
    lab("cut", scene.primary);
    await promoted(scene);
    await goesOn(scene);
    lab("heal", scene.primary);
  },
  async "cut-off-primary-returns-alone"(scene) {
    lab("cut", scene.primary);
    await promoted(scene);
    await goesOn(scene);
    await powerOff(scene.standbys[0]);
    lab("heal", scene.primary);
    return ensureWait(scene.primary);
  },
  // It can heal before the loss is noticed, while the node empties itself, or during the wait for its watchdog.
  async "short-cut"(scene) {
    const node = scene.random() < 0.7 ? scene.primary : scene.standbys[0];
    const seconds = 2 + scene.random() * 18;
    lab("cut", node);
    await Bun.sleep(seconds * 1000);
    lab("heal", node);
    return `${node} for ${seconds.toFixed(0)} s`;
  },
  async "split-while-alone"(scene) {
    const [primary, standby] = [scene.primary, scene.standbys[0]];
    slowDown(standby, 0);
    await goesOn(scene);
    await until("the cluster knows", () => isAlone(standby), LIMIT_S, 1000);
    lab("block", primary, standby);
    const isLost = (): boolean =>
      statusOn(primary)?.nodes.some(({ name, state }) => name === standby && state !== "online") ===
      true;
    await until("the split", isLost, LIMIT_S, 1000);
    await Bun.sleep(15_000);
    await scene.client.writes(60);
    lab("unblock", primary, standby);
    speedUp(standby);
  },
  async "primary-shuts-down-while-alone"(scene) {
    slowDown(scene.standbys[0], 0);
    await goesOn(scene);
    await shutDown(scene.primary);
    speedUp(scene.standbys[0]);
  },
  async "both-shut-down"(scene) {
    const fromMs = Date.now();
    const [first, second] = scene.random() < 0.5 ? PAIR : PAIR.toReversed();
    await Promise.all([shutDown(first!), pause(scene, 1).then(() => shutDown(second!))]);
    return `${first} first, off after ${((Date.now() - fromMs) / 1000).toFixed(0)} s`;
  },
  async "standby-crashes"(scene) {
    await powerOff(scene.standbys[0]);
    await goesOn(scene);
  },
  async "standby-is-cut-off"(scene) {
    lab("cut", scene.standbys[0]);
    await goesOn(scene);
    lab("heal", scene.standbys[0]);
  },
  async "standby-reboots"(scene) {
    await shutDown(scene.standbys[0]);
    await goesOn(scene);
  },
  async "standby-stops-receiving"(scene) {
    must(scene.standbys[0], "kill -STOP $(pgrep -u postgres -f 'walreceive[r]')");
    await goesOn(scene);
  },
  async "primary-crashes-while-alone"(scene) {
    const [standby] = scene.standbys;
    slowDown(standby, 0);
    await goesOn(scene);
    await powerOff(scene.primary);
    speedUp(standby);
    return ensureWait(standby);
  },
  async "primary-crashes-during-a-cut"(scene) {
    const [standby] = scene.standbys;
    lab("cut", standby);
    await pause(scene, 15);
    await powerOff(scene.primary);
    lab("heal", standby);
    const isSettled = (): boolean => {
      powerOn(standby);
      return primaryOf([standby]) === standby || waits(standby);
    };
    await until("an outcome", isSettled, LIMIT_S, 1000);
    return waits(standby) ? `${standby} has waited` : undefined;
  },
  async "stale-node-boots-first"(scene) {
    const [first, last] =
      scene.random() < 0.5
        ? [scene.primary, scene.standbys[0]]
        : [scene.standbys[0], scene.primary];
    await powerOff(first);
    await goesOn(scene);
    await powerOff(last);
    powerOn(first);
    return ensureWait(first);
  },
  async "power-cut"({ primary, standbys }) {
    await powerOff(primary, ...standbys, "node3");
  },
};
