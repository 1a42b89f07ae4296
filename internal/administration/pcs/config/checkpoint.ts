import { err, isTrue, ok, type Result } from "../../../foundations/base/mod.ts";
import { ROLLING_SET } from "../../../foundations/cib/mod.ts";
import { decodeXml, type Element, parseXml } from "../../../foundations/xml/mod.ts";
import type { PcsContext } from "../frame/context.ts";
import type { PcsEnvironment } from "../frame/environment.ts";
import { lineEdits } from "../frame/line-edits.ts";
import { localText } from "../frame/local-time.ts";
import type { Options } from "../frame/options.ts";
import { CommandLineError } from "../frame/report.ts";
import { cibLines } from "./show.ts";

type Arguments = [context: PcsContext, argv: string[], options: Options];

/** Where the cluster keeps earlier versions of its configuration. */
const FOLDER = "/var/lib/pacemaker/cib";

const MOST_READ = 50;

/** `config checkpoint [list]`. */
export async function checkpointList(...[context, argv, options]: Arguments): Promise<void> {
  options.allowOnly([]);
  if (argv.length > 0) throw new CommandLineError();
  const files = await context.env.systemFolder(FOLDER);
  if (!files.ok) return context.die(`unable to list checkpoints: ${files.error}`);
  const checkpoints = files.value
    .flatMap(({ name, changedMs }) => {
      const number = /^cib-(\d+|discarded-\d+\.\d+)\.raw$/.exec(name)?.[1];
      return number === undefined ? [] : [{ number, changedMs }];
    })
    .sort((a, b) => a.changedMs - b.changedMs);
  if (checkpoints.length === 0) context.writeError("No checkpoints available\n");
  for (const { number, changedMs } of checkpoints) {
    context.print(`checkpoint ${number}: date ${localText(context.env, changedMs)}`);
  }
}

/** The newest checkpoints that can be read, and the stored CIB; oldest first. */
export async function savedConfigurations(
  env: PcsEnvironment,
): Promise<Result<{ cib: Element; atMs: number }[]>> {
  const files = await env.systemFolder(FOLDER);
  if (!files.ok) return files;
  const newest = files.value
    .filter(({ name }) => /^cib(-\d+\.raw|\.xml)$/.test(name))
    .sort((a, b) => a.changedMs - b.changedMs)
    .slice(-MOST_READ);
  const saved = [];
  for (const { name, changedMs } of newest) {
    const cib = await readSaved(env, name);
    if (typeof cib !== "string") saved.push({ cib, atMs: changedMs });
    else if (name === "cib.xml" && saved.length === 0) return err(cib);
  }
  return ok(saved);
}

/** A configuration that has lost against another node's; null if this node does not keep it. */
export async function discardedConfiguration(
  env: PcsEnvironment,
  checkpoint: string,
): Promise<Element | null> {
  const cib = /^discarded-\d+\.\d+$/.test(checkpoint)
    ? await readSaved(env, `cib-${checkpoint}.raw`)
    : "";
  return typeof cib === "string" ? null : cib;
}

/** `config checkpoint view N`. */
export async function checkpointView(...[context, argv, options]: Arguments): Promise<void> {
  options.allowOnly([]);
  const [number] = argv;
  if (number === undefined || argv.length > 1) throw new CommandLineError();
  const lines = await checkpointLines(context, number);
  if (lines === null) return context.die("unable to read the checkpoint");
  context.print(lines.join("\n"));
}

/** `config checkpoint diff A B`, each a number or `live`. */
export async function checkpointDiff(...[context, argv, options]: Arguments): Promise<void> {
  options.allowOnly(["-f"]);
  const [first, second] = argv;
  if (first === undefined || second === undefined || argv.length > 2) throw new CommandLineError();
  if (first === second) return context.die("cannot diff a checkpoint against itself");
  const problems: string[] = [];
  const read = async (which: string): Promise<string[]> => {
    const lines =
      which === "live" ? await liveLines(context) : await checkpointLines(context, which);
    if (lines !== null) return lines;
    problems.push(
      which === "live"
        ? "unable to read live configuration"
        : `unable to read checkpoint '${which}'`,
    );
    return [];
  };
  const [before, after] = [await read(first), await read(second)];
  if (problems.length > 0) return context.die(problems.join("\n"));
  const label = (which: string) =>
    which === "live" ? "live configuration" : `checkpoint ${which}`;
  context.print(
    `Differences between ${label(first)} (-) and ${label(second)} (+):`,
    ...differences(before, after),
  );
}

