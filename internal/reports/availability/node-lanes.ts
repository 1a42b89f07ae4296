/** When each cluster node was online, in standby, stopped or lost, as one node has seen it. */
import { say } from "../../foundations/messages/mod.ts";
import { is, ofLoss } from "../timeline/mod.ts";
import { isWatched, type Scene, setupAt, turnsOf } from "./scene.ts";
import { type Condition, type Lane, laneFrom } from "./spans.ts";

const ONLINE: Condition = { state: "serving" };
const STOPPED: Condition = { state: "planned", cause: say("availability.node-stopped") };
const OFFLINE: Condition = {
  state: "planned",
  cause: say("availability.node-offline"),
  isGuess: true,
};
const STANDBY: Condition = { state: "planned", cause: say("availability.node-standby") };

/** `last` is what holds at the end of the period, whether it was watched or not. */
export function nodeLane(name: string, scene: Scene): { lane: Lane; last: Condition } {
  const { facts, period, before, watches } = scene;
  const members = [
    ...watches.flatMap(({ fromMs: atMs, found }) => (found ? { atMs, all: found.members } : [])),
    ...facts.lines.flatMap((line) =>
      is(line, "snapshot") ? { ...line, all: line.event.members } : [],
    ),
  ];
  const news = [
    ...members.map(({ atMs, all }) => ({ atMs, condition: all.includes(name) ? ONLINE : OFFLINE })),
    ...facts.lines
      .filter((line) => is(line, "peer-state", "engine-lost"))
      .filter(({ event }) => event.node === name && !("state" in event && event.state === "member"))
      .map(({ atMs }) => ({ atMs, condition: STOPPED })),
    ...facts.losses
      .filter(({ node }) => node === name)
      .map((loss) => {
        const condition: Condition = { state: "unplanned", cause: ofLoss(loss, facts).message };
        return { atMs: loss.silentMs, condition };
      }),
  ].filter(({ atMs }) => atMs >= period.fromMs);
  const marks = [{ atMs: -Infinity, condition: new Map(before.nodes).get(name) ?? OFFLINE }];
  // That a lost node is absent is no news.
  for (const each of news.sort((a, b) => a.atMs - b.atMs))
    if (each.condition.state !== "planned" || marks.at(-1)!.condition.state === "serving")
      marks.push(each);
  const markAt = (ms: number): Condition => marks.findLast(({ atMs }) => atMs <= ms)!.condition;
  const lane = laneFrom([...turnsOf(scene), ...marks.map(({ atMs }) => atMs)], period, (ms) => {
    const setup = setupAt(scene, ms)?.nodes.get(name);
    if (setup === undefined) return null;
    if (!isWatched(scene, ms)) return { state: "unknown" };
    return setup.standby && markAt(ms).state === "serving" ? STANDBY : markAt(ms);
  });
  return { lane, last: markAt(period.toMs) };
}
