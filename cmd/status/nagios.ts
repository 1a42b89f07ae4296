/** The output of a monitoring plugin: the verdict and figures in the first line, and then one line for each finding. */
import { printable } from "../../internal/foundations/base/mod.ts";
import { headline, tallies } from "../../internal/frontends/web/mod.ts";
import { type Overview, rowOf, verdictOf } from "../../internal/reports/status/mod.ts";

/** NRPE passes on only a few thousand characters. */
const MOST_FINDINGS = 20;
const LONGEST_LINE = 200;

export function nagiosLines(overview: Overview): string[] {
  const { name, engine, findings } = overview;
  const work = findings.filter((each) => rowOf(each)?.cause === "planned-work");
  const summary = [headline(overview), ...work.map(({ text }) => text)].join("; ");
  const figures = Object.entries(tallies(overview)).map(
    ([what, [now, all]]) => `${what}=${now};;;0;${all}`,
  );
  const first = plain(`${verdictOf(overview).toUpperCase()} - ${name && `${name}: `}${summary}`);
  return [
    engine === "running" ? `${first} | ${figures.join(" ")}` : first,
    ...findings
      .slice(0, MOST_FINDINGS)
      .map(({ severity, text, detail }) =>
        plain(`${severity}: ${text}${detail && ` (${detail})`}`),
      ),
    ...(findings.length > MOST_FINDINGS ? [`and ${findings.length - MOST_FINDINGS} more`] : []),
  ];
}

/** A vertical bar would begin the figures. */
function plain(text: string): string {
  return printable(text, LONGEST_LINE).replaceAll("|", "/");
}
