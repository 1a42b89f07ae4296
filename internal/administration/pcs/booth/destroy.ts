import { resourcesOf } from "../cib/sections.ts";
import type { PcsContext } from "../frame/context.ts";
import type { Options } from "../frame/options.ts";
import { CommandLineError, forceable } from "../frame/report.ts";
import { SAVED_CIB } from "../nodes/key-files.ts";
import { boothResources } from "./cib.ts";
import { parseBoothConf } from "./config-file.ts";
import { type BoothFiles, boothFiles, boothUnit, keyPathIn } from "./files.ts";

/** `booth destroy`: removes the configuration and the key of a booth that nothing uses. */
export async function boothDestroy(
  context: PcsContext,
  argv: string[],
  options: Options,
): Promise<void> {
  options.allowOnly(["--force", "--name"]);
  if (argv.length > 0) throw new CommandLineError();
  const files = boothFiles(context, options);
  for (const use of await usesOf(context, files)) {
    context.report.error(`booth instance '${files.name}' is used ${use}`);
  }
  context.report.stopOnErrors();
  const text = await context.env.systemFile(files.config);
  const lines = text.ok ? parseBoothConf(text.value) : null;
  if (lines === null || "wrong" in lines) {
    const why = text.ok ? "it has lines that are not understood" : text.error;
    const problem = `Unable to read Booth configuration '${files.config}': ${why}`;
    context.report.add(forceable(options.force, problem));
    context.report.stopOnErrors();
  } else {
    const key = keyPathIn(context, lines);
    if (key !== null) await context.env.removeAll(key);
  }
  await context.env.removeAll(files.config);
}

async function usesOf(context: PcsContext, files: BoothFiles): Promise<string[]> {
  const { env } = context;
  // An arbitrator has no CIB. A cluster that is stopped cannot be asked, and ends the command.
  const isNode = (await env.cib.read()).ok || (await env.systemBytes(SAVED_CIB)) !== null;
  const [resource] = isNode ? boothResources(resourcesOf(await context.cib()), files.config) : [];
  // Debian's generator enables the unit at runtime for as long as its configuration exists.
  const { running, enabled, runtimeOnly = false } = await env.service(boothUnit(files));
  return [
    ...(resource === undefined ? [] : [`in cluster resource '${resource.id}'`]),
    ...(running ? ["- it is running in systemd"] : []),
    ...(enabled && !runtimeOnly ? ["- it is enabled in systemd"] : []),
  ];
}
