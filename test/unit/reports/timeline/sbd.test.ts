import { expect, test } from "bun:test";
import type { ClusterEvent } from "../../../../internal/foundations/events/mod.ts";
import { english } from "../../../../internal/foundations/messages/mod.ts";
import { lossesOf } from "../../../../internal/reports/timeline/losses.ts";
import { eventOfLine } from "../../../../internal/reports/timeline/old-logs.ts";
import { powerCutsOf } from "../../../../internal/reports/timeline/power-cuts.ts";
import { ofPowerCut } from "../../../../internal/reports/timeline/triggers.ts";
import { Stage } from "../../engine/sbd/stage.ts";

/** What `incident` says of node1, whose watcher logged this before node2 lost it. */
function told({ log }: Stage): string {
  const own = log.map((text, at) => ({ atMs: at, node: "node1", level: "error", text }));
  const lost = { atMs: 9_000, node: "node2", level: "warning", text: "Lost node1: node is gone" };
  return lossText([...own, lost]);
}

function lossText(lines: Parameters<typeof lossesOf>[0]): string {
  const { message, reset } = lossesOf(
    lines.map((line) => ({ ...line, event: eventOfLine(line.text) })),
  )[0]!;
  return [message, reset ?? []].flat().map(english).join("; ");
}

test("a reset by poison pill is told from one by a lost disk", () => {
  const pill = new Stage(1).start().run(4);
  pill.send("reset");
  expect(told(pill.run(2))).toEndWith("; SBD reset it for a poison pill from node2");
  const disk = new Stage(1).start().run(4);
  disk.cluster = { state: "unwell" };
  disk.disks[0]!.setPath("node1", { state: "hangs" });
  // Its last words need not reach the disk.
  expect(told(disk.run(6))).toContain("; its watchdog reset it: 1 of 1 SBD disks lost, and");
  disk.disks[0]!.setPath("node1");
  expect(told(disk.run(3))).toBe("node1 stopped answering (power, crash or network)");
});

test("a reset is told that follows the peers' report, as after a cut", () => {
  const stage = new Stage(1).start().run(4);
  stage.cluster = { state: "unwell" };
  stage.disks[0]!.setPath("node1", { state: "hangs" });
  const texts = [...stage.run(6).log, "SBD is watching as node1: after its next boot"];
  const line = (text: string, atMs: number) => ({ atMs, node: "node1", level: "error", text });
  const lost = { atMs: 9_000, node: "node2", level: "warning", text: "Lost node1: node is gone" };
  const own = texts.map((text, at) => line(text, at === 0 ? 0 : 9_100 + at));
  const toldWith = (...between: (typeof lost)[]) =>
    lossText([own[0]!, lost, ...between, ...own.slice(1)]);
  expect(toldWith()).toContain("; its watchdog reset it: 1 of 1 SBD disks lost, and");
  // A reset after the node's return is another outage.
  expect(toldWith(line("Engine of node node1 has started", 9_050))).not.toContain("watchdog");
});

test("when all nodes were down, a power cut is blamed only if the watchdog was being fed", () => {
  const boot: ClusterEvent[] = [
    { kind: "sbd-watching", node: "node1", disks: "none", watchdog: "/dev/watchdog", seconds: 10 },
    { kind: "engine-started", node: "node1", id: 1, restarted: false },
    { kind: "quorum", quorate: true, members: 2, hasDevice: false },
    { kind: "snapshot", members: ["node1", "node2"], oldestMs: 0, instances: [] },
  ];
  const cause = (...between: ClusterEvent[]): string => {
    const lines = [...boot, ...between, ...boot].map((event, at) => ({
      atMs: 1000 * at,
      node: "node1",
      level: "notice",
      text: "",
      stored: true as const,
      event,
    }));
    return english(ofPowerCut(powerCutsOf(lines)[0]!).message);
  };
  const starving: ClusterEvent = { kind: "sbd-starving", reason: "web has not stopped" };
  expect(cause(starving)).toEndWith("the watchdog had reset node1: web has not stopped");
  expect(cause(starving, { kind: "sbd-feeding", hasDisks: true })).toContain("power cut");
});
