/** What was deleted is not missed for ever. */
import { expect, test } from "bun:test";
import { configurationEvents } from "../../../../internal/engine/node/group/shared-events.ts";
import { parseXml } from "../../../../internal/foundations/xml/mod.ts";
import { outageLines, type Timeline } from "../../../../internal/reports/timeline/mod.ts";
import { BEGIN_MS, NOW_MS, operation, records, type Said, stored, timeline } from "./records.ts";

/** `db` is deleted at the 20th second. */
function deleted(...said: Said[]): Timeline {
  const history = ['<primitive id="db"/>', ""].map((db, i) => ({
    file: `cib-${i}.raw`,
    savedMs: BEGIN_MS + i * 20_000,
    xml: `<cib epoch="${i}" update-user="ann" update-origin="a"><configuration>
      <resources><primitive id="web"/>${db}</resources></configuration></cib>`,
  }));
  return timeline({ ...records("a", [operation(1, "db_start_0", "b"), ...said]), history });
}

test.each([19, 21])(
  "stopped at second %d, it is told as deleted and gathers no later events",
  (s) => {
    const told = deleted(operation(s, "db_stop_0", "b"), [90, "reboot of b by a for x failed"]);
    expect(told.outages[0]?.absences[0]).toMatchObject({
      toMs: null,
      deletedMs: BEGIN_MS + 20_000,
    });
    const text = outageLines(told, NOW_MS).join("\n");
    expect(text).toContain("(was on b); DELETED at 00:00:10.0");
    expect(text).toContain("db is not configured any more");
    expect(text).not.toMatch(/STILL DOWN|fencing/);
  },
);

test("if its stop failed, it may still run", () => {
  const told = deleted(operation(21, "db_stop_0", "b", "failed: Timed out"));
  expect(outageLines(told, NOW_MS).join()).toContain("db MAY STILL RUN");
  expect(told.outages[0]?.absences[0]?.deletedMs).toBeUndefined();
});

test("the engine's event tells of the deletion where no earlier configuration is read", () => {
  const [before, after] = ['<primitive id="db"/>', ""].map(
    (db, i) =>
      `<cib epoch="${i}"><configuration><resources><primitive id="web"/>${db}</resources></configuration></cib>`,
  );
  const [was, is] = [before, after].map((xml) => parseXml(xml!));
  if (!was?.ok || !is?.ok) throw new Error("not XML");
  const { events = [] } = stored(
    "a",
    configurationEvents(was.value, is.value).map((event) => [20, event]),
  );
  const said = [operation(1, "db_start_0", "b"), operation(10, "db_stop_0", "b")];
  const told = timeline({ ...records("a", said), events, cib: after! });
  expect(told.outages[0]?.absences[0]?.deletedMs).toBe(BEGIN_MS + 20_000);
});
