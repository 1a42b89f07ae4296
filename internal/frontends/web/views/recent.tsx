import type { FC } from "hono/jsx";
import type { Overview } from "../../../reports/status/mod.ts";
import { t } from "../frame.ts";
import { Card, Explained, Time } from "../parts.tsx";
import { Downtimes } from "./downtimes.tsx";

const MOST_INCIDENTS = 3;
const MOST_ABSENCES = 3;

/** The incidents of the last 24 hours. If there was none, their place is kept, so that the first one does not take the focus from what follows. */
export const Recent: FC<{ overview: Overview }> = ({ overview, overview: { recent = [] } }) =>
  recent.length === 0 ? (
    <div hidden />
  ) : (
    <Card title={t("Last 24 hours")}>
      <ol class="list">
        {recent.slice(0, MOST_INCIDENTS).map(({ atMs, cause, absences, services, messages }) => (
          <li class="entry">
            <span class="faint">
              <Time ms={atMs} />
            </span>
            <div class="stack">
              <Explained text={messages?.cause ?? cause} />
              <Downtimes overview={overview} absences={services ?? absences} most={MOST_ABSENCES} />
            </div>
          </li>
        ))}
      </ol>
      {overview.recentLacks && (
        <p class="faint">
          {t(
            "No answer from {0}, so outages may be missing or too short.",
            overview.recentLacks.join(", "),
          )}
        </p>
      )}
      <a href="/ui/timeline">
        {recent.length > MOST_INCIDENTS
          ? t("{0} more", recent.length - MOST_INCIDENTS)
          : t("What happened, and why")}
      </a>
    </Card>
  );
