import { describe, expect, test } from "bun:test";
import { OpStatus } from "../../../../internal/engine/executor/mod.ts";
import { Alerts } from "../../../../internal/engine/node/alerts/alerts.ts";
import { formatTime } from "../../../../internal/engine/node/alerts/time.ts";
import type { NodeEffect } from "../../../../internal/engine/node/mod.ts";
import type { TimeZone } from "../../../../internal/foundations/base/mod.ts";
import { parseXml } from "../../../../internal/foundations/xml/mod.ts";

type RunAlert = Extract<NodeEffect, { type: "run-alert" }>;
const NOW_MS = Date.UTC(2026, 0, 2, 3, 4, 5) + 678;
const node = { name: "node2", uuid: "2" };

function withAlerts(xml: string, timeZone: TimeZone = () => ({ offset: 3600, name: "CET" })) {
  const parsed = parseXml(`<cib><configuration><alerts>${xml}</alerts></configuration></cib>`);
  if (!parsed.ok) throw new Error(parsed.error.message);
  const effects: NodeEffect[] = [];
  const alerts = new Alerts({
    timeZone,
    emit: (effect) => effects.push(effect),
    nowMs: () => NOW_MS,
  });
  alerts.configure(parsed.value);
  const calls = (): RunAlert[] => effects.filter((effect) => effect.type === "run-alert");
  return { alerts, calls, effects };
}

function meta(name: string, value: string): string {
  return `<meta_attributes id="m-${name}"><nvpair id="n-${name}" name="${name}" value="${value}"/></meta_attributes>`;
}

