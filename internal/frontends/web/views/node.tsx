import type { Child, FC } from "hono/jsx";
import { isSecretSetting } from "../../../foundations/secrets/mod.ts";
import type { NodeState, Overview, Ring } from "../../../reports/status/mod.ts";
import { type Phrase, t } from "../frame.ts";
import { Page } from "../layout.tsx";
import { Order } from "../orders.tsx";
import {
  Action,
  Card,
  Chip,
  duration,
  NodeLink,
  ResourceLink,
  Said,
  StateChip,
  Table,
  WhatIfLink,
} from "../parts.tsx";
import { Findings } from "./findings.tsx";
import { Failures } from "./operations.tsx";
import { MissingView } from "./problem.tsx";

const MOST_ROWS = 30;

export const NodeView: FC<{ overview: Overview; name: string }> = ({ overview, name }) => {
  const node = overview.nodes.find((each) => each.name === name);
  if (node === undefined) return <MissingView overview={overview} kind="node" name={name} />;
  const running = overview.resources.flatMap(({ id, instances }) =>
    instances
      .filter((each) => each.node === name)
      .map(({ state }) => [<ResourceLink id={id} />, <StateChip state={state} />]),
  );
  return (
    <Page title={name}>
      <div class="row">
        <h1>{name}</h1>
        <StateChip state={node.state} />
        {overview.dc === name && <span class="faint">{t("designated controller (DC)")}</span>}
      </div>
      <Actions {...node} />
      <Findings findings={overview.findings.filter(({ subject }) => subject === name)} />
      <div class="columns">
        {node.type !== "bundle" && (
          <Card title={t("Runs here")}>
            <Table heads={["Resource", "State"]} rows={running.slice(0, MOST_ROWS)} />
            {running.length > MOST_ROWS && (
              <a href={`/ui/resources?${new URLSearchParams({ find: name })}`}>
                {t("{0} more", running.length - MOST_ROWS)}
              </a>
            )}
          </Card>
        )}
        <Card title={t("Attributes")}>
          <Table
            heads={["Name", "Value"]}
            rows={Object.entries(node.attributes).map(attributeRow)}
          />
        </Card>
        {node.type === "member" && overview.ring && (
          <RingCards ring={overview.ring} self={overview.seenFrom} name={name} />
        )}
      </div>
      <Failures failures={overview.failures.filter((each) => each.node === name)} />
    </Page>
  );
};

function attributeRow([name, value]: [string, string]): Child[] {
  const isSecret = isSecretSetting(name, value, new Set());
  return [
    <Said text={name} />,
    isSecret ? <span class="faint">{t("(secret)")}</span> : <Said text={value} />,
  ];
}

const Actions: FC<NodeState> = ({ name, state, standby, maintenance }) => (
  <div class="row">
    {state !== "offline" && state !== "unclean" && (
      <WhatIfLink event="node-dies" subject={name} label="What if it dies?" />
    )}
    <Order verb={standby ? "unstandby" : "standby"} subject={name} />
    <Order verb={maintenance ? "unmaintenance" : "maintenance"} subject={name} />
    {state !== "offline" && (
      <Action label="Fence" command={["stonith", "fence", name]} isDangerous />
    )}
  </div>
);

/** A ring knows only its own end of each link, and its own lateness. */
const RingCards: FC<{ ring: Ring; self: string; name: string }> = ({ ring, self, name }) => {
  const links = ring.links.flatMap(({ link, peers }) =>
    peers
      .filter(({ node }) => name === self || node === name)
      .map(({ node, address, connected }) => [
        link,
        <NodeLink name={node} />,
        address,
        <Chip tone={connected ? "ok" : "warning"}>{t(connected ? "connected" : "down")}</Chip>,
      ]),
  );
  const row = (what: Phrase, { medianMs, p99Ms, maxMs }: Ring["timing"]["lateness"]): string[] => [
    t(what),
    ...[medianMs, p99Ms, maxMs].map(duration),
  ];
  return (
    <>
      <Card title={t("Links from {0}", self)}>
        <Table heads={["Link", "Node", "Address", "State"]} rows={links} />
      </Card>
      <Card title={t("Corosync timing, measured on {0}", self)}>
        <Table
          heads={["Name", "Median", "99 %", "Longest"]}
          rows={[
            row("Token rotation", ring.timing.tokenRotation),
            row("Timer latency", ring.timing.lateness),
          ]}
        />
      </Card>
    </>
  );
};
