/** Single decisions of ocf:muster:postgresql. model.test.ts tries them together. */
import { expect, test } from "bun:test";
import {
  awaitedSlots,
  type Election,
  elect,
  expiredSlots,
  forkOf,
  lsnNumber,
  lsnText,
  type Mark,
  markAtStart,
  missingSlots,
  parsePosition,
  parsePromotion,
  positionText,
  recordEnd,
  recordOfPromotion,
  type Situation,
  type Slot,
  segmentOf,
  slotBound,
  slotName,
  stayingSlots,
  stepOfReturn,
  surplusOnStandby,
  unusedSlots,
} from "./rules.ts";

/** The verdict of node a. A position is "NODE KIND SYSTEM TIMELINE LSN NEWEST_HISTORY", as 0.5.0 writes it too. */
function verdict(
  text: string,
  lines: string[],
  more: Partial<Situation> & { ordered?: boolean } = {},
): string {
  const record = parsePromotion(text);
  const tag = record?.timeline ?? 0;
  const positions = lines.map((line) => parsePosition(line[0]!, `${tag} ${line.slice(2)}`, tag)!);
  const usual = {
    instances: 3,
    isRecordCurrent: true,
    endedAt: null,
    witnesses: [],
    isSwitch: false,
  };
  const synchronous = record?.mode === "sync" ? "always" : "never";
  const situation: Situation = { record, positions, synchronous, ...usual, ...more };
  const { verdict, best, needed } = elect(positions[0]!, situation, more.ordered === true);
  return `${verdict} ${verdict === "other" ? best : verdict === "waiting" ? needed : ""}`.trim();
}

const THREE = "7 4 c 2 sync a,b,c";
const PAIR = "7 4 b 2 async a,b";