describe("alerts", () => {
  test("each recipient is called, with its own settings before its alert's", () => {
    const { alerts, calls } = withAlerts(
      `<alert id="a" path="/bin/a">${meta("timeout", "9s")}
        <instance_attributes id="i"><nvpair id="j" name="foo" value="bar"/></instance_attributes>
        <recipient id="r1" value="one"/>
        <recipient id="r2" value="two">${meta("timestamp-format", "%s")}
          <instance_attributes id="k"><nvpair id="l" name="foo" value="own"/></instance_attributes>
        </recipient></alert><alert id="b" path="/bin/b"/>`,
    );
    alerts.node(node, "lost");
    const [one, two, plain] = calls();
    expect(one).toMatchObject({ path: "/bin/a", timeoutMs: 9_000 });
    expect(one!.env).toMatchObject({
      foo: "bar",
      CRM_alert_kind: "node",
      CRM_alert_node: "node2",
      CRM_alert_nodeid: "2",
      CRM_alert_desc: "lost",
      CRM_alert_recipient: "one",
      CRM_alert_node_sequence: "1",
      CRM_alert_timestamp: "04:04:05.678000",
      CRM_alert_timestamp_epoch: String(Math.floor(NOW_MS / 1000)),
      CRM_alert_timestamp_usec: "678000",
      CRM_alert_version: "3.0.0",
    });
    expect(two!.env).toMatchObject({
      foo: "own",
      CRM_alert_recipient: "two",
      CRM_alert_node_sequence: "2",
      CRM_alert_timestamp: String(Math.floor(NOW_MS / 1000)),
    });
    expect(plain!.timeoutMs).toBe(30_000);
    expect(plain!.env["CRM_alert_recipient"]).toBe("");
  });

  test("only what was selected; attributes only where asked for, and by name", () => {
    const { alerts, calls } = withAlerts(
      `<alert id="plain" path="/plain"/><alert id="off" path="/off">${meta("enabled", "false")}</alert>
       <alert id="some" path="/some"><select><select_attributes>
         <attribute id="x" name="wanted"/></select_attributes></select></alert>`,
    );
    alerts.attribute(node, "other", "1");
    expect(calls()).toEqual([]);
    alerts.attribute(node, "wanted", null);
    alerts.node(node, "member");
    expect(calls().map((call) => call.path)).toEqual(["/some", "/plain"]);
    expect(calls()[0]!.env).toMatchObject({
      CRM_alert_attribute_name: "wanted",
      CRM_alert_attribute_value: "",
    });
    alerts.attribute({ name: "far1", uuid: "far1" }, "wanted", "1");
    expect(calls().at(-1)!.env["CRM_alert_nodeid"]).toBe("0");
  });

  test("an operation's result, but no probe that found what was expected", () => {
    const { alerts, calls } = withAlerts('<alert id="a" path="/a"/>');
    const result = (action: string, intervalMs: number, status: OpStatus, rc: number) => ({
      request: {
        callId: 1,
        resource: "d",
        agent: { class: "ocf", provider: "pacemaker", type: "Dummy" },
        action,
        intervalMs,
        timeoutMs: 1,
        startDelayMs: 0,
        parameters: {},
        userData: "",
      },
      status,
      rc,
      exitReason: "",
      output: "",
      queueTimeMs: 0,
      execTimeMs: 12.4,
      lastRunMs: 0,
      lastRcChangeMs: 0,
      metadata: null,
    });
    alerts.resource("node1", result("monitor", 0, OpStatus.DONE, 7), 7);
    expect(calls()).toEqual([]);
    alerts.resource("node1", result("monitor", 5_000, OpStatus.TIMEOUT, 1), 0);
    expect(calls()[0]!.env).toMatchObject({
      CRM_alert_kind: "resource",
      CRM_alert_rsc: "d",
      CRM_alert_task: "monitor",
      CRM_alert_interval: "5000",
      CRM_alert_rc: "1",
      CRM_alert_target_rc: "0",
      CRM_alert_status: "2",
      CRM_alert_exec_time: "12",
      CRM_alert_desc: "Timed out",
    });
  });

  test.each([
    '<alert id="hangs" path="/a"/><alert id="well" path="/b"/>',
    '<alert id="a" path="/a"><recipient id="hangs" value="1"/><recipient id="well" value="2"/></alert>',
  ])("one that hangs costs the other no event: %s", (xml) => {
    const { alerts, effects } = withAlerts(xml);
    let heard = 0;
    for (let i = 0; i < 1_200; i++) {
      alerts.node(node, "member");
      for (const effect of effects.splice(0)) {
        if (effect.type !== "run-alert" || !effect.run.includes("well")) continue;
        heard += 1;
        alerts.done(effect.run, { outcome: "exited", code: 0 });
      }
    }
    expect(heard).toBe(1_200);
  });

  test("rules and timestamps follow local time when it changes", () => {
    let zone = { offset: 3600, name: "CET" };
    const atFour =
      '<rule id="r"><date_expression id="e" operation="date_spec"><date_spec id="s" hours="4"/></date_expression></rule>';
    const quiet = meta("enabled", "false").replace("<nvpair", `${atFour}<nvpair`);
    const xml = `<alert id="a" path="/a">${quiet}${meta("timestamp-format", "%R %Z %z")}</alert>`;
    const { alerts, calls } = withAlerts(xml, () => zone);
    alerts.node(node, "lost");
    zone = { offset: 7200, name: "CEST" };
    alerts.node(node, "member");
    expect(calls().map(({ env }) => env["CRM_alert_timestamp"])).toEqual(["05:04 CEST +0200"]);
  });

  test("agents that hang hold back others only, and what waits is bounded", () => {
    const { alerts, calls, effects } = withAlerts('<alert id="a" path="/a"/>');
    for (let i = 0; i < 2_000; i++) alerts.node(node, "member");
    const running = calls().length;
    expect(running).toBe(16);
    for (let i = 0; i < calls().length; i++) {
      alerts.done(calls()[i]!.run, { outcome: "exited", code: 0 });
    }
    expect(calls().length).toBe(1_016);
    const said = effects.filter((effect) => effect.type === "log").map((effect) => effect.message);
    expect(said).toEqual(["984 alerts were dropped: too many were waiting"]);
  });
});

describe("formatTime", () => {
  test("ISO weeks and flags", () => {
    expect(formatTime("%G-W%V %g|%-d|%_m|%0e|%^a", Date.UTC(2027, 0, 2), 0)).toBe(
      "2026-W53 26|2| 1|02|SAT",
    );
  });

  test("knows what date(1) knows", () => {
    const format = "%Y-%m-%d %H:%M:%S.%3N %N %j %a %b %e %I %p %z %% %u %D %q";
    expect(formatTime(format, NOW_MS, -90)).toBe(
      "2026-01-02 01:34:05.678 678000 002 Fri Jan  2 01 AM -0130 % 5 01/02/26 %q",
    );
  });
});
