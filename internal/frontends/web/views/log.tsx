import type { FC } from "hono/jsx";
import { printable } from "../../../foundations/base/mod.ts";
import {
  type LogExcerpt,
  type LogRequest,
  type Overview,
  Problem,
} from "../../../reports/status/mod.ts";
import { t } from "../frame.ts";
import { Page } from "../layout.tsx";
import { Card, IncidentButton, logAddress, Refused, Said, Time } from "../parts.tsx";
import { machines } from "../summary.ts";

export const LogView: FC<{
  overview: Overview;
  request: LogRequest;
  log: LogExcerpt | Problem;
}> = ({ overview, request, log }) => {
  const { node, fromMs, toMs, resource } = request;
  const lengthMs = toMs - fromMs;
  const shifted = (byMs: number): string =>
    logAddress({ ...request, fromMs: fromMs + byMs, toMs: toMs + byMs });
  const title = t("Log of {0}", node || overview.seenFrom);
  return (
    <Page title={title}>
      <div class="row spread">
        <div>
          <h1>{title}</h1>
          <p class="faint">
            <Time ms={fromMs} /> – <Time ms={toMs} />
          </p>
        </div>
        <IncidentButton />
      </div>
      <p class="row">
        <a class="button" href={shifted(-lengthMs)}>
          {t("Earlier")}
        </a>
        <a class="button" href={shifted(lengthMs)}>
          {t("Later")}
        </a>
        {machines(overview).map(({ name }) => (
          <a
            class="button"
            href={logAddress({ ...request, node: name })}
            aria-current={name === (node || overview.seenFrom) ? "true" : undefined}
          >
            {name}
          </a>
        ))}
      </p>
      {log instanceof Problem ? (
        <Refused problem={log.body} />
      ) : (
        <Excerpt log={log} resource={resource} />
      )}
    </Page>
  );
};

const Excerpt: FC<{ log: LogExcerpt; resource: string }> = ({
  log: { lines, leftOut, output, outputProblems },
  resource,
}) => (
  <>
    {resource !== "" && (
      <Card title={t("What {0} and its agent printed", resource)}>
        {outputProblems.map((problem) => (
          <p>
            {t("Some lines cannot be read:")} <Said text={problem} />
          </p>
        ))}
        {output.length === 0 ? (
          <p class="faint">{t("No lines were found for this period.")}</p>
        ) : (
          <pre lang="en">{output.map((line) => printable(line)).join("\n")}</pre>
        )}
      </Card>
    )}
    <Card title={t("All lines of this period")}>
      {lines.length === 0 && <p class="faint">{t("None")}</p>}
      <ol class="log">
        {lines.map(({ atMs, level, text }) => (
          <li data-level={level}>
            <Time ms={atMs} /> <span>{level}</span> <Said text={text} />
          </li>
        ))}
      </ol>
      {leftOut > 0 && <small>{t("{0} more", leftOut)}</small>}
    </Card>
  </>
);
