import type { Child, FC } from "hono/jsx";
import { Problem, type Timeline } from "../../status/mod.ts";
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
  Refused,
  Time,
} from "../parts.tsx";

const PERIODS = [
  [1, "Last hour"],
  [24, "Last day"],
  [168, "Last week"],
] as const;
const MOST_OUTAGES = 20;
const MOST_ABSENCES = 10;
const SHOWN_EVENTS = 12;

export const TimelineView: FC<{ hours: number; timeline: Timeline | Problem }> = ({
  hours,
  timeline,
}) => (
  <Page title={t("Timeline")}>
    <div class="row spread">
      <h1>{t("What happened, and why")}</h1>
      <div class="row">
        {PERIODS.map(([each, name]) => (
          <a
            class="button"
            href={`?hours=${each}`}
            aria-current={each === hours ? "true" : undefined}
          >
            {t(name)}
          </a>
        ))}
        <IncidentButton />
      </div>
    </div>
    {timeline instanceof Problem ? (
      <Refused problem={timeline.body} />
    ) : (
      <Happenings {...timeline} events={timeline.events.filter(({ kind }) => kind !== "log")} />
    )}
  </Page>
);

const Happenings: FC<Timeline> = ({ outages, events, remarks, messages }) => (
  <>
    <Card title={t("Outages")}>
      {outages.length === 0 ? (
        <p class="faint">{t("This node has no record of an outage in this period.")}</p>
      ) : (
        <ul class="list">{outages.slice(0, MOST_OUTAGES).map(outage)}</ul>
      )}
      {outages.length > MOST_OUTAGES && (
        <small>{t("{0} more", outages.length - MOST_OUTAGES)}</small>
      )}
      {(messages?.remarks ?? remarks).map((text) => (
        <small>
          <Explained text={text} />
        </small>
      ))}
    </Card>
    <Card title={t("Events, newest first")}>
      {eventList(events.slice(-SHOWN_EVENTS))}
      {events.length > SHOWN_EVENTS && (
        <details>
          <summary class="faint">{t("{0} more", events.length - SHOWN_EVENTS)}</summary>
          {eventList(events.slice(0, -SHOWN_EVENTS))}
        </details>
      )}
    </Card>
  </>
);

function outage({ atMs, absences, messages, ...texts }: Timeline["outages"][number]): Child {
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
        {absences.slice(0, MOST_ABSENCES).map((absence) => (
          <Downtime {...absence} />
        ))}
        {absences.length > MOST_ABSENCES && (
          <small>{t("{0} more", absences.length - MOST_ABSENCES)}</small>
        )}
        <div class="faint">
          <Explanations texts={response.slice(0, MOST_ABSENCES)} />
        </div>
        <Explanations texts={remedy} />
        <LogLink label="The log at that time" atMs={atMs} />
      </div>
    </li>
  );
}

export const Downtime: FC<Timeline["outages"][number]["absences"][number]> = ({
  service,
  fromMs,
  toMs,
  before,
  after,
  mayRun,
  deletedMs,
  endUnseen,
}) => (
  <p class="row">
    {deletedMs !== undefined ? (
      <Chip tone="warning">{t("deleted")}</Chip>
    ) : toMs === null ? (
      <Chip tone="critical">{mayRun ? t("may still run") : t("still down")}</Chip>
    ) : (
      <Chip tone="warning">
        {t(endUnseen ? "down for at least {0}" : "down for {0}", duration(toMs - fromMs))}
      </Chip>
    )}
    {service}
    <span class="faint">
      {before}
      {after && after !== before && ` → ${after}`}
    </span>
  </p>
);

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
