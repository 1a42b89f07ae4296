/** Rules, logs and tools go by the C library's local time. Zones are written out: they need no files. */
import { expect, test } from "bun:test";
import { writeFileSync } from "node:fs";
import { resolve } from "node:path";
import { schedule } from "../../../internal/engine/scheduler/mod.ts";
import { localTime, type TimeZone } from "../../../internal/foundations/base/mod.ts";
import { parseXml } from "../../../internal/foundations/xml/mod.ts";
import { watchLocalTime } from "../../../internal/host/daemon/clock-watch.ts";
import { scratch } from "../../harness/scratch.ts";

const BERLIN = "CET-1CEST,M3.5.0,M10.5.0/3";
const SUMMER_FROM = Date.parse("2027-03-28T01:00Z");
const berlin: TimeZone = (seconds) => ({
  offset: seconds * 1000 < SUMMER_FROM ? 3600 : 7200,
  name: "",
});
const at = scratch();

function bun(TZ: string, ...words: string[]): string {
  const options = { cwd: resolve(import.meta.dir, "../../.."), env: { ...process.env, TZ } };
  const { stdout, stderr } = Bun.spawnSync([process.execPath, ...words], options);
  return `${stdout}${stderr}`.trim();
}

/** One resource, banned while the date expression holds, with a daily monitor at 02:00. */
function cib(expression: string): string {
  return `<cib validate-with="pacemaker-4.0" crm_feature_set="3.20.0" admin_epoch="0" epoch="1" num_updates="0" have-quorum="1">
    <configuration><crm_config><cluster_property_set id="o">
      <nvpair id="f" name="stonith-enabled" value="false"/></cluster_property_set></crm_config>
    <nodes><node id="1" uname="n1"/></nodes>
    <resources><primitive id="d" class="ocf" provider="pacemaker" type="Dummy"><operations>
      <op id="m" name="monitor" interval="24h" interval-origin="02:00:00"/></operations></primitive></resources>
    <constraints><rsc_location id="l" rsc="d"><rule id="r" score="-INFINITY">
      <date_expression id="e" ${expression}</date_expression></rule></rsc_location></constraints></configuration>
    <status><node_state id="1" uname="n1" in_ccm="true" crmd="online" join="member" expected="member"/></status></cib>`;
}
const AT_NINE = cib('operation="date_spec"><date_spec id="s" hours="9"/>');

function graphOf(text: string, utc: string, zone: TimeZone): string {
  const parsed = parseXml(text);
  if (!parsed.ok) throw new Error(parsed.error.message);
  const pieces = schedule(parsed.value, localTime(Date.parse(utc), zone)).graphText(false);
  return Array.from(pieces, (piece) => Buffer.from(piece).toString()).join("");
}

test.each([
  ["CST-8", "Mar 28 08:59:59.000 CST 28800, Mar 28 09:00:00.000 CST 28800"],
  ["NST3:30", "Mar 27 21:29:59.000 NST -12600, Mar 27 21:30:00.000 NST -12600"],
  [BERLIN, "Mar 28 01:59:59.000 CET 3600, Mar 28 03:00:00.000 CEST 7200"],
])("TZ=%s", (zone, expected) => {
  const program = `import { logStamp } from "./internal/host/daemon/log.ts";
    import { localZone } from "./internal/host/os/libc-zone.ts";
    import { localOffset } from "./internal/host/os/time-zone.ts";
    const show = (s) => [logStamp(s * 1000), localZone(s).name, localOffset(s)].join(" ");
    console.log([-1, 0].map((s) => show(${SUMMER_FROM / 1000} + s)).join(", "))`;
  expect(bun(zone, "-e", program)).toBe(expected);
});

test("a rule's hours are local before and after the clocks change", () => {
  const times = ["27T07:30", "27T08:30", "28T07:30", "28T08:30"];
  const starts = times.map((time) =>
    graphOf(AT_NINE, `2027-03-${time}Z`, berlin).includes("d_start_0"),
  );
  expect(starts).toEqual([true, false, false, true]);
});

test("so are interval-origin and the time of the next check", () => {
  const text = cib('operation="gt" start="2027-03-28 03:00:00">');
  const graph = graphOf(text, "2027-03-27T16:30Z", () => ({ offset: 8 * 3600, name: "" }));
  expect(graph).toContain('CRM_meta_start_delay="5400000"');
  expect(graph).toContain(`recheck-by="${Date.parse("2027-03-27T19:00:01Z") / 1000}"`);
});

test("summer time and a clock that is set are noticed, time that passes is not", () => {
  let [monotonicMs, beganMs, steps] = [0, SUMMER_FROM - 3_000, 0];
  let due = (): void => {};
  const timer = (_: number, callback: () => void) => {
    due = callback;
    return () => {};
  };
  watchLocalTime(
    { monotonicMs: () => monotonicMs, wallMs: () => beganMs + monotonicMs, timer },
    berlin,
    () => steps++,
  );
  const seen = [0, 0, 0, 10_000, 0, -5_000].map((setByMs) => {
    monotonicMs += 2_000;
    beganMs += setByMs;
    due();
    return steps;
  });
  expect(seen).toEqual([0, 1, 1, 2, 2, 3]);
});

test.each(["01", "07"])(
  "crm_simulate takes the hour asked for as written, in month %s",
  (month) => {
    writeFileSync(at("cib"), AT_NINE);
    const said = bun(
      BERLIN,
      "cmd/main.ts",
      "crm_simulate",
      "-Rx",
      at("cib"),
      "-t",
      `2027-${month}-01 09:30:00`,
    );
    expect(said).toEndWith("Transition Summary:");
  },
);

test("pcs calls a rule expired by local time", () => {
  const end = new Date(Date.now() + 4 * 3_600_000).toISOString().slice(0, 19);
  writeFileSync(at("cib"), cib(`operation="lt" end="${end}">`));
  expect(bun("CST-8", "cmd/main.ts", "pcs", "-f", at("cib"), "constraint", "--all")).toContain(
    "(expired)",
  );
});
