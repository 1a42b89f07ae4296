/** The part of a resource's page that shows how it is configured. */
import type { FC } from "hono/jsx";
import type { Configuration, ConfiguredResource, Overview } from "../../../reports/status/mod.ts";
import { Dependencies } from "../dependencies.ts";
import { t, translated } from "../frame.ts";
import { Action, Card, FormLink, ResourceLink, Said, Table } from "../parts.tsx";
import { Constraints, Settings } from "./configuration.tsx";
import { DependencyPicture, Legend } from "./dependencies.tsx";

export const Definition: FC<{ overview: Overview; configuration: Configuration; id: string }> = ({
  overview,
  configuration,
  id,
}) => {
  const byId = new Map(configuration.resources.map((each) => [each.id, each]));
  const resource = byId.get(id);
  if (resource === undefined) return null;
  const dependencies = new Dependencies(configuration);
  const top = dependencies.top(id);
  const connected = dependencies.connected(id);
  const constraints = configuration.constraints.filter(({ resources }) =>
    resources.some((each) => dependencies.top(each) === top),
  );
  return (
    <>
      <Card title={t("Configuration")}>
        <Changes resource={resource} parent={byId.get(resource.parent ?? "")} />
        <div class="columns">
          {resource.kind === "group" ? (
            <Members {...resource} />
          ) : (
            resource.kind !== "clone" && (
              <div>
                <h3>{t("Parameters")}</h3>
                <Settings settings={resource.parameters} />
              </div>
            )
          )}
          <div>
            <h3>{t("Meta-attributes")}</h3>
            <Settings settings={resource.meta} />
          </div>
        </div>
        {resource.kind === "primitive" && <Operations {...resource} />}
      </Card>
      <Constraints constraints={constraints} id={top} />
      {connected.length > 1 && (
        <Card title={t("What depends on what")}>
          <Legend />
          <DependencyPicture
            picture={dependencies.picture(connected)}
            overview={overview}
            chosen={top}
          />
        </Card>
      )}
    </>
  );
};

const Changes: FC<{ resource: ConfiguredResource; parent: ConfiguredResource | undefined }> = ({
  resource: { id, kind, agent },
  parent,
}) => {
  const isDevice = agent.startsWith("stonith:");
  const isFree = parent === undefined && !isDevice;
  return (
    <div class="row">
      <FormLink form="edit" id={id} label="Edit" />
      {kind === "group" && <FormLink form="resource" id={id} label="Create a new member" />}
      {kind === "group" && <FormLink form="member" id={id} label="Add or reorder members" />}
      {isFree && kind === "primitive" && (
        <FormLink form="group" id={id} label="Put into a new group" />
      )}
      {isFree && (kind === "primitive" || kind === "group") && (
        <FormLink form="clone" id={id} label="Clone" />
      )}
      {parent?.kind === "group" && (
        <Action
          label="Take out of the group"
          command={["resource", "group", "remove", parent.id, id]}
        />
      )}
      {kind === "group" && <Action label="Ungroup" command={["resource", "ungroup", id]} />}
      {kind === "clone" && <Action label="Unclone" command={["resource", "unclone", id]} />}
      <Action label="Delete" command={[isDevice ? "stonith" : "resource", "delete", id]} />
    </div>
  );
};

const Members: FC<ConfiguredResource> = ({ members }) => (
  <div>
    <h3>{t("Members, in start order")}</h3>
    <ol class="steps">
      {members.map((id) => (
        <li>
          <ResourceLink id={id} />
        </li>
      ))}
    </ol>
  </div>
);

const Operations: FC<ConfiguredResource> = ({ operations }) => (
  <div>
    <h3>{t("Operations")}</h3>
    <Table
      heads={["Operation", "Interval", "Timeout", "Options"]}
      rows={operations.map(({ name, options: { interval = "", timeout = "", ...rest } }) => [
        translated(name),
        /^0\D*$/.test(interval) ? "" : interval,
        timeout,
        <Said
          text={Object.entries(rest)
            .map((pair) => pair.join("="))
            .join(" ")}
        />,
      ])}
    />
  </div>
);
