import { likelyMistakes } from "../../../foundations/cib/mod.ts";
import type { PcsContext } from "../frame/context.ts";
import type { Options } from "../frame/options.ts";
import { CommandLineError, LibraryError, warning } from "../frame/report.ts";
import { unsupportedBundles } from "../resource/config.ts";
import { fencingDelayWarnings } from "../stonith/delay-warning.ts";
import { levelFaults } from "../stonith/levels.ts";
import { unsupportedInUse } from "./unsupported.ts";

/** Lines in which crm_verify asks for more `-V`. */
const MORE_VERBOSE = /.*-V( -V)* .*more detail.*/;

/** `cluster verify [--full]`. */
export async function clusterVerify(
  context: PcsContext,
  argv: string[],
  options: Options,
): Promise<void> {
  options.allowOnly(["-f", "--full"]);
  if (argv.length > 0) throw new CommandLineError();
  const full = options.has("--full");
  const file = options.value("-f");
  const verified = await context.env.tool([
    "crm_verify",
    ...(full ? ["-V", "-V"] : []),
    ...(file === null ? ["--live-check"] : ["--xml-file", file]),
  ]);
  if (verified.code !== 0) {
    const lines = verified.stderr.split("\n");
    const kept = lines.filter((line) => !MORE_VERBOSE.test(line));
    const hint = !full && kept.length < lines.length ? "\n\nUse --full for more details." : "";
    context.report.error(`invalid cib:\n${kept.join("\n")}${hint}`);
  }
  const cib = await context.env.cib.read();
  if (!cib.ok) throw new LibraryError();
  context.report.all(levelFaults(cib.value));
  for (const text of unsupportedBundles(cib.value)) context.report.error(text);
  // Otherwise they are among what crm_verify said.
  if (verified.code === 0) context.report.all(likelyMistakes(cib.value).map(warning));
  for (const text of await fencingDelayWarnings(context, cib.value)) context.report.warning(text);
  for (const text of await unsupportedInUse(context.env, cib.value)) context.report.warning(text);
  context.report.stopOnErrors();
}
