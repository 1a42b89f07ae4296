/** The Prometheus rules and the Grafana dashboard. test/sandbox/drill.test.ts checks their metrics against a cluster. */
import { describe, expect, test } from "bun:test";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import dashboard from "../../../packaging/monitoring/grafana-dashboard.json";

const promtool = Bun.which("promtool");
if (promtool === null)
  console.log(
    "Skipped: the Prometheus rules are not tested, since promtool is not installed (Debian: prometheus or promtool)",
  );

const shipped = readFileSync(
  join(import.meta.dir, "../../../packaging/monitoring/prometheus-rules.yml"),
  "utf8",
);
const { rules } = (Bun.YAML.parse(shipped) as { groups: { rules: { alert: string }[] }[] })
  .groups[0]!;

/** Runs promtool in a folder with these files. JSON is YAML too. */
function run(words: string, files: Record<string, string | object>): string {
  const cwd = mkdtempSync(join(tmpdir(), "muster-promtool-"));
  try {
    for (const [name, content] of Object.entries(files))
      writeFileSync(
        join(cwd, name),
        typeof content === "string" ? content : JSON.stringify(content),
      );
    const { exitCode, stdout, stderr } = Bun.spawnSync([promtool!, ...words.split(" ")], { cwd });
    return `${exitCode} ${stdout}${stderr}`;
  } finally {
    rmSync(cwd, { recursive: true });
  }
}

/**
 * `series`: lines of a metric, its labels besides job and cluster, and a value for each minute.
 * `firing`: by time, the labels of each alert that fires. All other rules must be silent then.
 */
function scenario(series: string, firing: Record<string, Record<string, object>>) {
  const input_series = series
    .trim()
    .split("\n")
    .map((line) => {
      const [, name, labels, values] = /(\w+)\{(.*)\} (.*)/.exec(line)!;
      return { series: `${name}{job="muster",cluster="c",${labels}}`, values };
    });
  const alert_rule_test = Object.entries(firing).flatMap(([eval_time, alerts]) =>
    rules.map(({ alert }) => ({
      eval_time,
      alertname: alert,
      exp_alerts: alert in alerts ? [{ exp_labels: { cluster: "c", ...alerts[alert] } }] : [],
    })),
  );
  return { interval: "1m", input_series, alert_rule_test };
}

const [critical, warning] = [{ severity: "critical" }, { severity: "warning" }];
const unreachable = { MusterNodeUnreachable: { ...warning, job: "muster", instance: "b" } };

const SCENARIOS = {
  "a healthy cluster with a short outage, a notice, an old fencing and an unfencing": scenario(
    `up{instance="a"} 1x30
    muster_health{instance="a"} 0x30
    ha_cluster_corosync_quorate{instance="a"} 1x30
    muster_resource_serving{resource="web"} 1x9 0 1x20
    muster_resource_outages_total{resource="web"} 0x9 1x20
    muster_finding{severity="notice",kind="standby",subject="b"} 1x30
    muster_fencing_last_timestamp_seconds{node="b",state="success",action="reboot"} -1000x30
    muster_fencing_last_timestamp_seconds{node="b",state="success",action="on"} 60x30`,
    { "10m": {}, "25m": {} },
  ),
  "one node was fenced and one is stopped, while two others have quorum": scenario(
    `up{instance="a"} 1x30
    up{instance="b"} 0x30
    ha_cluster_corosync_quorate{instance="a"} 1x30
    muster_health{instance="a"} 1x30
    muster_health{instance="d"} 2x30
    muster_finding{instance="d",severity="critical",kind="stopped",subject="d"} 1x30
    muster_finding{instance="a",severity="warning",kind="offline",subject="b"} 1x30
    muster_finding{instance="e",severity="warning",kind="offline",subject="b"} 1x30
    muster_fencing_last_timestamp_seconds{node="b",state="success",action="reboot"} 0x30`,
    {
      "10m": { ...unreachable, MusterNodeFenced: { ...warning, node: "b" } },
      "20m": {
        ...unreachable,
        MusterWarningFinding: { ...warning, kind: "offline", subject: "b" },
      },
    },
  ),
  "all nodes are off": scenario('up{instance="a"} 0x10\nup{instance="b"} 0x10', {
    "10m": { MusterClusterUnreachable: critical },
  }),
  "the cluster is stopped": scenario('muster_health{instance="a"} 2x10', {
    "10m": { MusterNoQuorum: critical },
  }),
  "no side has quorum": scenario('ha_cluster_corosync_quorate{instance="a"} 0x10', {
    "10m": { MusterNoQuorum: critical },
  }),
  "a resource is down, another keeps failing, and a fencing failed": scenario(
    `muster_resource_serving{instance="a",resource="web"} 0x10
    muster_resource_serving{instance="b",resource="web"} 0x10
    muster_finding{severity="critical",kind="not-running",subject="web"} 1x10
    muster_finding{severity="critical",kind="fencing-failed",subject="b"} 1x10
    muster_resource_outages_total{resource="db"} 0+1x10`,
    {
      "10m": {
        MusterResourceDown: { ...critical, resource: "web" },
        MusterCriticalFinding: { ...critical, kind: "fencing-failed", subject: "b" },
        MusterResourceFlapping: { ...warning, resource: "db" },
      },
    },
  ),
};

describe.skipIf(promtool === null)("promtool", () => {
  test("accepts the rules, and each query of the dashboard", () => {
    const queries = dashboard.panels.flatMap(({ targets }) => targets.map(({ expr }) => expr));
    const panels = {
      groups: [
        {
          name: "panels",
          rules: queries.map((expr, index) => ({ record: `panel${index}`, expr })),
        },
      ],
    };
    expect(run("check rules shipped panels", { shipped, panels })).toMatch(
      new RegExp(`^0 .*SUCCESS: ${rules.length} rules.*SUCCESS: ${queries.length} rules`, "s"),
    );
  }, 120_000);

  test("finds that each scenario fires its alerts and no others", () => {
    // The wording is not repeated here.
    const bare = {
      groups: [{ name: "muster", rules: rules.map((rule) => ({ ...rule, annotations: {} })) }],
    };
    const tests = Object.entries(SCENARIOS).map(([name, each]) => ({ name, ...each }));
    expect(run("test rules tests", { bare, tests: { rule_files: ["bare"], tests } })).toMatch(
      /^0 .*SUCCESS/s,
    );
  }, 120_000);
});
