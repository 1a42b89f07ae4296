/** The past: first its picture, then the story of each outage, then every event. */
import type { Child, FC } from "hono/jsx";
import {
  type Lanes,
  laneKey,
  outagesIn,
  parseLanes,
  shareOf,
} from "../../../reports/availability/mod.ts";
import {
  type History,
  type Overview,
  Problem,
  type Timeline,
} from "../../../reports/status/mod.ts";
import { t, translated } from "../frame.ts";
import { Page } from "../layout.tsx";
import {
  Card,
  Chip,
  duration,
  Explained,
  Explanations,
  IncidentButton,
  LogLink,
  NodeLink,
  Pages,
  pageOf,
  Refused,
  Search,
  type Selection,
  ServiceLink,
  Time,
} from "../parts.tsx";
import { Downtimes, serviceOf } from "./downtimes.tsx";
import { matches } from "./home.tsx";
import { Picture, type Row } from "./lanes.tsx";
import { shareText } from "./service-parts.tsx";

const PERIODS = [
  [1, "Last hour"],
  [24, "Last day"],
  [168, "Last week"],
  [720, "Last 30 days"],
  [8760, "Last year"],
] as const;
const MOST_LANES = 15;
const MOST_OUTAGES = 20;
const SHOWN_OUTAGES = 5;
const MOST_ABSENCES = 10;
/** The record and the events date one outage within this time. */
const SLACK_MS = 2_000;

/** `at` and `lane` name the outage whose story is open. */
type Props = Selection & {
  overview: Overview;
  hours: number;
  at?: number | undefined;
  lane: string;
  timeline: Timeline | Problem;
  history: History | Problem;
};

export const TimelineView: FC<Props> = (props) => {
  const { overview, hours, find, timeline, history } = props;
  const lanes: Lanes = (!(history instanceof Problem) && parseLanes(history.lanes)) || new Map();
  return (
    <Page title={t("Timeline")}>
      <div class="row spread">
        <h1>{t("What happened, and why")}</h1>
        <div class="row">
          {PERIODS.map(([each, name]) => (
            <a
              class="button"
              href={`?${new URLSearchParams({ hours: String(each), find })}`}
              aria-current={each === hours ? "true" : undefined}
            >
              {t(name)}
            </a>
          ))}
        </div>
      </div>
      {history instanceof Problem ? (
        <Refused problem={history.body} />
      ) : (
        <Availability {...props} history={history} lanes={lanes} />
      )}
      <Story {...props} lanes={lanes} />
      {timeline instanceof Problem ? (
        <Refused problem={timeline.body} />
      ) : (
        <Happenings overview={overview} timeline={timeline} isCut={hours > 168} />
      )}
    </Page>
  );
};

const Availability: FC<Props & { history: History; lanes: Lanes }> = (props) => {
  const { overview, history, lanes, hours, find, at } = props;
  const kept = { hours: String(hours) };
  const states = new Map(overview.services.map((each) => [each.name, each]));
  const found = history.services.filter(({ name }) =>
    states.has(name) ? matches(states.get(name)!, find) : name.includes(find),
  );
  const shown = pageOf(found, props.page, MOST_LANES);
  const row = (key: string, label: Child): Row => ({
    label,
    lane: lanes.get(key) ?? [],
    storyAt: (atMs) =>
      `?${new URLSearchParams({ ...kept, find, page: String(shown.page), lane: key, at: String(atMs) })}#story`,
  });
  const services = shown.items.map(({ name, ...figures }) => ({
    ...row(laneKey("service", name), states.has(name) ? <ServiceLink name={name} /> : name),
    figure: shareText(shareOf(figures)),
  }));
  const nodes = overview.nodes
    .filter(({ type }) => type === "member")
    .map(({ name }) => row(laneKey("node", name), <NodeLink name={name} />));
  // A young record would fill only the picture's edge.
  const firstMs = Math.min(...lanes.values().map((lane) => lane[0]?.fromMs ?? Infinity));
  const period = { fromMs: String(history.fromMs), toMs: String(history.toMs) };
  return (
    <Card title={t("Availability")}>
      {(history.services.length > MOST_LANES || find !== "") && (
        <Search find={find} label="Find a service" kept={kept} />
      )}
      <Picture
        period={{ fromMs: Math.min(firstMs, history.toMs - 60_000), toMs: history.toMs }}
        groups={[services, nodes]}
        openMs={at}
      />
      <Pages {...shown} find={find} kept={kept} />
      {history.unanswered.map(({ node }) => (
        <small>
          {t("{0} has not answered. What only it has seen lately counts as not observed.", node)}
        </small>
      ))}
      <div class="row">
        <a class="button" href={`/ui/availability?${new URLSearchParams(period)}`}>
          {t("Download for a spreadsheet")}
        </a>
        <IncidentButton />
      </div>
    </Card>
  );
};

