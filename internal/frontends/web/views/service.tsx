/** One service: its buttons, parts, data, settings, check, output and incidents. */
import type { FC } from "hono/jsx";
import { shell } from "../../../foundations/base/mod.ts";
import {
  type Configuration,
  type ConfiguredResource,
  isOfCheck,
  narrowedTo,
  type Overview,
  Problem,
  type ServiceState,
} from "../../../reports/status/mod.ts";
import { t, translated, useFrame } from "../frame.ts";
import { Page } from "../layout.tsx";
import { Order } from "../orders.tsx";
import { Card, logAddress, NodeLink, Refused, ResourceLink, Said } from "../parts.tsx";
import { findingText, machines } from "../summary.ts";
import { Findings } from "./findings.tsx";
import { Matrix } from "./matrix.tsx";
import { Failures } from "./operations.tsx";
import { MissingView } from "./problem.tsx";
import { Recent } from "./recent.tsx";
import { Addresses, Days, Places, ServiceChip } from "./service-parts.tsx";

const OUTPUT_MS = 3_600_000;
const MOST_OUTPUTS = 12;

type Part = { own: Overview; parts: ConfiguredResource[] };

export const ServiceView: FC<{
  overview: Overview;
  name: string;
  nowMs: number;
  configuration: Configuration | Problem;
}> = ({ overview, name, nowMs, configuration }) => {
  const service = overview.services.find((each) => each.name === name);
  if (service === undefined) return <MissingView overview={overview} kind="resource" name={name} />;
  const own = narrowedTo(overview, service);
  const ids = own.resources.flatMap(({ id, parents }) => [id, ...parents]);
  const configured = configuration instanceof Problem ? [] : configuration.resources;
  const parts = configured.filter(({ id }) => ids.includes(id));
  return (
    <Page title={name}>
      <div class="row spread">
        <div class="row">
          <h1>{name}</h1>
          <ServiceChip {...service} />
          <Addresses {...service} />
          <Places {...service} />
        </div>
        <Days overview={overview} name={name} />
      </div>
      <Orders own={own} service={service} />
      <Findings findings={own.findings} />
      <Card title={t("Parts")}>
        <Matrix nodes={machines(overview)} resources={own.resources} />
      </Card>
      {configuration instanceof Problem ? (
        <Refused problem={configuration.body} />
      ) : (
        <div class="columns">
          <Data own={own} parts={parts} />
          <Check own={own} parts={parts} />
          <Settings own={own} parts={parts} name={name} />
          <Output own={own} service={service} nowMs={nowMs} />
        </div>
      )}
      <Failures failures={own.failures} />
      <Recent overview={own} />
    </Page>
  );
};

const Orders: FC<{ own: Overview; service: ServiceState }> = ({ own, service }) => {
  const { name, kind, state, managed, servesOn, nodes, addresses } = service;
  const targets = machines(own)
    .filter((node) => node.state === "online" && (kind === "single" || nodes.includes(node.name)))
    .map((node) => node.name)
    .filter((node) => servesOn.length > 1 || !servesOn.includes(node));
  const isMovable = targets.length > 0 && (kind !== "cloned" || addresses.length > 0);
  const isActive = managed && nodes.length > 0;
  return (
    <div class="row">
      {isActive && isMovable && <Order verb="move" subject={name} targets={targets} />}
      {isActive && <Order verb="restart" subject={name} />}
      {isActive && <Order verb="reload" subject={name} />}
      {managed && own.resources.some(({ disabled }) => disabled) && (
        <Order verb="start" subject={name} />
      )}
      {managed && state !== "stopped" && <Order verb="stop" subject={name} />}
      <Order verb={managed ? "maintenance" : "unmaintenance"} subject={name} />
    </div>
  );
};

function settingIn(settings: ConfiguredResource["meta"], name: string): string | undefined {
  const setting = settings.find((each) => each.name === name);
  return setting && (setting.value ?? t("(secret)"));
}

