/** An outage that begins as planned work, or ends as such, but is a fault in between. */
import { expect, test } from "bun:test";
import { asMessage } from "../../../../internal/foundations/messages/mod.ts";
import { figuresOf, type Lane } from "../../../../internal/reports/availability/mod.ts";

const CAUSES = { planned: "it was moved", unplanned: "its start failed" };

/** The planned part is the longer one, so that its cause would win by length. */
function lane(...states: (keyof typeof CAUSES)[]): Lane {
  let toMs = Date.UTC(2027, 0, 1);
  return states.map((state) => {
    const fromMs = toMs;
    toMs += state === "planned" ? 60_000 : 5_000;
    return { state, fromMs, toMs, cause: asMessage(CAUSES[state]) };
  });
}

test.each([
  [lane("planned", "unplanned")],
  [lane("unplanned", "planned")],
  [lane("planned", "unplanned", "planned")],
])("an outage is unplanned if any part of it was, and has the cause of that part", (spans) => {
  expect(figuresOf("shop", spans)).toMatchObject({
    plannedOutages: 0,
    unplannedOutages: 1,
    unplannedMs: 5_000,
    longest: [{ planned: false, cause: CAUSES.unplanned }],
  });
});
