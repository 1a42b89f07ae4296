import type { FC } from "hono/jsx";
import {
  absent,
  type Forecast,
  type Overview,
  Problem,
  Supposition,
} from "../../../reports/status/mod.ts";
import { type Phrase, t } from "../frame.ts";
import { Page } from "../layout.tsx";
import { Card, Refused } from "../parts.tsx";
import { machines } from "../summary.ts";
import { ForecastView } from "./forecast.tsx";
import { ProblemView } from "./problem.tsx";

const EVENTS: Record<Supposition["event"], [label: Phrase, question: Phrase]> = {
  "node-dies": ["A node dies", "What if {0} dies?"],
  "resource-fails": ["A resource fails", "What if {0} fails?"],
  standby: ["A node goes on standby", "What if {0} goes on standby?"],
  "node-stops": ["A node shuts down", "What if {0} shuts down?"],
  "link-cut": ["A link is cut", "What if {0} loses link {1}?"],
};

type Props = {
  overview: Overview;
  supposition: Supposition | null;
  forecast: Forecast | Problem | null;
};

export const WhatIfView: FC<Props> = ({ overview, supposition, forecast }) => {
  if (overview.engine !== "running") return <ProblemView problem={absent(overview.engine).body} />;
  const title = supposition
    ? t(EVENTS[supposition.event][1], supposition.subject, supposition.link)
    : t("What if");
  return (
    <Page title={title}>
      <div>
        <h1>{title}</h1>
        <p class="faint">
          {t(
            "The scheduler simulates the event on a copy of the CIB. Nothing happens to the cluster.",
          )}
          {supposition?.event === "node-dies" &&
            ` ${t("The times are for a node that falls silent but still has power, as when it hangs.")}`}
        </p>
      </div>
      {forecast instanceof Problem ? (
        <Refused problem={forecast.body} />
      ) : (
        forecast && <ForecastView forecast={forecast} />
      )}
      <Card title={t("Suppose that…")}>
        <ul class="list">
          {Supposition.shape.event.options.map((event) => (
            <Question event={event} overview={overview} chosen={supposition?.subject} />
          ))}
        </ul>
      </Card>
    </Page>
  );
};

const Question: FC<{
  event: Supposition["event"];
  overview: Overview;
  chosen: string | undefined;
}> = ({ event, overview, chosen }) => {
  const subjects =
    event === "resource-fails"
      ? overview.resources.map(({ id }) => id)
      : machines(overview).map(({ name }) => name);
  return (
    <li class="entry question">
      <label for={event}>{t(EVENTS[event][0])}</label>
      <form class="row" action="/ui/what-if" aria-label={t(EVENTS[event][0])}>
        <select id={event} name="subject" required>
          {subjects.map((each) => (
            <option selected={each === chosen}>{each}</option>
          ))}
        </select>
        {event === "link-cut" && (
          <select name="link" aria-label={t("Link")}>
            {overview.ring?.links.map(({ link }) => (
              <option value={link}>
                {t("Link")} {link}
              </option>
            ))}
          </select>
        )}
        <button type="submit" name="event" value={event}>
          {t("Show")}
        </button>
      </form>
    </li>
  );
};
