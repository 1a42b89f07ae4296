import { jsonFault } from "../../../foundations/base/mod.ts";
import type { PcsContext } from "../frame/context.ts";
import { parseJson } from "../frame/json.ts";
import type { Options } from "../frame/options.ts";
import { CommandLineError, error, LibraryError } from "../frame/report.ts";
import { indent } from "../frame/text.ts";

export const DR_FILE = "/var/lib/pcsd/disaster-recovery";

/** What the file holds, as far as it is shown. */
export interface DisasterRecovery {
  local?: { role?: string };
  remote_sites?: { role?: string; nodes?: { name?: string }[] }[];
}

/** `dr config`. */
export async function drConfig(
  context: PcsContext,
  argv: string[],
  options: Options,
): Promise<void> {
  options.allowOnly([]);
  if (argv.length > 0) throw new CommandLineError();
  const config = await readConfig(context);
  context.print("Local site:", ...indent(siteLines(config.local?.role, [])));
  for (const site of config.remote_sites ?? []) {
    const names = (site.nodes ?? []).map(({ name }) => name ?? "").sort();
    context.print("Remote site:", ...indent(siteLines(site.role, names)));
  }
}

export async function readConfig(context: PcsContext): Promise<DisasterRecovery> {
  const text = await context.env.systemFile(DR_FILE);
  if (!text.ok) {
    context.report.error("Disaster-recovery is not configured");
    throw new LibraryError();
  }
  // The pcsd of muster 0.2.0 stores the file as it was sent, in base64.
  const json = text.value.includes("{") ? text.value : Buffer.from(text.value, "base64").toString();
  const config = parseJson(json) as DisasterRecovery | null;
  if (typeof config !== "object" || config === null) {
    const why = jsonFault(json) ?? "it is not a JSON object";
    throw new LibraryError(
      error(`Unable to parse disaster-recovery configuration file '${DR_FILE}': ${why}`),
    );
  }
  return config;
}

export function roleText(role = ""): string {
  return role.charAt(0).toUpperCase() + role.slice(1).toLowerCase();
}

function siteLines(role: string | undefined, names: readonly string[]): string[] {
  return [`Role: ${roleText(role)}`, ...(names.length > 0 ? ["Nodes:", ...indent(names)] : [])];
}
