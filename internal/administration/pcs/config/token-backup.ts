/** The tokens with which pcs reaches other hosts, in a backup. */
import { z } from "zod";
import { settingsText } from "../../../foundations/base/mod.ts";
import type { PcsContext } from "../frame/context.ts";
import type { ArchiveEntry } from "../frame/environment.ts";
import { parse } from "../nodes/files.ts";

const NAME = "tokens.json";
const Destination = z.object({ addr: z.string(), port: z.number().int() });
const Hosts = z.record(
  z.string(),
  z.object({ destinations: z.array(Destination).min(1), token: z.string() }),
);

export async function tokenEntries({ env }: PcsContext): Promise<ArchiveEntry[]> {
  const known = await env.nodes.known();
  return known.size === 0
    ? []
    : [{ name: NAME, content: Buffer.from(JSON.stringify(Object.fromEntries(known))) }];
}

/** A token that this node has is newer than that of the backup, and stays. */
export async function restoreTokens(
  { env, report }: PcsContext,
  files: ReadonlyMap<string, Uint8Array>,
): Promise<void> {
  const content = files.get(NAME);
  if (content === undefined) return;
  const saved = Hosts.safeParse(parse(settingsText(content))).data;
  if (saved === undefined)
    return report.warning(`${NAME} of the backup is damaged; run 'pcs host auth' for each host`);
  const known = await env.nodes.known();
  const missing = Object.entries(saved).filter(([name]) => !known.has(name));
  if (missing.length > 0) await env.nodes.remember(new Map(missing), []);
}
