import type { Child, FC } from "hono/jsx";
import type { Configuration, Overview } from "../../../reports/status/mod.ts";
import { BOX, type Box, Dependencies, type Link, type Picture } from "../dependencies.ts";
import { t } from "../frame.ts";
import { Page } from "../layout.tsx";
import { addressOf, Pages, pageOf, Search, type Selection } from "../parts.tsx";
import type { Tone } from "../summary.ts";

const PICTURES_OF_A_PAGE = 10;
const LONGEST_NAME = 21;
/** Links of different kinds between the same boxes run beside each other. */
const OFFSETS = { order: -5, together: 5, apart: 5 } as const;
const SIGNS: Partial<Record<Tone, string>> = { ok: "✓", critical: "✕", notice: "–" };

export const DependenciesView: FC<
  { overview: Overview; configuration: Configuration } & Selection
> = ({ overview, configuration, ...selection }) => {
  const dependencies = new Dependencies(configuration);
  const find = selection.find.toLowerCase();
  const matching = new Set(
    configuration.resources
      .filter(({ id }) => id.toLowerCase().includes(find))
      .map(({ id }) => dependencies.top(id)),
  );
  const all = dependencies.clusters();
  const found = all.flatMap((ids) => {
    const match = ids.find((id) => matching.has(id));
    return match === undefined ? [] : [dependencies.connected(match)];
  });
  const shown = pageOf(found, selection.page, PICTURES_OF_A_PAGE);
  return (
    <Page title={t("What depends on what")}>
      <h1>{t("What depends on what")}</h1>
      <section class="card stack">
        {all.flat().length > PICTURES_OF_A_PAGE && <Search find={selection.find} />}
        {found.length === 0 ? (
          <p class="faint">{t("No constraint ties two resources together.")}</p>
        ) : (
          <Legend />
        )}
        {shown.items.map((ids) => (
          <DependencyPicture picture={dependencies.picture(ids)} overview={overview} />
        ))}
        <Pages {...shown} find={selection.find} />
      </section>
    </Page>
  );
};

export const Legend: FC = () => (
  <p class="row faint legend">
    <span class="order">{t("starts after")}</span>
    <span class="together">{t("runs with")}</span>
    <span class="apart">{t("runs apart from")}</span>
    <span>{t("An arrow points at the resource that depends on the other.")}</span>
  </p>
);

export const DependencyPicture: FC<{ picture: Picture; overview: Overview; chosen?: string }> = ({
  picture,
  overview,
  chosen,
}) => {
  const { boxes, links, width, height, leftOut } = picture;
  const byId = new Map(boxes.map((box) => [box.id, box]));
  return (
    <div class="scroll">
      <svg class="dependencies" width={width} height={height} viewBox={`0 0 ${width} ${height}`}>
        <title>{t("What depends on what")}</title>
        {links.map((link) => arrow(link, byId.get(link.from)!, byId.get(link.to)!))}
        {boxes.map((each) => box(each, toneOf(each.id, overview), each.id === chosen))}
      </svg>
      {leftOut > 0 && <small>{t("{0} more", leftOut)}</small>}
    </div>
  );
};

function toneOf(id: string, { resources }: Overview): Tone {
  const wanted = resources.filter(
    (each) => (each.id === id || each.parents[0] === id) && !each.disabled,
  );
  if (wanted.length === 0) return "notice";
  return wanted.every(({ serving }) => serving) ? "ok" : "critical";
}

function short(name: string): string {
  return name.length > LONGEST_NAME ? `${name.slice(0, LONGEST_NAME - 1)}…` : name;
}

function box({ id, members, x, y, height }: Box, tone: Tone, isChosen: boolean): Child {
  const isCut = members.length > BOX.members;
  const lines = isCut
    ? [...members.slice(0, BOX.members - 1), t("{0} more", members.length - BOX.members + 1)]
    : members;
  const baseline = (line: number): number => y + BOX.padding + BOX.line * (line + 0.75);
  return (
    <a href={addressOf("resource", id)} class={isChosen ? `${tone} chosen` : tone}>
      <title>{id}</title>
      <rect x={x} y={y} width={BOX.width} height={height} rx="8" />
      <text x={x + BOX.padding} y={baseline(0)} class="name">
        {SIGNS[tone]} {short(id)}
      </text>
      {lines.map((line, i) => (
        <text x={x + 3 * BOX.padding} y={baseline(i + 1)}>
          {short(line)}
        </text>
      ))}
    </a>
  );
}

function arrow({ kind }: Link, from: Box, to: Box): Child {
  const way = to.x > from.x ? 1 : -1;
  const level = ({ y }: Box): number => y + BOX.padding + BOX.line / 2 + OFFSETS[kind];
  const [x1, y1] = [from.x + (way > 0 ? BOX.width : 0), level(from)];
  const [x2, y2] = [to.x + (way > 0 ? 0 : BOX.width), level(to)];
  const bend = (way * BOX.gapX) / 2;
  // A link that passes other columns runs in the gap above the box that it leads to.
  const lane = to.y - BOX.gapY / 2 + OFFSETS[kind] / 2;
  const curve = (xa: number, ya: number, yb: number): string =>
    `C${xa + bend} ${ya} ${xa + bend} ${yb} ${xa + 2 * bend} ${yb}`;
  const isLong = Math.abs(x2 - x1) > BOX.gapX;
  const line = isLong
    ? `${curve(x1, y1, lane)}H${x2 - 2 * bend}${curve(x2 - 2 * bend, lane, y2)}`
    : curve(x1, y1, y2);
  const words = {
    order: "{0} starts after {1}",
    together: "{0} runs with {1}",
    apart: "{0} runs apart from {1}",
  } as const;
  return (
    <g class={kind}>
      <title>{t(words[kind], to.id, from.id)}</title>
      <path d={`M${x1} ${y1}${line}`} />
      <polygon points={`${x2},${y2} ${x2 - 8 * way},${y2 - 4} ${x2 - 8 * way},${y2 + 4}`} />
    </g>
  );
}
