/** The record of availability: its merger, its files, its figures and its table. */
import { expect, test } from "bun:test";
import fc from "fast-check";
import { asMessage } from "../../../../internal/foundations/messages/mod.ts";
import {
  byMonth,
  csvOf,
  figuresOf,
  type Lane,
  type Lanes,
  merge,
  parseLanes,
  percentText,
  printLanes,
  reportOf,
  type Span,
  stripOf,
} from "../../../../internal/reports/availability/mod.ts";
import { setupsOf } from "../../../../internal/reports/availability/setups.ts";
import { timelineFactsOf } from "../../../../internal/reports/timeline/mod.ts";

const BEGIN_MS = Date.UTC(2027, 0, 1);
const DAY_S = 86_400;

/** Each step is a state, its seconds, and a cause. */
function lane(...steps: [Span["state"], number, string?][]): Lane {
  let toMs = BEGIN_MS;
  return steps.map(([state, seconds, cause = "it failed"]) => {
    const fromMs = toMs;
    toMs += seconds * 1000;
    const isDown = state === "planned" || state === "unplanned";
    return { state, fromMs, toMs, ...(isDown && { cause: asMessage(cause) }) };
  });
}

const shop = (own: Lane): Lanes => new Map([["service shop", own]]);

test("time that nobody has observed is not available, and planned time is apart", () => {
  const steps = lane(
    ["serving", 80],
    ["planned", 2],
    ["serving", 1],
    ["unplanned", 7],
    ["unknown", 10],
  );
  expect(figuresOf("shop", steps)).toMatchObject({
    available: 0.81,
    plannedMs: 2_000,
    unplannedMs: 7_000,
    unknownMs: 10_000,
    longest: [{ planned: false, cause: "it failed" }, { planned: true }],
  });
  expect([figuresOf("shop", []).available, percentText(1 - 1e-9)]).toEqual([null, "99.999"]);
});

test("long planned stops do not hide a short crash", () => {
  const stops = Array.from({ length: 6 }, () => [
    ["planned", 60],
    ["serving", 60],
  ]).flat();
  const { longest } = figuresOf("shop", lane(...(stops as never[]), ["unplanned", 2]));
  expect(longest.map(({ planned }) => planned)).toEqual([true, true, true, true, true, false]);
});

test("what one node has seen fills in what another has missed", () => {
  const [out, seeing] = [
    lane(["serving", 5], ["unknown", 20]),
    lane(["serving", 5], ["unplanned", 8], ["serving", 12]),
  ];
  expect(merge([shop(out), shop(seeing)])).toEqual(shop(seeing));
});

test("nodes get the same record in whatever order they hear of each other, and however often", () => {
  const step = fc.tuple(
    fc.constantFrom("serving", "planned", "unplanned", "unknown" as const),
    fc.integer({ min: 1, max: 9 }),
    fc.constantFrom("a", "b"),
  );
  const record = fc
    .array(step, { minLength: 1, maxLength: 8 })
    .map((steps) => shop(lane(...steps)));
  fc.assert(
    fc.property(record, record, record, (a, b, c) => {
      const passedOn = parseLanes(printLanes(merge([c, b])))!;
      expect(printLanes(merge([passedOn, a, b]))).toBe(printLanes(merge([a, b, c])));
    }),
  );
});

test("a month stays under a mebibyte, and a flapping service costs the others nothing", () => {
  const flaps = Array.from({ length: 40_000 }, (_, at): [Span["state"], number, string] => [
    at % 2 ? "serving" : "unplanned",
    10,
    `failure ${at} ${"x".repeat(100)}`,
  ]);
  const calm = lane(["serving", 100], ["unplanned", 60, "the disk"], ["serving", 100]);
  const text = printLanes(new Map([["service flapper", lane(...flaps)], ...shop(calm)]));
  const read = parseLanes(text)!;
  expect(text.length).toBeLessThan(2 ** 20);
  expect(figuresOf("shop", read.get("service shop")!)).toEqual(figuresOf("shop", calm));
  expect(read.get("service flapper")![0]!.state).toBe("unknown");
});

test("thirteen months are kept, and a damaged one is not read", () => {
  const months = [...byMonth(shop(lane(["serving", 500 * DAY_S]))).keys()];
  expect([months.length, months[0], months.at(-1)]).toEqual([13, "2028-05", "2027-05"]);
  expect([parseLanes(""), parseLanes('{"format":2}')]).toEqual([null, null]);
});

test("a day has its worst state", () => {
  const days = lane(
    ["serving", DAY_S + 5],
    ["planned", 1],
    ["serving", DAY_S],
    ["unplanned", 1],
    ["unknown", DAY_S],
  );
  expect(stripOf(days, BEGIN_MS - DAY_S * 1000, DAY_S * 1000, 6)).toBe("-spfu-");
});

test("a user's text stays text in a spreadsheet", () => {
  const lanes = shop(lane(["serving", 99], ["unplanned", 1, '=cmd|"/c calc";@SUM(A1)\nmore']));
  const period = { fromMs: BEGIN_MS, toMs: BEGIN_MS + 100_000 };
  expect(csvOf({ ...reportOf(lanes, ["shop"], period), unanswered: [] }).split("\r\n")[1]).toBe(
    `"shop",2027-01-01T00:00:00Z,2027-01-01T00:01:40Z,99.000,99,0,1,0,0,1,1,2027-01-01T00:01:39Z,"'=cmd|""/c calc"";'@SUM(A1) more"`,
  );
});

test("a stored configuration tells of a node's standby and maintenance", () => {
  const pairs =
    '<nvpair id="s" name="standby" value="on"/><nvpair id="m" name="maintenance" value="on"/>';
  const nodes = `<node id="1" uname="a"><instance_attributes id="i">${pairs}</instance_attributes></node><node id="2" uname="b"/>`;
  const cib = `<cib epoch="3" validate-with="pacemaker-4.0"><configuration><crm_config/><nodes>${nodes}</nodes><resources/><constraints/></configuration><status/></cib>`;
  expect([...setupsOf({ cib, history: [] }, timelineFactsOf([], 0), 0)[0]!.nodes]).toEqual([
    ["a", { standby: true, maintenance: true }],
    ["b", { standby: false, maintenance: false }],
  ]);
});
