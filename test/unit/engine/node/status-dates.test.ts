import { expect, test } from "bun:test";
import { StatusDates } from "../../../../internal/engine/node/status-dates.ts";
import { Element } from "../../../../internal/foundations/xml/mod.ts";

/** The own wall clock was 10,000 s when the monotonic one began. */
const NOW = { monotonicMs: 100_000, wallMs: 10_100_000 };

function operation(id: string, date: number, more = {}): Element {
  return new Element("lrm_rsc_op", {
    id,
    "transition-magic": id,
    "last-rc-change": String(date),
    ...more,
  });
}

/** A node for each history of the one resource. */
function cibOf(...histories: Element[][]): Element {
  const within = (name: string, ...children: Element[]) => new Element(name, { id: "d" }, children);
  const states = histories.map((operations) =>
    within(
      "node_state",
      within("lrm", within("lrm_resources", within("lrm_resource", ...operations))),
    ),
  );
  return within("cib", within("status", ...states));
}

function restated(cib: Element, arrivals: [Element, number][], now = NOW): Element {
  const dates = new StatusDates();
  for (const [element, second] of arrivals) dates.note(element, cib, second * 1000);
  return dates.inOwnTime(cib, now);
}

const datesOf = (cib: Element) =>
  cib.descendants("lrm_rsc_op").map((op) => Number(op.get("last-rc-change")));

test("while clocks agree the scheduler gets the CIB itself", () => {
  const failure = operation("d_last_failure_0", 10_030, { "exec-time": "20000" });
  const cib = cibOf([failure]);
  expect(restated(cib, [[failure, 51]])).toBe(cib);
});

test("a migration comes after the probe on its target, whose clock is ahead", () => {
  const [probe, migration] = [
    operation("probe", 13_610),
    operation("to", 10_050, { migrate_source: "a" }),
  ];
  const cib = cibOf([probe], [migration]);
  expect(
    datesOf(
      restated(cib, [
        [probe, 10],
        [migration, 50],
      ]),
    ),
  ).toEqual([10_010, 10_050]);
  expect(datesOf(cib)).toEqual([13_610, 10_050]);
});

test("a failure stays newer than a success from before this node joined", () => {
  const failure = operation("d_last_failure_0", 13_650);
  const cib = cibOf([operation("monitor", 13_000), failure]);
  expect(datesOf(restated(cib, [[failure, 50]]))).toEqual([10_049, 10_050]);
});

test("a member's time to join is not used up by a step of the clock", () => {
  const cib = cibOf([]);
  const state = cib.descendants("node_state")[0]!.set("in_ccm", "10090").set("crmd", "0");
  const stepped = restated(cib, [[state, 90]], { ...NOW, wallMs: NOW.wallMs + 3_600_000 });
  expect(stepped.descendants("node_state")[0]!.get("in_ccm")).toBe("13690");
});
