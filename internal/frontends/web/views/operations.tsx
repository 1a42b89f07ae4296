import type { FC } from "hono/jsx";
import type { Operation } from "../../../reports/status/mod.ts";
import { t, translated } from "../frame.ts";
import { Card, duration, LogLink, NodeLink, Said, Table, Time } from "../parts.tsx";

const MOST_ROWS = 50;

export const Failures: FC<{ failures: Operation[] }> = ({ failures }) =>
  failures.length === 0 ? null : (
    <Card title={t("Failures")}>
      <ul class="list">
        {failures
          .slice(0, MOST_ROWS)
          .map(({ at, durationMs, resource, node, action, result, reason }) => (
            <li class="entry">
              <span class="faint">
                <Time ms={at} />
              </span>
              <div class="stack">
                <p>
                  {t("{0} of {1} on {2}", translated(action), resource, node)}:{" "}
                  <Said text={result} />
                </p>
                {reason && (
                  <pre>
                    <Said text={reason} />
                  </pre>
                )}
                <LogLink
                  label="The service's whole output, and the log"
                  atMs={at}
                  durationMs={durationMs}
                  node={node}
                  resource={resource}
                />
              </div>
            </li>
          ))}
      </ul>
    </Card>
  );

export const History: FC<{ history: Operation[] }> = ({ history }) => (
  <Card title={t("History")}>
    <Table
      heads={["Time", "Resource", "Operation", "Node", "Result", "Duration"]}
      rows={history
        .slice(0, MOST_ROWS)
        .map((each) => [
          <Time ms={each.at} />,
          each.resource,
          translated(each.action),
          <NodeLink name={each.node} />,
          <Said text={each.result} />,
          duration(each.durationMs),
        ])}
    />
  </Card>
);