test.each<[string, string, string[], string]>([
  ["two of three", THREE, ["a used 7 4 90 4", "b used 7 4 80 4"], "proven"],
  ["a tie", THREE, ["a used 7 4 90 4", "b used 7 4 90 4"], "proven"],
  ["a shorter log", THREE, ["a used 7 4 90 4", "b used 7 4 100 4"], "other b"],
  ["a longer log on an old timeline", THREE, ["a used 7 3 900 3", "b used 7 4 80 4"], "other b"],
  ["the second node is empty", THREE, ["a used 7 4 90 4", "b empty 0 0 0 1"], "waiting b,c"],
  ["it still replays", THREE, ["a used 7 4 90 4", "b starting 0 0 0 4"], "waiting b,c"],
  ["it has another database", THREE, ["a used 7 4 90 4", "b used 8 9 99 9"], "waiting b,c"],
  ["it held no commits", "7 4 c 2 sync a,c", ["a used 7 4 90 4", "b empty 0 0 0 1"], "proven"],
  ["no holder is here", "7 4 c 2 sync b,c", ["a used 7 4 90 4"], "waiting b,c"],
  ["the last primary alone", "7 4 a 2 sync a,b,c", ["a used 7 4 90 4"], "proven"],
  ["that node with older data", "7 4 a 2 sync a,b,c", ["a used 7 3 90 3"], "waiting b,c"],
  [
    "three of five",
    "7 4 e 2 sync a,b,c,d,e",
    ["a used 7 4 90 4", "b used 7 4 90 4", "c used 7 4 90 4"],
    "waiting d,e",
  ],
  [
    "a failed promotion",
    "7 5 c 2 sync a,b,c",
    ["a used 7 4 90 4", "b used 7 4 80 4", "c used 7 4 99 4"],
    "proven",
  ],
  ["that node is needed", "7 5 c 2 sync a,b,c", ["a used 7 4 90 4", "c used 7 4 99 4"], "other c"],
  [
    "a node that is not the best of those that wait",
    "7 4 e 2 sync a,b,c,d,e",
    ["a used 7 4 80 4", "b used 7 4 90 4"],
    "behind",
  ],
  [
    "a record older than the data",
    THREE,
    ["a used 7+cluster 6 90 6", "b used 7+cluster 6 90 6"],
    "waiting",
  ],
  [
    "a node of 0.5.0 that was promoted by hand",
    "7 4 c 2 sync b,c",
    ["a used 7 5 99 5", "b used 7 4 90 4"],
    "other b",
  ],
  [
    "the same with the cluster's number",
    THREE,
    ["a used 7+outside 4 99 4", "b used 7 4 90 4", "c used 7 4 80 4"],
    "other b",
  ],
  [
    "such a node is no holder",
    THREE,
    ["a used 7 4 90 4", "b used 7+outside 5 99 5"],
    "waiting b,c",
  ],
  ["nor is a restored backup", THREE, ["a used 7 4 90 4", "b used 7+backup 4 10 4"], "waiting b,c"],
  [
    "the last primary is restored, and the others are emptied",
    "7 4 a 2 sync a,b,c",
    ["a used 7+outside 5 9 5", "b empty 0 0 0 1", "c empty 0 0 0 1"],
    "unproven",
  ],
  [
    "another node is restored",
    THREE,
    ["a used 7+outside 5 9 5", "b empty 0 0 0 1", "c empty 0 0 0 1"],
    "missing",
  ],
  [
    "a template with a longer log",
    "",
    ["a unused 1+outside 1 99 1", "b used 1+outside 1 9 1", "c unused 1+outside 1 99 1"],
    "other b",
  ],
  [
    "two used copies of a template",
    "",
    ["a used 1+outside 1 99 1", "b used 1+outside 1 9 1", "c empty 0 0 0 1"],
    "several",
  ],
  [
    "a primary with standbys that were made by hand",
    "",
    ["a used 1 1 9 1", "b used 1+outside 1 9 1", "c used 1 1 8 1"],
    "other b",
  ],
  [
    "a holder that was set up anew from the template",
    THREE,
    ["a used 7 4 90 4", "b unused 7 1 99 1"],
    "waiting b,c",
  ],
  ["an asynchronous standby after a boot", PAIR, ["a used 7 4 90 4"], "waiting b"],
  ["a new cluster, in part", "", ["a unused 1 1 9 1", "b unused 2 1 9 1"], "waiting"],
  ["a new cluster", "", ["a unused 1 1 9 1", "b unused 2 1 99 1", "c empty 0 0 0 1"], "unproven"],
  [
    "one database in use",
    "",
    ["a unused 1 1 99 1", "b used 2 1 9 1", "c empty 0 0 0 1"],
    "other b",
  ],
  ["two in use", "", ["a used 1 1 9 1", "b used 2 1 9 1", "c empty 0 0 0 1"], "several"],
  ["none at all", "", ["a empty 0 0 0 1", "b empty 0 0 0 1", "c empty 0 0 0 1"], "create"],
  ["all data lost", THREE, ["a empty 0 0 0 1", "b empty 0 0 0 1", "c unused 1 1 9 1"], "missing"],
])("%s", (_, record, positions, expected) => {
  expect(verdict(record, positions)).toBe(expected);
});

test("an asynchronous standby takes over only if it was in sync, and the primary is not about to return", () => {
  const alone = ["a used 7 4 90 4"];
  expect(verdict(PAIR, alone, { witnesses: ["a"] })).toBe("unproven");
  expect(verdict(PAIR, alone)).toBe("waiting b");
  expect(verdict(PAIR, [...alone, "b starting 0 0 0 4"], { witnesses: ["a"] })).toBe("waiting b");
});

test("where the primary may go on alone, only a standby that it vouches for takes over", () => {
  const [sync, own] = ["7 4 b 2 sync a,b", ["a used 7 4 90 4"]];
  const pair = { instances: 2, synchronous: "when-possible" } as const;
  expect(verdict(sync, own, { ...pair, witnesses: ["a"] })).toBe("proven");
  expect(verdict(sync, own, pair)).toBe("waiting b");
  expect(verdict(PAIR, own, { ...pair, witnesses: ["a"] })).toBe("waiting b");
  expect(verdict(PAIR, own, { ...pair, ordered: true })).toBe("unproven");
});