/** `config checkpoint restore N`. */
export async function checkpointRestore(...[context, argv, options]: Arguments): Promise<void> {
  options.allowOnly(["-f"]);
  const [number] = argv;
  if (number === undefined || argv.length > 1) throw new CommandLineError();
  const stored = await readCheckpoint(context, number);
  const configuration = typeof stored === "string" ? null : stored.first("configuration");
  if (typeof stored === "string" || configuration === null) {
    return context.die(
      `unable to read the checkpoint: ${typeof stored === "string" ? stored : "no CIB"}`,
    );
  }
  const cib = await context.cib();
  const current = cib.first("configuration");
  const kept = pausesIn(configuration);
  const ended = pausesIn(current).filter((pause) => !kept.includes(pause));
  const begun = kept.filter((pause) => !pausesIn(current).includes(pause));
  // The progress of a rolling restart cannot be undone.
  const rolling = current?.byId(ROLLING_SET, "cluster_property_set");
  configuration.byId(ROLLING_SET, "cluster_property_set")?.remove();
  if (rolling) configuration.ensure("crm_config").append(rolling.clone());
  if (current === null) cib.append(configuration.clone());
  else current.replaceWith(configuration.clone());
  await context.pushCibPlainly();
  if (!context.cibIsInEffect) return;
  for (const pause of ended) context.report.warning(`The restore ends ${pause}`);
  for (const pause of begun) context.report.warning(`The restore brings back ${pause}`);
}

/** Each standby, maintenance and disabled resource of a configuration, in words. Somebody may be relying on it for repairs. */
function pausesIn(configuration: Element | null): string[] {
  return (configuration?.descendants("nvpair") ?? []).flatMap((pair) => {
    const [name, value, owner] = [pair.get("name"), pair.get("value"), pair.parent!.parent!];
    if (name === "maintenance-mode" && isTrue(value)) return "the maintenance mode of the cluster";
    if (owner.name !== "node" && pair.parent!.name !== "meta_attributes") return [];
    const whose = owner.get("uname") ?? (owner.id || "all resources");
    if (name === "target-role" && /^stopped$/i.test(value ?? ""))
      return `the disabled state of ${whose}`;
    if (name === "is-managed" && !isTrue(value)) return `the unmanaged state of ${whose}`;
    return (name === "standby" || name === "maintenance") && isTrue(value)
      ? `the ${name} of ${whose}`
      : [];
  });
}

function readCheckpoint({ env }: PcsContext, number: string): Promise<Element | string> {
  return readSaved(env, `cib-${number}.raw`);
}

async function readSaved(env: PcsEnvironment, name: string): Promise<Element | string> {
  const path = `${FOLDER}/${name}`;
  const bytes = await env.systemBytes(path);
  // Only the reading as text tells why a file cannot be read.
  const text = bytes === null ? await env.systemFile(path) : decodeXml(bytes);
  if (!text.ok) return text.error;
  const parsed = parseXml(text.value);
  return parsed.ok ? parsed.value : parsed.error.message;
}

async function checkpointLines(context: PcsContext, number: string): Promise<string[] | null> {
  const cib = await readCheckpoint(context, number);
  return typeof cib === "string" ? null : cibLines(cib, context.env.columns);
}

async function liveLines(context: PcsContext): Promise<string[] | null> {
  const lines = cibLines(await context.cib(), context.env.columns);
  return lines.length === 0 ? null : lines;
}

/** Lines of both texts, each marked: `  ` in both, `- ` only before, `+ ` only after. */
export function differences(before: readonly string[], after: readonly string[]): string[] {
  return lineEdits(before, after).map(([mark, line]) => `${mark} ${line}`.trimEnd());
}
