import { isComplaint } from "../../../foundations/base/mod.ts";
import { propertiesOf } from "../../../foundations/cib/mod.ts";
import {
  type ClusterCopy,
  type Forecast,
  forecastOf,
  forecastParagraphs,
  paragraph,
  reachWarnings,
} from "../../../reports/forecast/mod.ts";
import { unsupportedInUse } from "../cluster/unsupported.ts";
import type { PcsEnvironment } from "../frame/environment.ts";
import type { Output } from "../frame/run.ts";
import { dryRunEnvironment } from "./environment.ts";
import { findingWarnings } from "./findings.ts";
import { lineDiff } from "./lines.ts";
import { objectionsTo } from "./objections.ts";
import { isOnCluster, Trial } from "./trial.ts";

/** All that a command would do. */
export interface Prediction {
  code: number;
  /** Changes of the CIB, a line each. */
  configuration: string[];
  files: { path: string; lines: string[] }[];
  /** What services, other programs and other nodes would be asked for. */
  effects: string[];
  /** Null when the cluster would learn nothing of the command, or ACLs hide a part of it. */
  forecast: Forecast | null;
  /** What cannot be foretold, the forecast's too. */
  unknowns: string[];
}

/** Runs a verb, with all its checks and waits, against a copy of the cluster. The check of the result takes longest. */
export async function predict(
  verb: (env: PcsEnvironment, output: Output) => Promise<number>,
  env: PcsEnvironment,
  output: Output,
  withFindings = true,
): Promise<Prediction> {
  const trial = new Trial(env);
  // "Node: node2 fenced" must not read as if it had happened.
  const marked = (text: string) =>
    trial.hasActed && !isComplaint(text) ? text.replace(/^(?=.)/gm, "(dry run) ") : text;
  const code = await verb(dryRunEnvironment(trial), {
    out: (text) => output.out(marked(text)),
    err: (text) => output.err(marked(text)),
  });
  const forecast = await foresee(trial, withFindings);
  // The last step of a take-over.
  if (trial.changed !== null && endsMaintenance(trial.changed, env))
    for (const text of await unsupportedInUse(env, trial.changed.cib))
      output.err(`Warning: ${text}\n`);
  const files = trial.files.map(({ path, before, after }) => ({
    path,
    lines: lineDiff(before, after),
  }));
  return {
    code,
    configuration: await trial.configurationLines(),
    files: files.filter(({ lines }) => lines.length > 0),
    effects: [...trial.effects],
    forecast,
    unknowns: [...trial.unknowns, ...answerDoubts(trial, forecast), ...(forecast?.unknowns ?? [])],
  };
}

function endsMaintenance({ original, cib }: ClusterCopy, { nowMs }: PcsEnvironment): boolean {
  const [before, after] = [original.cib, cib].map((each) =>
    propertiesOf({ cib: each, nowMs }).get("maintenance-mode"),
  );
  return before === true && after === false;
}

/** The real cluster does not wait with a fencing until the command has ended. */
function answerDoubts({ commanded }: Trial, forecast: Forecast | null): string[] {
  return [...commanded]
    .filter((name) =>
      forecast?.steps.some(({ action, node }) => action === "fence" && node === name),
    )
    .map((name) => `Whether ${name} answers before it is fenced. If not, the command fails there.`);
}

async function foresee(trial: Trial, withFindings: boolean): Promise<Forecast | null> {
  const { changed, env, unknowns } = trial;
  if (changed === null) return null;
  if (await env.cib.isPartial?.()) {
    unknowns.add("What would stop or start: the ACLs hide a part of the CIB from you.");
    return null;
  }
  const forecast = forecastOf(changed, reachWarnings);
  if (withFindings) forecast.warnings.push(...(await findingWarnings(trial, changed, forecast)));
  if (isOnCluster(env) && !env.isOwnCommand) {
    const more = await objectionsTo(env, changed.original.cib, forecast);
    const told = forecast.warnings;
    told.push(...more.map((text) => `${text}.`).filter((text) => !told.includes(text)));
  }
  return forecast;
}

/** Empty for a command that is refused before it does anything: its error says all. */
export function predictionText(
  { code, configuration, files, effects, forecast, unknowns }: Prediction,
  isDryRun = true,
): string {
  const parts = [
    paragraph("Changes of the configuration:", configuration),
    ...files.map(({ path, lines }) => paragraph(`Changes of ${path}:`, lines)),
    paragraph("This command would:", effects),
    ...(forecast === null ? [] : forecastParagraphs(forecast)),
  ].filter((part) => part.length > 0);
  if (parts.length === 0 && code !== 0) return "";
  if (parts.length === 0) parts.push(["Nothing would change."]);
  if (unknowns.length > 0) parts.push(paragraph("What cannot be predicted:", unknowns));
  if (code !== 0)
    parts.push([`The command would fail with exit code ${code}, after doing the above.`]);
  if (isDryRun) parts.push(["Dry run: nothing was done."]);
  return `${parts.map((part) => part.join("\n")).join("\n\n")}\n`;
}