test("such a primary returns alone after a boot only if it was alone before", () => {
  const booted = { instances: 2, synchronous: "when-possible", isRecordCurrent: false } as const;
  expect(verdict("7 4 a 2 async a", ["a used 7 4 90 4"], booted)).toBe("proven");
  expect(verdict("7 4 a 2 sync a,b", ["a used 7 4 90 4"], booted)).toBe("waiting b");
  // So no other node is elected from that record, even with the whole log.
  const caughtUp = ["a used 7 4 90 4", "b used 7 4 90 4"];
  expect(verdict("7 4 b 2 async b", caughtUp, booted)).toBe("other b");
  expect(verdict("7 4 b 2 async b", [caughtUp[0]!], { ...booted, endedAt: 80 })).toBe("waiting b");
});

test("a standby with the last checkpoint of a primary that has left has all commits", () => {
  const told = (endedAt: number) => verdict(PAIR, ["a used 7 4 90 4"], { endedAt });
  expect([80, 90].map(told)).toEqual(["proven", "waiting b"]);
});

test("a former primary that boots alone beside an arbitrator does not trust its own record", () => {
  const [record, own] = ["7 4 a 2 async a,b", "a used 7 4 90 4"];
  expect(verdict(record, [own], { isRecordCurrent: false })).toBe("waiting b");
  expect(verdict(record, [own, "b used 7 4 80 4"], { isRecordCurrent: false })).toBe("proven");
  expect(verdict(record, [own])).toBe("proven");
});

test("an order creates no empty database while a node may still have the data", () => {
  const empty = ["a", "b", "c"].map((node) => `${node} empty 0 0 0 1`);
  expect(verdict(THREE, empty.slice(0, 2), { ordered: true })).toBe("behind");
  expect(verdict(THREE, empty, { ordered: true })).toBe("create");
});

test("an order ends the wait, but does not pass over a node with more data", () => {
  const record = "7 4 e 2 sync a,b,c,d,e";
  expect(verdict(record, ["a used 7 4 90 4"], { ordered: true })).toBe("unproven");
  expect(verdict(record, ["a used 7 4 90 4", "b used 7 4 99 4"], { ordered: true })).toBe("behind");
});

test("a promotion that too few nodes would record waits for an engine, or for an order", () => {
  const [record, own] = ["7 4 c 2 sync a,c", ["a used 7 4 90 4"]];
  expect(verdict(record, own)).toBe("proven");
  expect(verdict(record, own, { awaitedEngines: ["c"] })).toBe("waiting c");
  expect(verdict(record, own, { awaitedEngines: ["c"], ordered: true })).toBe("unproven");
});

test("a planned switch needs the whole log of the demoted primary", () => {
  const standbys = ["a used 7 4 90 4", "b used 7 4 90 4", "c starting 0 0 0 4"];
  expect(verdict(THREE, standbys, { isSwitch: true })).toBe("waiting c");
  expect(verdict(THREE, standbys, { endedAt: 90 })).toBe("waiting c");
  expect(verdict(THREE, standbys, { isSwitch: true, endedAt: 80 })).toBe("proven");
});

test("an order promotes a timeline from outside only if no node of the cluster's own is present", () => {
  const own = "a used 7+outside 5 99 5";
  expect(verdict(THREE, [own])).toBe("waiting a,b,c");
  expect(verdict(THREE, [own], { ordered: true })).toBe("unproven");
  expect(verdict(THREE, [own, "b used 7 4 9 4"], { ordered: true })).toBe("behind");
});

test("a promotion skips the timelines of its database of which any node has heard", () => {
  const lines = ["a 4 used 7 4 90 4", "b 4 used 7+outside 6 99 6", "c 4 used 8 9 99 9"];
  const positions = lines.map((line) => parsePosition(line[0]!, line.slice(2), 4)!);
  const situation = { record: parsePromotion(THREE), positions } as unknown as Situation;
  const election = { verdict: "proven", best: ["a"], voters: ["a"], needed: [] } as Election;
  const options = { active: ["a", "b", "c"], resumes: false };
  expect(recordOfPromotion(positions[0]!, situation, election, options).timeline).toBe(7);
});

test("a node of 0.5.0 reads our usual position, and takes one from outside for another database", () => {
  const position = parsePosition("a", "4 used 7 4 90 4", 4)!;
  expect(positionText(position, 4)).toBe("4 used 7 4 90 4");
  expect(positionText({ ...position, origin: "outside" }, 4)).toBe("4 used 7+outside 4 90 4");
  expect(parsePosition("a", "3 used 7 4 90 4", 4)).toBeNull();
});

