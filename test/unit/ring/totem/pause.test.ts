/** A network that is silent for a while costs nobody his membership. */
import { expect, test } from "bun:test";
import { parseConf, readConf } from "../../../../internal/foundations/corosync-conf/mod.ts";
import { totemSettings } from "../../../../internal/ring/member/settings.ts";
import type { TotemSettings } from "../../../../internal/ring/totem/mod.ts";
import { World } from "../../../simulator/world/ring/world.ts";

function settingsOf(totem: string, nodes: readonly number[]): TotemSettings {
  const list = nodes.map((id) => `node {\nnodeid: ${id}\nring0_addr: 10.0.0.${id}\n}\n`).join("");
  const tree = parseConf(`totem {\nversion: 2\n${totem}\n}\nnodelist {\n${list}}\n`);
  const config = tree.ok ? readConf(tree.value) : tree;
  if (!config.ok) throw new Error(config.error.message);
  return totemSettings(config.value);
}

/** One node for each text of a totem section. True when one of them saw another leave. */
function losesNode(totems: string[], trouble: (world: World) => void): boolean {
  const world = new World({ seed: 1, nodes: totems.length });
  world.calm();
  for (const [id, node] of world.up) {
    node.member.tune(settingsOf(totems[id - 1]!, world.ids));
  }
  world.queue.runUntil(30_000);
  for (const node of world.lives) node.seen.length = 0;
  trouble(world);
  world.queue.runUntil(90_000);
  const seen = world.lives.flatMap((node) => node.seen);
  return seen.some((one) => one.type === "ring" && one.came.length < totems.length);
}

const cut = (ms: number) => (world: World) => {
  world.partition([1]);
  world.queue.after(ms, () => world.heal());
};

test.each([
  ["", 1000],
  ["", 2000],
  ["", 3000],
  ["", 5500],
  ["token: 10000", 6000],
  ["token: 10000", 18_000],
])("'%s': %d ms of a cut or of a frozen machine are borne", (totem, ms) => {
  for (const count of [2, 3, 5]) {
    const totems = Array<string>(count).fill(totem);
    expect(losesNode(totems, cut(ms))).toBe(false);
    expect(losesNode(totems, (world) => world.pause(2, ms))).toBe(false);
  }
});

test("a longer cut is noticed, and a short one where that was asked for", () => {
  expect(losesNode(["", ""], cut(7000))).toBe(true);
  expect(losesNode(["muster_quick_detection: yes", ""], cut(2500))).toBe(true);
});

test("a node with quick detection does not suspect those without", () => {
  expect(losesNode(["muster_quick_detection: yes", "", "", ""], () => {})).toBe(false);
});
