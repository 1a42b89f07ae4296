import type { Child, FC } from "hono/jsx";
import { aboutOf } from "../../../reports/check/mod.ts";
import { absent, type Fencing, type Overview } from "../../../reports/status/mod.ts";
import { t, translated } from "../frame.ts";
import { Page } from "../layout.tsx";
import { Card, Chip, FormLink, NodeLink, Said, Table, Time, Verdict } from "../parts.tsx";
import { findingText } from "../summary.ts";
import { Findings } from "./findings.tsx";
import { ProblemView } from "./problem.tsx";

const ANSWERS = {
  yes: ["ok", "yes"],
  no: ["critical", "no"],
  unknown: ["notice", "unknown until the fence device is asked"],
} as const;
const RESULTS = { success: "ok", pending: "busy", failed: "critical" } as const;
const DISK_STATES = {
  ok: ["ok", "healthy"],
  slow: ["warning", "slow"],
  lost: ["critical", "lost"],
} as const;
const MOST_ROWS = 50;

export const FencingView: FC<{ overview: Overview }> = ({ overview }) => {
  if (overview.engine !== "running") return <ProblemView problem={absent(overview.engine).body} />;
  const { targets, history } = overview.fencing;
  const disks = (overview.fencing.sbd ?? []).flatMap(diskRows);
  const findings = overview.findings.filter((each) => aboutOf(each) === "fencing");
  const certain = targets.every(({ fenceable }) => fenceable === "yes");
  const calm = t(
    certain ? "Every node can be fenced" : "Only the devices know which nodes they can fence",
  );
  return (
    <Page title={t("Fencing")}>
      <Verdict tone={findings[0]?.severity ?? (certain ? "ok" : "notice")}>
        <h1>{findings[0] ? findingText(findings[0]) : calm}</h1>
      </Verdict>
      <Findings findings={findings} />
      <div class="card stack">
        <Table heads={["Node", "Can be fenced", "Devices"]} rows={targets.map(targetRow)} />
        <small>
          {t(
            "Judged by the configuration and the devices' failures. Only a real fencing proves it.",
          )}
        </small>
        <p>
          <FormLink form="fence-device" label="Add a fence device" />
        </p>
      </div>
      {disks.length > 0 && (
        <Card title={t("SBD disks")}>
          <Table heads={["Node", "Disk", "State", "Latency"]} rows={disks} />
        </Card>
      )}
      <Card title={t("History")}>
        <Table
          heads={["Time", "Node", "Operation", "Result"]}
          rows={history.slice(0, MOST_ROWS).map(historyRow)}
        />
      </Card>
    </Page>
  );
};

function targetRow({ node, fenceable, devices }: Fencing["targets"][number]): Child[] {
  const [tone, answer] = ANSWERS[fenceable];
  return [<NodeLink name={node} />, <Chip tone={tone}>{t(answer)}</Chip>, devices.join(", ")];
}

function diskRows({ node, disks }: NonNullable<Fencing["sbd"]>[number]): Child[][] {
  return (disks ?? []).map(({ path, state, latencyMs }) => {
    const [tone, word] = DISK_STATES[state];
    const latency = latencyMs === null ? "" : `${latencyMs} ms`;
    return [<NodeLink name={node} />, path, <Chip tone={tone}>{t(word)}</Chip>, latency];
  });
}

function historyRow(entry: Fencing["history"][number]): Child[] {
  return [
    <Time ms={entry.completedMs} />,
    <NodeLink name={entry.target} />,
    <>
      {translated(entry.action)}
      <small>{t("by {0}", entry.delegate ?? entry.origin)}</small>
    </>,
    <>
      <Chip tone={RESULTS[entry.state]}>{t(entry.state)}</Chip> <Reason {...entry} />
    </>,
  ];
}

/** As in Pacemaker, the history has no text for a missing device, or for an agent that fails silently. */
const Reason: FC<Fencing["history"][number]> = ({ state, exitReason, delegate }) => {
  if (exitReason !== null || state !== "failed") return <Said text={exitReason ?? ""} />;
  return (
    <>
      {t(
        delegate === null
          ? "No fence device could fence this node"
          : "The fence device gave no reason",
      )}
    </>
  );
};