test.each<[string, string, boolean, number, Mark["role"]]>([
  ["a standby", "a", false, 4, "follows"],
  ["the last primary", "c", true, 4, "leads"],
  ["an earlier primary", "a", true, 3, "leads"],
  ["a standby that was promoted by hand", "a", true, 4, "outside"],
  ["a template", "c", true, 1, "outside"],
])("without a mark, as 0.5.0 leaves %s", (_, node, ranAsPrimary, newestHistory, role) => {
  const data = { node, mark: null, label: null, ranAsPrimary, newestHistory };
  expect(markAtStart({ ...data, wasStartedByHand: false }, parsePromotion(THREE))?.role).toBe(role);
});

test.each<[string, string, number, boolean, Mark["role"]]>([
  ["a replaced primary that has only crashed", "a", 3, false, "leads"],
  ["a replaced primary that was started by hand", "a", 3, true, "outside"],
  ["the last primary, which was started by hand", "c", 4, true, "leads"],
])("%s, with a mark and without", (_, node, timeline, wasStartedByHand, role) => {
  const data = { node, label: null, ranAsPrimary: true, wasStartedByHand, newestHistory: timeline };
  for (const mark of [{ node, role: "leads", timeline } as const, null])
    expect(markAtStart({ ...data, mark }, parsePromotion(THREE))?.role).toBe(role);
});

test.each([
  ["a template whose log seems to fit", "unused 7 1 9 1", "", "copy"],
  ["another database", "used 8 1 9 1", "", "foreign"],
  ["a log from outside that seems to fit", "used 7+outside 4 9 4", "", "diverged"],
  ["a server that does not start", "broken 0 0 0 4", "", "wait"],
  ["an interrupted rewind", "broken 0 0 0 4", "begun", "copy"],
  ["a rewound server", "starting 0 0 0 4", "4", "follow"],
  ["one that was rewound to an earlier primary", "starting 0 0 0 4", "3", "copy"],
  ["commits that no client was told of", "used 7 3 99 3", "", "rewind"],
  ["commits from before an unproven promotion", "used 7 1 99 1", "", "count"],
])("a node returns with %s", (_, position, rewind, step) => {
  const own = parsePosition("a", `4 ${position}`, 4)!;
  const facts = {
    record: parsePromotion(THREE)!,
    own,
    rewind,
    adopted: 0,
    isOrdered: false,
    fork: 50,
    provenFrom: 0,
    isNeeded: false,
    replayed: own.lsn,
  };
  expect<string>(stepOfReturn(facts)).toBe(step);
});

test.each([
  ["one that would follow", "used 7 4 9 4", "", "copy"],
  ["a rewound server that does not open", "starting 0 0 0 4", "4", "copy"],
  ["a server that does not start", "broken 0 0 0 4", "", "copy"],
  ["commits of its own", "used 7 1 99 1", "", "rewind"],
])("an order wins over %s", (_, position, rewind, step) => {
  const [record, own] = [parsePromotion(THREE)!, parsePosition("a", `4 ${position}`, 4)!];
  const facts = { record, own, rewind, adopted: 0, fork: 50, provenFrom: 0, isNeeded: false };
  expect<string>(stepOfReturn({ ...facts, replayed: own.lsn, isOrdered: true })).toBe(step);
});

test.each([
  ["was promoted by hand", "used 7+outside 5 99 5", 40, "displace"],
  ["may also have commits that a promotion went without", "used 7+outside 5 99 5", 50, "diverged"],
  ["has another database", "used 8+outside 5 99 5", 40, "foreign"],
])("commits wait for a node that %s", (_, position, provenFrom, step) => {
  const [record, own] = [parsePromotion(THREE)!, parsePosition("a", `4 ${position}`, 4)!];
  const facts = { record, own, rewind: "", adopted: 0, isOrdered: false, fork: 50, replayed: 99 };
  expect<string>(stepOfReturn({ ...facts, provenFrom, isNeeded: true })).toBe(step);
});