const States: FC<{ all: { node: string; state: string }[] }> = ({ all }) => (
  <p class="row faint">
    {all.map(({ node, state }) => (
      <span>
        <NodeLink name={node} /> {translated(state)}
      </span>
    ))}
  </p>
);

const Data: FC<Part> = ({ own, parts }) => {
  const mounts = parts.filter(({ agent }) => agent.endsWith(":Filesystem"));
  const replicated = own.resources.filter(({ replicas = [] }) => replicas.length > 0);
  return (
    <Card title={t("Data")}>
      {mounts.map(({ parameters }) => (
        <p>
          <Said text={settingIn(parameters, "directory") ?? ""} />
          <small>
            <Said text={settingIn(parameters, "device") ?? ""} />
          </small>
        </p>
      ))}
      {replicated.map(({ id, replicas }) => (
        <div>
          {t("Replicas of {0}", id)}
          <States all={replicas!} />
        </div>
      ))}
      {mounts.length + replicated.length === 0 && (
        <p class="faint">{t("The cluster mounts nothing for it, and knows of no replica.")}</p>
      )}
    </Card>
  );
};

const Check: FC<Part> = ({ own, parts }) => {
  const checks = parts.flatMap(({ id, meta }) => {
    const target = settingIn(meta, "health-check") ?? settingIn(meta, "follow-check");
    return target === undefined ? [] : { id, target };
  });
  const resultsOf = (id: string): { node: string; state: string }[] =>
    own.resources
      .filter((each) => each.id === id || each.parents.includes(id))
      .flatMap((each) => each.checks?.filter(({ check }) => check !== "network") ?? []);
  return (
    <Card title={t("Health check")}>
      {checks.map(({ id, target }) => (
        <div>
          <ResourceLink id={id} /> <code>{target}</code>
          <States all={resultsOf(id)} />
        </div>
      ))}
      {checks.length === 0 && <p class="faint">{t("It has none. Only its agents monitor it.")}</p>}
    </Card>
  );
};

const Settings: FC<Part & { name: string }> = ({ own, parts, name }) => {
  const differing = own.findings.filter(
    (each) => isOfCheck(each) && each.kind === "service-file-differs",
  );
  const listed = parts.flatMap(({ meta }) => settingIn(meta, "settings-files") ?? []);
  return (
    <Card title={t("Settings")}>
      {differing.map((each) => (
        <p>{findingText(each)}</p>
      ))}
      {differing.length === 0 && (
        <p class="faint">{t("The check has named no file that differs between the nodes.")}</p>
      )}
      {listed.map((files) => (
        <Said text={files} />
      ))}
      <small>
        {t("After an edit, this copies one node's files to the others:")}{" "}
        <code>{shell`muster sync ${name}`}</code>
      </small>
    </Card>
  );
};

/** A program that runs nowhere has its last words where it failed. */
const Output: FC<{ own: Overview; service: ServiceState; nowMs: number }> = ({
  own,
  service,
  nowMs,
}) => {
  if (!useFrame().mayChange) return null;
  const programs = own.resources.filter(({ id }) =>
    service.addresses.every((each) => each.id !== id),
  );
  const links = programs.flatMap(({ id: resource, instances, failCounts }) => {
    const nodes = new Set([...instances.map(({ node }) => node), ...Object.keys(failCounts)]);
    return (nodes.size > 0 ? [...nodes] : [own.seenFrom]).map((node) => ({ resource, node }));
  });
  return (
    <Card title={t("Output of the last hour")}>
      <p class="row">
        {links.slice(0, MOST_OUTPUTS).map(({ resource, node }) => (
          <a
            class="button"
            href={logAddress({ node, resource, fromMs: nowMs - OUTPUT_MS, toMs: nowMs + 60_000 })}
          >
            {t("{0} on {1}", resource, node)}
          </a>
        ))}
      </p>
    </Card>
  );
};
