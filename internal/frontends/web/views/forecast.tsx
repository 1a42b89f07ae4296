import type { Child, FC, PropsWithChildren } from "hono/jsx";
import type { Forecast } from "../../../reports/status/mod.ts";
import { t, translated } from "../frame.ts";
import { Card, Chip, duration, Said, Sentences, Table, Verdict } from "../parts.tsx";
import type { Tone } from "../summary.ts";

type Outage = Forecast["outages"][number];

/** Longer lists are folded, so that the button of a dry run stays within reach. */
const UNFOLDED = 15;

export const ForecastView: FC<{ forecast: Forecast; isDangerous?: boolean }> = ({
  forecast,
  isDangerous,
}) => {
  const { steps, outages, warnings, unknowns } = forecast;
  const [tone, text] = gist(forecast);
  const table = (some: Outage[]): Child => (
    <Table
      heads={["Resource", "Node", "Duration"]}
      rows={some.map((outage) => outageRow(outage, forecast))}
    />
  );
  return (
    <>
      <Verdict tone={isDangerous && tone === "ok" ? "notice" : tone}>
        <h2>{text}</h2>
        <Sentences texts={warnings} />
        <Unknowns texts={unknowns} />
      </Verdict>
      {steps.length + outages.length > 0 && (
        <div class="columns">
          <Card title={t("Outages")}>
            {table(outages.slice(0, UNFOLDED))}
            <Rest count={outages.length}>{table(outages.slice(UNFOLDED))}</Rest>
            {outages.length > 0 && (
              <small>
                {t(
                  "The shorter time is based on earlier runs of the operations, the longer on their timeouts.",
                )}
              </small>
            )}
          </Card>
          <Card title={t("What the cluster would do")}>
            {steps.length === 0 ? (
              <p class="faint">{t("None")}</p>
            ) : (
              <ol class="steps">{steps.slice(0, UNFOLDED).map(step)}</ol>
            )}
            <Rest count={steps.length}>
              <ol class="steps" start={UNFOLDED + 1}>
                {steps.slice(UNFOLDED).map(step)}
              </ol>
            </Rest>
          </Card>
        </div>
      )}
    </>
  );
};

const Rest: FC<PropsWithChildren<{ count: number }>> = ({ count, children }) =>
  count > UNFOLDED ? (
    <details>
      <summary class="faint">{t("{0} more", count - UNFOLDED)}</summary>
      {children}
    </details>
  ) : null;

export const Unknowns: FC<{ texts: string[] }> = ({ texts }) => (
  <>
    {texts.map((text) => (
      <small>
        {t("Not predicted:")} <Said text={text} />
      </small>
    ))}
  </>
);

/** Whether the service itself is away: a clone is when no instance is left. */
function isWhole({ resource, part }: Outage, { placement }: Forecast): boolean {
  return (
    part !== "instance" ||
    !placement.some((each) => each.resource === resource && each.nodes.length > 0)
  );
}

function gist(forecast: Forecast): [Tone, string] {
  const { outages, steps, warnings, twice } = forecast;
  if (twice) return ["critical", t("{0} would run twice", listed(twice))];
  const whole = outages.filter((outage) => isWhole(outage, forecast));
  const lost = whole.filter(({ to }) => to === null);
  if (lost.length > 0) return ["critical", t("{0} would stay down", named(lost))];
  if (whole.length > 0)
    return ["warning", t("{0} would be interrupted and come back", named(whole))];
  if (outages.length > 0) return ["warning", t("Instances of {0} would stop", named(outages))];
  return [
    warnings.length > 0 ? "notice" : "ok",
    t(steps.length > 0 ? "No service would be interrupted" : "Nothing would start or stop"),
  ];
}

function named(outages: Outage[]): string {
  return listed([...new Set(outages.map(({ resource }) => resource))]);
}

function listed(ids: string[]): string {
  return ids.length > 3 ? t("{0} resources", ids.length) : ids.join(", ");
}

function outageRow(outage: Outage, forecast: Forecast): Child[] {
  const { resource, part, from, to, duration: away } = outage;
  return [
    <>
      {resource}
      {part !== "service" && <small>{t(part)}</small>}
    </>,
    to === null || to === from ? from : `${from} → ${to}`,
    away === null ? (
      <Chip tone={isWhole(outage, forecast) ? "critical" : "notice"}>{t("stays down")}</Chip>
    ) : (
      t("{0} to {1}", duration(away.expectedMs), duration(away.longestMs))
    ),
  ];
}

function step({ action, resource, node, anyway }: Forecast["steps"][number]): Child {
  return (
    <li>
      {resource === null
        ? `${translated(action)} ${node}`
        : t("{0} {1} on {2}", translated(action), resource, node)}
      {anyway && <span class="faint"> {t("(also without this change)")}</span>}
    </li>
  );
}
