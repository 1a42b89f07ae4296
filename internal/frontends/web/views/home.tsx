import type { FC } from "hono/jsx";
import type { Overview, ServiceState } from "../../../reports/status/mod.ts";
import { t } from "../frame.ts";
import { Page } from "../layout.tsx";
import {
  FormLink,
  NodeLink,
  Pages,
  pageOf,
  Search,
  type Selection,
  ServiceLink,
  StateChip,
  Verdict,
} from "../parts.tsx";
import { counts, headline, machines } from "../summary.ts";
import { Findings } from "./findings.tsx";
import { Recent } from "./recent.tsx";
import { Addresses, Days, Places, ServiceChip } from "./service-parts.tsx";

/** These keep the first view small, however large the cluster. */
const MOST_ROWS = 25;
const MOST_NODES = 24;
const ROWS_WITHOUT_SEARCH = 12;

type Props = { overview: Overview } & Selection;

export const HomeView: FC<Props> = ({ overview, ...selection }) => (
  <Page title={headline(overview)}>
    <Verdict tone={overview.verdict}>
      <h1>{headline(overview)}</h1>
      <p class="faint row counts">
        {counts(overview).map((count) => (
          <span>{count}</span>
        ))}
      </p>
      {overview.ring?.device?.survives && <p class="faint">{t(overview.ring.device.survives)}</p>}
    </Verdict>
    <Findings findings={overview.findings} />
    {overview.engine === "running" && <Services overview={overview} {...selection} />}
    <Recent overview={overview} />
  </Page>
);

/** A service matches by its name, a part, an address, or a node where it is active. */
export function matches(
  { name, resources, addresses, nodes }: ServiceState,
  find: string,
): boolean {
  const words = [name, ...resources, ...addresses.map(({ ip }) => ip ?? ""), ...nodes];
  return words.join(" ").toLowerCase().includes(find.toLowerCase());
}

/** As configured, so that rows stay in place. Where not all fit, those in trouble come first. */
function troubledFirst<T>(all: T[], room: number, isWell: (each: T) => boolean): T[] {
  return all.length <= room ? all : all.toSorted((a, b) => +isWell(a) - +isWell(b));
}

const Services: FC<Props> = ({ overview, find, page }) => {
  const { services, days } = overview;
  const found = services.filter((each) => matches(each, find));
  const inOrder = troubledFirst(found, MOST_ROWS, ({ state }) => state !== "down");
  const shown = pageOf(inOrder, page, MOST_ROWS);
  const nodes = troubledFirst(machines(overview), MOST_NODES, ({ state }) => state === "online");
  return (
    <section class="card stack">
      <div class="row spread">
        <h2>{t("Services")}</h2>
        <small>{t("seen from {0}", overview.seenFrom)}</small>
      </div>
      {services.length > ROWS_WITHOUT_SEARCH && <Search find={find} label="Find a service" />}
      <table class="services" hidden={found.length === 0}>
        <thead>
          <tr>
            {(["Service", "State", "Node", "Address"] as const).map((head) => (
              <th scope="col">{t(head)}</th>
            ))}
            <th scope="col">{days && t("Last 30 days")}</th>
          </tr>
        </thead>
        <tbody>
          {shown.items.map((service) => (
            <tr data-service={service.name}>
              <th scope="row">
                <ServiceLink name={service.name} />
              </th>
              <td>
                <ServiceChip {...service} />
              </td>
              <td>
                <Places {...service} />
              </td>
              <td>
                <Addresses {...service} />
              </td>
              <td>
                <Days overview={overview} name={service.name} />
              </td>
            </tr>
          ))}
        </tbody>
      </table>
      {found.length === 0 && <p class="faint">{t("No services")}</p>}
      <Pages {...shown} find={find} />
      <div class="row spread nodes">
        <p class="row">
          {nodes.slice(0, MOST_NODES).map(({ name, state }) => (
            <span>
              <NodeLink name={name} /> <StateChip state={state} />
            </span>
          ))}
          {nodes.length > MOST_NODES && (
            <a href="/ui/resources">{t("{0} more", nodes.length - MOST_NODES)}</a>
          )}
        </p>
        <FormLink form="service" label="Add a service" />
      </div>
    </section>
  );
};
