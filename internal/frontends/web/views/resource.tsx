import type { FC } from "hono/jsx";
import { say } from "../../../foundations/messages/mod.ts";
import {
  type Configuration,
  type Explanation,
  nounOf,
  type Operation,
  type Overview,
  Problem,
  type ResourceState,
} from "../../../reports/status/mod.ts";
import { t } from "../frame.ts";
import { Page } from "../layout.tsx";
import { Order } from "../orders.tsx";
import {
  Action,
  Card,
  Chip,
  Explained,
  Explanations,
  NodeLink,
  Refused,
  ResourceLink,
  Said,
  ServiceLink,
  WhatIfLink,
} from "../parts.tsx";
import { machines } from "../summary.ts";
import { Definition } from "./definition.tsx";
import { Findings } from "./findings.tsx";
import { Matrix } from "./matrix.tsx";
import { Failures, History } from "./operations.tsx";
import { MissingView } from "./problem.tsx";

const VERDICT_TONES = {
  chosen: "ok",
  possible: "notice",
  forbidden: "notice",
  unavailable: "warning",
} as const;
const MOST_INSTANCES = 16;

type Props = {
  overview: Overview;
  id: string;
  configuration: Configuration | Problem;
  why: Explanation[] | Problem;
  history: Operation[] | Problem;
};

export const ResourceView: FC<Props> = ({ overview, id, configuration, why, history }) => {
  const members = overview.resources.filter((each) => each.id === id || each.parents.includes(id));
  const [first] = members;
  if (first === undefined) return <MissingView overview={overview} kind="resource" name={id} />;
  const resources = configuration instanceof Problem ? [] : configuration.resources;
  const kind = resources.find((each) => each.id === id)?.kind ?? "primitive";
  const ids = new Set(members.flatMap((each) => [each.id, ...each.parents]));
  const service = overview.services.find((each) => each.resources.includes(first.id));
  return (
    <Page title={id}>
      <div>
        <h1>{id}</h1>
        {service && (
          <p>
            {t("A part of the service")} <ServiceLink name={service.name} />
          </p>
        )}
        {kind !== "primitive" && <p class="faint">{t(kind)}</p>}
        {first.id === id && (
          <p class="faint row">
            {first.parents.map((parent) => (
              <ResourceLink id={parent} />
            ))}
            <span>{first.agent}</span>
            <Said text={first.description} />
          </p>
        )}
      </div>
      <Actions id={id} first={first} isGroup={kind === "group"} />
      <Findings
        findings={overview.findings.filter(
          ({ subject, includes = [], resources }) =>
            ids.has(subject) || (includes.length > 0 && resources.some((id) => ids.has(id))),
        )}
      />
      <div class="card">
        <Matrix nodes={machines(overview)} resources={members} />
      </div>
      <Failures failures={overview.failures.filter(({ resource }) => ids.has(resource))} />
      {configuration instanceof Problem ? (
        <Refused problem={configuration.body} />
      ) : (
        <Definition overview={overview} configuration={configuration} id={id} />
      )}
      {why instanceof Problem ? (
        <Refused problem={why.body} />
      ) : (
        why.slice(0, MOST_INSTANCES).map((each) => <Why explanation={each} />)
      )}
      {Array.isArray(history) && history.length > 0 && <History history={history} />}
    </Page>
  );
};

const Actions: FC<{ id: string; first: ResourceState; isGroup: boolean }> = ({
  id,
  first,
  isGroup,
}) => {
  const noun = nounOf(first);
  const configured = first.ofReplica ? first.parents[0]! : id;
  return (
    <div class="row">
      {first.serving && (
        <WhatIfLink
          event="resource-fails"
          subject={first.id}
          label={isGroup ? "What if its first member fails?" : "What if it fails?"}
        />
      )}
      {first.serving && noun === "resource" && <Order verb="restart" subject={configured} />}
      {first.disabled ? (
        <Order verb="start" subject={first.disabledBy ?? id} />
      ) : (
        <Order verb="stop" subject={configured} />
      )}
      {!first.managed && !first.endMaintenance && noun === "resource" && (
        <Action
          label="Manage"
          command={[noun, "manage", configured, ...(first.unwatched ? ["--monitor"] : [])]}
        />
      )}
      <Action label="Clean up" command={[noun, "cleanup", id]} />
    </div>
  );
};

const Why: FC<{ explanation: Explanation }> = ({ explanation }) => {
  const { resource: id, goes_to: target, nodes, messages } = explanation;
  const { summary, to_change, remarks } = messages;
  return (
    <Card
      title={
        target === null ? t("Why {0} runs nowhere", id) : t("Why {0} belongs on {1}", id, target)
      }
    >
      <Explanations texts={[summary, ...remarks]} />
      {to_change.length > 0 && (
        <pre>
          {t("To change that:")}
          {to_change.map((way) => (
            <>
              {"\n"}
              <Explained text={way} />
            </>
          ))}
        </pre>
      )}
      <ul class="list">
        {nodes.map((each, i) => (
          <li class="entry">
            <p class="row">
              <NodeLink name={each.node} />
              <Chip tone={VERDICT_TONES[each.verdict]}>{t(each.verdict)}</Chip>
            </p>
            <Reasons score={each.score} {...messages.nodes[i]!} />
          </li>
        ))}
      </ul>
    </Card>
  );
};

const Reasons: FC<Explanation["messages"]["nodes"][number] & { score: string }> = ({
  why_not,
  to_change,
  score,
  reasons,
}) => (
  <div>
    <Explained text={why_not ?? ""} />
    {to_change.map((way) => (
      <small>
        {t("To change that:")} <Explained text={way} />
      </small>
    ))}
    {reasons.length === 0 ? (
      <p class="faint">{t("score {0}", score)}</p>
    ) : (
      <details class="faint">
        <summary>{t("score {0}", score)}</summary>
        <Explanations
          texts={reasons.map((each) => say("because", { what: each.score, why: each.because }))}
        />
      </details>
    )}
  </div>
);
