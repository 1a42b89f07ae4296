import type { Duration, Forecast, ForecastOutage, ForecastStep } from "./types.ts";

/** A heading with its lines; nothing where there are none. */
export function paragraph(heading: string, lines: readonly string[]): string[] {
  return lines.length === 0 ? [] : [heading, ...lines.map((line) => `  ${line}`)];
}

/** Steps, outages and warnings as paragraphs. */
export function forecastParagraphs({ steps, outages, warnings }: Forecast): string[][] {
  const caused = steps.filter(({ anyway }) => !anyway).map(stepText);
  const due = steps.filter(({ anyway }) => anyway).map(stepText);
  const nothing = `The cluster would do nothing${due.length === 0 ? "" : " else"}.`;
  return [
    paragraph("With or without this command, the cluster is about to:", due),
    caused.length === 0 ? [nothing] : paragraph("The cluster would then:", caused),
    paragraph("Services that would be stopped:", [...new Set(outages.map(outageText))]),
    warnings.map((warning) => `Warning: ${warning}`),
  ];
}

function stepText({ action, resource, node }: ForecastStep): string {
  return resource === null ? `${action} node ${node}` : `${action} ${resource} on ${node}`;
}

function outageText({
  resource,
  part,
  from,
  duration,
  returnsAs,
  commitsWait,
}: ForecastOutage): string {
  if (commitsWait)
    return `${resource}, whose commits would wait ${duration === null ? "until a standby is back" : rangeText(duration)}`;
  const which = {
    service: "",
    instance: ` its instance on ${from},`,
    promoted: ` as promoted on ${from},`,
  }[part];
  const started = part === "promoted" ? "promoted" : "started";
  if (returnsAs !== undefined) return `${resource},${which} until it is ${started} as ${returnsAs}`;
  const never = `and not ${started} again`;
  return `${resource},${which} ${duration === null ? never : rangeText(duration)}`;
}

function rangeText({ expectedMs, longestMs }: Duration): string {
  const [least, most] = [Math.floor(expectedMs / 1000), Math.ceil(longestMs / 1000)];
  return `for ${least === 0 ? "under 1" : least} s (by the times on record) to ${most} s (by the timeouts)`;
}
