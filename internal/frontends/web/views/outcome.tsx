/** What has come of a change. The page follows it for as long as it is open. */
import type { FC } from "hono/jsx";
import { type Finding, isOfCheck, type Overview } from "../../../reports/status/mod.ts";
import { type Phrase, t } from "../frame.ts";
import { Page } from "../layout.tsx";
import { Verdict } from "../parts.tsx";
import type { Tone } from "../summary.ts";
import { Findings } from "./findings.tsx";

interface Progress {
  /** When the command began. */
  sinceMs: number;
  /** The cluster once it has nothing left to do; null until then. */
  atRest: Overview | null;
}

/** live.js replaces this part alone, from the address that it names. */
export const ChangeOutcome: FC<Progress> = ({ sinceMs, atRest }) => {
  const address = `/ui/outcome?since=${sinceMs}`;
  const findings = atRest === null ? [] : troubleIn(atRest, sinceMs);
  const [tone, headline] = gist(atRest !== null, findings);
  return (
    <div
      id="outcome"
      class="stack"
      aria-live="polite"
      data-address={address}
      data-busy={atRest === null ? "" : undefined}
    >
      <Verdict tone={tone}>
        <h1>{t(headline)}</h1>
        {atRest === null && <a href={address}>{t("Show the outcome")}</a>}
      </Verdict>
      <Findings findings={findings} />
    </div>
  );
};

export const OutcomeView: FC<Progress> = (progress) => (
  <Page title={t("Change")}>
    <ChangeOutcome {...progress} />
  </Page>
);

/** All that is critical now, and the resources that have failed since the change. The CIB dates a failure to the second. */
function troubleIn({ findings, failures }: Overview, sinceMs: number): Finding[] {
  const failed = failures.filter(({ at }) => at > sinceMs - 1000).map(({ resource }) => resource);
  return findings.filter(
    (each) => !isOfCheck(each) && (each.severity === "critical" || failed.includes(each.subject)),
  );
}

function gist(isAtRest: boolean, [gravest]: Finding[]): [Tone, Phrase] {
  if (!isAtRest) return ["notice", "The cluster is carrying out the change"];
  if (gravest === undefined) return ["ok", "Done"];
  return gravest.severity === "critical"
    ? ["critical", "The change was made, but the cluster needs attention"]
    : ["warning", "The change was made, but a resource has failed since"];
}