test.each([
  ["is an ancestor of the primary's", 3, "1\t0/100\tx\n\n2\t0/300\tx", "0/300"],
  ["is the primary's", 2, "1\t0/100\tx", "2/0"],
  ["was abandoned", 3, "1\t0/180\tx", "0/100"],
  ["has only the number of the primary's", 2, "1\t0/80\tx", "0/80"],
  ["is the first that the primary knows", 3, "2\t0/300\tx", "0/300"],
])("the fork of a timeline that %s", (_, timeline, history, fork) => {
  const own = { timeline: 2, history: "1\t0/100\tno recovery target\n" };
  expect(lsnText(forkOf(own, { timeline, history, lsn: lsnNumber("2/0") }))).toBe(fork);
});

test("positions in the log", () => {
  expect(segmentOf(lsnNumber("1A/FF000148"), 2 ** 24)).toBe("0000001A000000FF");
  const sizes = { pageBytes: 8192, segmentBytes: 2 ** 24 };
  const ends = ["0/1000028", "0/1001F88", "0/1001F90", "0/1FFFF90"].map((start) =>
    lsnText(recordEnd(lsnNumber(start), 114, sizes)),
  );
  expect(ends).toEqual(["0/10000A0", "0/1002000", "0/1002020", "0/2000030"]);
});

function slot(name: string, more: Partial<Slot> = {}): Slot {
  const flags = {
    isActive: false,
    follows: false,
    isCopy: false,
    isTemporary: false,
    isLost: false,
  };
  return { name, ...flags, keptBytes: 0, ...more };
}

test("a former primary drops only our slots, and those that the new one has", () => {
  const slots = [
    slot("moved", { follows: true }),
    slot("lost", { follows: true }),
    slot("barman", { keptBytes: 9 }),
    slot(slotName("b")),
  ];
  expect(surplusOnStandby(slots, ["moved"])).toEqual(["moved", "muster_standby_b"]);
  expect([stayingSlots(slots), unusedSlots(slots, 8, false)]).toEqual([["barman"], ["barman"]]);
});

test("a slot that has failed to follow is reported before it holds back any log", () => {
  expect(unusedSlots([slot("lost", { follows: true })], 8, true)).toEqual(["lost"]);
});

test("a copy of a slot counts only if it is usable", () => {
  const copy = { follows: true, isCopy: true };
  const slots = [
    slot("a", copy),
    slot("b", { ...copy, isTemporary: true }),
    slot("c", { ...copy, isLost: true }),
  ];
  expect(missingSlots(slots, ["a", "b", "c", "d"])).toEqual(["b", "c", "d"]);
});

test("subscribers wait for the standbys that are in sync, or else for every holder", () => {
  const slots = ["b", "c"].map((node) => slot(slotName(node), { isActive: true }));
  const standbys = [
    { node: "b", isInSync: true },
    { node: "c", isInSync: false },
  ];
  expect(awaitedSlots(slots, standbys, ["a", "b", "c"])).toEqual(["muster_standby_b"]);
  expect(awaitedSlots(slots, [], ["a", "b", "c"])).toHaveLength(2);
});

test("the primary gives up only a slot of its own that is lost, too large or long idle", () => {
  const [lost, large, idle, good] = ["a", "b", "c", "d"].map(slotName) as string[];
  const slots = [
    slot(lost!, { isLost: true }),
    slot(large!, { isActive: true, keptBytes: 101 }),
    slot(idle!),
    slot(good!, { keptBytes: 100 }),
    slot("barman", { keptBytes: 999 }),
  ];
  const idleMs = (name: string): number => (name === good ? 3_000_000 : name === idle ? 4e6 : 0);
  expect(expiredSlots(slots, 100, idleMs)).toEqual([lost!, large!, idle!]);
  expect(unusedSlots(slots, 8, false)).toEqual(["barman"]);
});

test("the bound of the slots is half of the room for the log, and changes only with that", () => {
  expect([slotBound(900, 100, null), slotBound(100, 860, 500), slotBound(100, 500, 500)]).toEqual([
    500, 500, 300,
  ]);
});

test("each node has a slot of its own, with a valid name", () => {
  const names = ["db-1", "db_1", "DB.1", `${"x".repeat(60)}1`, `${"x".repeat(60)}2`].map(slotName);
  expect(new Set(names).size).toBe(5);
  for (const name of names) expect(name).toMatch(/^[a-z0-9_]{1,63}$/);
});
