import type { Child, FC } from "hono/jsx";
import { writerOf } from "../../../foundations/cib/mod.ts";
import type {
  Configuration,
  ConfiguredConstraint,
  ConfiguredResource,
  Setting,
} from "../../../reports/status/mod.ts";
import { type Phrase, t } from "../frame.ts";
import { Page } from "../layout.tsx";
import {
  Action,
  Card,
  FormLink,
  Pages,
  pageOf,
  ResourceLink,
  Said,
  Search,
  type Selection,
  Table,
} from "../parts.tsx";

const ROWS = 50;
const ROWS_WITHOUT_SEARCH = 12;
/** Of a resource's parameters, in its row of the list. */
const LISTED_PARAMETERS = 3;

export const ConfigurationView: FC<{ configuration: Configuration } & Selection> = ({
  configuration,
  find,
  page,
}) => {
  const { resources, constraints } = configuration;
  const matches = (...words: (string | null)[]): boolean =>
    words.join(" ").toLowerCase().includes(find.toLowerCase());
  const found = resources.filter(({ id, parent, agent, parameters }) =>
    matches(id, parent, agent, ...parameters.map(({ value }) => value)),
  );
  const shown = pageOf(found, page, ROWS);
  return (
    <Page title={t("Configuration")}>
      <div class="row spread">
        <h1>{t("Configuration")}</h1>
        <p class="row">
          <a class="button" href="/ui/dependencies">
            {t("What depends on what")}
          </a>
          <a class="button" href="/ui/export" download>
            {t("Download as YAML")}
          </a>
        </p>
      </div>
      {resources.length > ROWS_WITHOUT_SEARCH && <Search find={find} />}
      <Card title={t("Resources")}>
        <p class="row">
          <FormLink form="service" label="Add a service" />
          <FormLink form="resource" label="Add a resource" />
          <FormLink form="fence-device" label="Add a fence device" />
          <FormLink form="group" label="Add a group" />
        </p>
        <Table heads={["Resource", "Parameters"]} rows={shown.items.map(resourceRow)} />
        <Pages {...shown} find={find} />
      </Card>
      <Constraints
        constraints={constraints.filter(({ id, subject, object }) => matches(id, subject, object))}
      />
      <div class="columns">
        <Card title={t("Properties")}>
          <Settings settings={configuration.properties} />
          <p>
            <FormLink form="properties" label="Edit the properties" />
          </p>
        </Card>
        <Card title={t("Resource defaults")}>
          <Settings settings={configuration.resourceDefaults} />
          <p>
            <FormLink form="defaults" label="Edit the resource defaults" />
          </p>
        </Card>
        <Card title={t("Operation defaults")}>
          <Settings settings={configuration.operationDefaults} />
          <p>
            <FormLink form="operation-defaults" label="Edit the operation defaults" />
          </p>
        </Card>
      </div>
    </Page>
  );
};

function resourceRow({ id, kind, agent, parent, parameters }: ConfiguredResource): Child[] {
  const pairs = parameters
    .slice(0, LISTED_PARAMETERS)
    .map(({ name, value }) => `${name}=${value ?? t("(secret)")}`);
  return [
    <div class={parent === null ? "outermost" : "member"}>
      <ResourceLink id={id} />
      <small>{kind === "primitive" ? agent : t(kind)}</small>
    </div>,
    <code>
      <Said text={pairs.join(" ")} />
      {parameters.length > LISTED_PARAMETERS && " …"}
    </code>,
  ];
}

export const Settings: FC<{ settings: Setting[] }> = ({ settings }) => (
  <Table
    heads={["Name", "Value"]}
    rows={settings.map(({ name, value, rule }) => [
      <Said text={name} />,
      <>
        {value === null ? <span class="faint">{t("(secret)")}</span> : <Said text={value} />}
        {rule !== null && (
          <small>
            {t("only if")} <Said text={rule} />
          </small>
        )}
      </>,
    ])}
  />
);

/** `id` is the resource that a new constraint would be about. */
export const Constraints: FC<{ constraints: ConfiguredConstraint[]; id?: string }> = ({
  constraints,
  id = "",
}) => (
  <Card title={t("Constraints")}>
    <p class="row">
      <FormLink form="location" id={id} label="Add a location constraint" />
      <FormLink form="colocation" id={id} label="Add a colocation constraint" />
      <FormLink form="order" id={id} label="Add an order constraint" />
    </p>
    {constraints.length === 0 && <p class="faint">{t("None")}</p>}
    <ul class="list">
      {constraints.slice(0, ROWS).map((each) => (
        <li class="row spread">
          <div>
            {t(sentenceOf(each), each.subject, each.object)}
            <small>
              <Said text={[each.id, ...each.options].join(" · ")} />
            </small>
          </div>
          <Removal id={each.id} />
        </li>
      ))}
    </ul>
    {constraints.length > ROWS && (
      <small>{t("{0} more. Search for a name to see them.", constraints.length - ROWS)}</small>
    )}
  </Card>
);

const Removal: FC<{ id: string }> = ({ id }) => {
  const writer = writerOf("constraint", id);
  return writer === null ? (
    <Action label="Delete" command={["constraint", "delete", id]} />
  ) : (
    <span class="faint">{t("Maintained by {0}", writer)}</span>
  );
};

function sentenceOf({ kind, object, isNegative, options }: ConfiguredConstraint): Phrase {
  const isPreference = options.some((option) => /^score=[-+]?\d{1,6}$/.test(option));
  if (kind === "ticket") return "{0} needs the ticket {1}";
  if (kind === "location") return isNegative ? "{0} avoids {1}" : "{0} prefers {1}";
  if (kind === "order") return object === "" ? "In this order: {0}" : "First {0}, then {1}";
  if (object === "") return isNegative ? "Apart: {0}" : "Together: {0}";
  if (isPreference)
    return isNegative ? "{0} prefers to run apart from {1}" : "{0} prefers to run with {1}";
  return isNegative ? "{0} runs apart from {1}" : "{0} runs with {1}";
}
