/** Every resource, with the nodes on which it is active. */
import type { FC } from "hono/jsx";
import type { Overview, ResourceState } from "../../../reports/status/mod.ts";
import { t } from "../frame.ts";
import { Page } from "../layout.tsx";
import { FormLink, Pages, pageOf, Search, type Selection } from "../parts.tsx";
import { inOrder, machines } from "../summary.ts";
import { type Folding, Matrix } from "./matrix.tsx";

/** These keep the first view small, however large the cluster. */
const MOST_ROWS = 60;
const MOST_CELLS = 900;
const ROWS_WITHOUT_SEARCH = 12;
const ROWS_WITHOUT_FOLDING = 24;
const MOST_OPEN = 20;

/** `open` names the groups that are unfolded, with commas between them. */
type Props = { overview: Overview; open: string } & Selection;

export const ResourcesView: FC<Props> = (props) => (
  <Page title={t("Resources")}>
    <h1>{t("Resources")}</h1>
    <Placement {...props} />
  </Page>
);

/** A resource matches by its name, its group, its agent, or a node where it is active. */
function matches({ id, parents, agent, instances }: ResourceState, find: string): boolean {
  const words = [id, ...parents, agent, ...instances.map(({ node }) => node)];
  return words.join(" ").toLowerCase().includes(find.toLowerCase());
}

const Placement: FC<Props> = ({ overview, find, page, open }) => {
  const nodes = machines(overview);
  const rows = Math.min(MOST_ROWS, Math.ceil(MOST_CELLS / nodes.length));
  const found = inOrder(
    overview.resources.filter((each) => matches(each, find)),
    overview,
    rows,
  );
  const isLong = found.length > ROWS_WITHOUT_FOLDING;
  const entries = [
    ...Map.groupBy(found, (each) => (isLong && each.parents[0]) || each.id).values(),
  ];
  const shown = pageOf(entries, page, rows);
  const opened = open.split(",").filter((id) => id !== "");
  const folding: Folding = {
    isOpen: (id) => opened.includes(id),
    toggle(id) {
      const next = opened.includes(id) ? opened.filter((each) => each !== id) : [...opened, id];
      const query = new URLSearchParams({
        find,
        page: String(shown.page),
        open: next.slice(-MOST_OPEN).join(","),
      });
      return `/ui/resources?${query}#fold-${id}`;
    },
  };
  return (
    <section class="card stack">
      <div class="row spread">
        <h2>{t("What runs where")}</h2>
        <small>{t("seen from {0}", overview.seenFrom)}</small>
      </div>
      {overview.resources.length > ROWS_WITHOUT_SEARCH && <Search find={find} />}
      <Matrix nodes={nodes} resources={shown.items.flat()} folding={isLong ? folding : undefined} />
      {found.length === 0 && (
        <p class="row faint">
          {t("No resources")}
          {find === "" && <FormLink form="resource" label="Add a resource" />}
        </p>
      )}
      <Pages {...shown} find={find} />
    </section>
  );
};