/** The record has the outage for a year. While the events still reach back to it, they tell more. */
const Story: FC<Props & { lanes: Lanes }> = ({ overview, timeline, lanes, lane: key, at = -1 }) => {
  const found = outagesIn(lanes.get(key) ?? []).find(
    ({ fromMs, toMs }) => fromMs <= at && at < toMs,
  );
  if (found === undefined) return <div hidden />;
  const { fromMs, toMs, planned, message } = found;
  const name = key.slice(key.indexOf(" ") + 1);
  const isMeant = (each: Timeline["outages"][number]["absences"][number]): boolean =>
    each.fromMs < toMs + SLACK_MS &&
    (each.toMs ?? Infinity) > fromMs - SLACK_MS &&
    (key === laneKey("node", each.before) ||
      key === laneKey("service", serviceOf(overview, each) ?? ""));
  const told =
    timeline instanceof Problem
      ? []
      : timeline.outages.filter((each) => each.absences.some(isMeant));
  return (
    <section id="story" class="card stack">
      <h2>{t("{0} was down for {1}", name, duration(toMs - fromMs))}</h2>
      <p class="row">
        <Chip tone={planned ? "notice" : "critical"}>{t(planned ? "planned" : "fault")}</Chip>
        <span class="faint">
          <Time ms={fromMs} /> – <Time ms={toMs} />
        </span>
      </p>
      {told.length === 0 ? (
        <Explanations texts={[message]} />
      ) : (
        <ul class="list">{told.slice(0, SHOWN_OUTAGES).map((each) => outage(each, overview))}</ul>
      )}
    </section>
  );
};

const Happenings: FC<{ overview: Overview; timeline: Timeline; isCut: boolean }> = ({
  overview,
  timeline: { outages, events, remarks, messages },
  isCut,
}) => {
  const list = (some: Timeline["outages"]): Child => (
    <ul class="list">{some.map((each) => outage(each, overview))}</ul>
  );
  const shownEvents = events.filter(({ kind }) => kind !== "log");
  return (
    <Card title={t(isCut ? "Outages of the last week" : "Outages")}>
      {outages.length === 0 && <p class="faint">{t("No outage is recorded in this period.")}</p>}
      {list(outages.slice(0, SHOWN_OUTAGES))}
      {outages.length > SHOWN_OUTAGES && (
        <details>
          <summary class="faint">{t("{0} more", outages.length - SHOWN_OUTAGES)}</summary>
          {list(outages.slice(SHOWN_OUTAGES, MOST_OUTAGES))}
        </details>
      )}
      {(messages?.remarks ?? remarks).map((text) => (
        <small>
          <Explained text={text} />
        </small>
      ))}
      <details>
        <summary class="faint">{t("Events, newest first")}</summary>
        {eventList(shownEvents)}
      </details>
    </Card>
  );
};

function outage(
  { atMs, absences, services, messages, ...texts }: Timeline["outages"][number],
  overview: Overview,
): Child {
  const { cause, response, remedy } = messages ?? texts;
  return (
    <li class="entry">
      <span class="faint">
        <Time ms={atMs} />
      </span>
      <div class="stack">
        {cause && (
          <h3>
            <Explained text={cause} />
          </h3>
        )}
        <Downtimes
          overview={overview}
          absences={services?.length ? services : absences}
          most={MOST_ABSENCES}
        />
        <div class="faint">
          <Explanations texts={response.slice(0, MOST_ABSENCES)} />
        </div>
        <Explanations texts={remedy} />
        <LogLink label="The log at that time" atMs={atMs} />
      </div>
    </li>
  );
}

function eventList(events: Timeline["events"]): Child {
  return (
    <ol class="list events">
      {events.toReversed().map(({ atMs, kind, text, message }) => (
        <li class="entry" data-kind={kind}>
          <p class="faint row">
            <Time ms={atMs} />
            {translated(kind)}
          </p>
          <Explained text={message ?? text} />
        </li>
      ))}
    </ol>
  );
}
