/**
 * The timeline's picture: a lane for each service and node. Positions are percentages, so it fits any width and its
 * letters keep their size. Each state has a shape of its own, and needs no colour.
 */
import type { Child, FC } from "hono/jsx";
import { isDown, type Lane, outagesIn, type Span } from "../../../reports/availability/mod.ts";
import { inLanguage, type Phrase, t } from "../frame.ts";
import { duration, Time } from "../parts.tsx";

type Period = { fromMs: number; toMs: number };

export interface Row {
  label: Child;
  figure?: string;
  lane: Lane;
  /** The address of the story of the outage that began then. */
  storyAt(atMs: number): string;
}

/** In percent of the lane. A second in a year is still seen, and can be clicked. */
const LEAST_WIDTH = 0.7;
/** A node's name is left out of a narrower bar. */
const NAMED_WIDTH = 9;

const LEGEND: [Span["state"], Phrase][] = [
  ["serving", "serves, or is online"],
  ["unplanned", "fault"],
  ["planned", "planned"],
  ["unknown", "not observed"],
];

export const Picture: FC<{ period: Period; groups: Row[][]; openMs?: number | undefined }> = ({
  period,
  groups,
  openMs,
}) => (
  <div class="lanes">
    {groups.map((rows) => (
      <div>
        {rows.map((row) => (
          <div class="lane">
            <span>{row.label}</span>
            <svg aria-label={t("Availability")}>{shapesOf(row, period, openMs)}</svg>
            <span class="faint">{row.figure}</span>
          </div>
        ))}
      </div>
    ))}
    <div class="lane axis">
      <small>
        {[0, 0.5, 1].map((share) => (
          <Time ms={period.fromMs + share * (period.toMs - period.fromMs)} />
        ))}
      </small>
    </div>
    <p class="row legend">
      <svg class="patterns" aria-hidden="true">
        <pattern
          id="stripes"
          width="5"
          height="5"
          patternUnits="userSpaceOnUse"
          patternTransform="rotate(45)"
        >
          <rect width="2" height="5" />
        </pattern>
      </svg>
      {LEGEND.map(([state, name]) => (
        <small>
          <svg aria-hidden="true">{bar(state, 5, 90)}</svg> {t(name)}
        </small>
      ))}
    </p>
  </div>
);

function percent(value: number): string {
  return `${value.toFixed(2)}%`;
}

function bar(state: Span["state"], left: number, width: number): Child {
  const [y, height] = state === "serving" ? [17, 6] : state === "unknown" ? [19, 2] : [2, 24];
  const fill = state === "planned" ? "url(#stripes)" : undefined;
  const [x, end] = [percent(left), percent(left + width)];
  return state === "unknown" ? (
    <line class={state} x1={x} x2={end} y1={y + 1} y2={y + 1} />
  ) : (
    <rect class={state} x={x} width={percent(width)} {...{ y, height, fill }} rx="2" />
  );
}

function shapesOf({ lane, storyAt }: Row, period: Period, openMs?: number): Child[] {
  const placeOf = (ms: number): number =>
    (100 * (ms - period.fromMs)) / (period.toMs - period.fromMs);
  // Spans that are narrower than a pixel join their neighbour, so a lane's size has a limit.
  const calm: { state: Span["state"]; node: string | undefined; left: number; right: number }[] =
    [];
  for (const { state, node, fromMs, toMs } of lane.filter((span) => !isDown(span))) {
    const [left, right, last] = [placeOf(fromMs), placeOf(toMs), calm.at(-1)];
    const isNext = last !== undefined && left - last.right < 0.1;
    if (isNext && ((last.state === state && last.node === node) || right - last.left < 0.2))
      last.right = right;
    else calm.push({ state, node, left, right });
  }
  // Of the outages that would cover each other, a fault is shown before planned work, and a long one before a short one.
  const outages = outagesIn(lane).sort(
    (a, b) => +a.planned - +b.planned || b.toMs - b.fromMs - (a.toMs - a.fromMs),
  );
  const leftOf = ({ fromMs }: Period): number => Math.min(placeOf(fromMs), 100 - LEAST_WIDTH);
  const shown = [
    ...Map.groupBy(outages, (each) => Math.floor(leftOf(each) / LEAST_WIDTH)).values(),
  ];
  return [
    ...calm.flatMap(({ state, node, left, right }) => [
      bar(state, left, right - left),
      node !== undefined && right - left >= NAMED_WIDTH && (
        <svg x={percent(left)} width={percent(right - left)} aria-label={node}>
          <text x="9" y="12">
            {node}
          </text>
        </svg>
      ),
    ]),
    ...shown.toReversed().map(([outage, ...others]) => {
      const { fromMs, toMs, planned, message } = outage!;
      const more = others.length > 0 ? ` (${t("{0} more", others.length)})` : "";
      const label = `${t("down for {0}", duration(toMs - fromMs))}: ${inLanguage(message)}${more}`;
      const width = Math.max(LEAST_WIDTH, placeOf(toMs) - placeOf(fromMs));
      const isOpen = openMs !== undefined && fromMs <= openMs && openMs < toMs;
      return (
        <a href={storyAt(toMs - 1)} aria-label={label} aria-current={isOpen ? "true" : undefined}>
          <title>{label}</title>
          {bar(planned ? "planned" : "unplanned", leftOf(outage!), width)}
        </a>
      );
    }),
  ];
}
