/**
 * Writes manual pages and shell completions for every program, from the tables that `--help` prints.
 * Usage: `bun run packaging/manual/main.ts EXECUTABLE FOLDER`; FOLDER gets man5, man7, man8, bash and zsh.
 */
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { builtinAgents } from "../../agents/mod.ts";
import { commands } from "../../cmd/commands.ts";
import type { Noun } from "../../internal/administration/pcs/mod.ts";
import { nouns, PCS_OPTIONS } from "../../internal/administration/pcs/mod.ts";
import { VERSION } from "../../internal/foundations/base/mod.ts";
import { bashAsking, bashOptions, zshAsking, zshOptions } from "./completion.ts";
import { type Help, readHelp } from "./help-text.ts";
import { type DescribedThing, metadataPage } from "./metadata-page.ts";
import { ownPages } from "./own-pages.ts";
import { pcsPage, programPage } from "./roff.ts";

/** Daemons have no `--help` of their own shape: a line says what they are. */
const DAEMONS = ["corosync", "pacemakerd", "pcsd"];

/** These only describe options, which their pages list. */
const DESCRIBING = ["based", "controld", "fenced", "schedulerd"].map((name) => `pacemaker-${name}`);
const WRITTEN_PAGES = join(import.meta.dir, "../man");

function helpOf(executable: string, name: string, summary: string): Help {
  if (DAEMONS.includes(name)) return readHelp(name, summary, "");
  // The originals' own tools of Corosync know the short one alone.
  const asked = name.startsWith("corosync-") ? "-h" : "--help";
  const run = Bun.spawnSync([executable, name, asked], { stdin: "ignore", stderr: "pipe" });
  const text = run.stdout.toString() + run.stderr.toString();
  return readHelp(name, summary, text);
}

async function write(executable: string, folder: string): Promise<number> {
  const put = (kind: string, name: string, text: string) => {
    mkdirSync(join(folder, kind), { recursive: true });
    writeFileSync(join(folder, kind, name), text);
  };
  let pages = 0;
  for (const [name, command] of Object.entries(commands)) {
    if (command.subcommand === true || name === "pcs" || DESCRIBING.includes(name)) continue;
    const help = helpOf(executable, name, command.summary);
    put("man8", `${name}.8`, programPage(help, VERSION));
    pages += 1;
    if (help.sections.length === 0) continue;
    put("bash", name, bashOptions(help));
    put("zsh", `_${name}`, zshOptions(help));
  }
  for (const thing of describedThings(executable)) {
    put(`man${thing.section}`, `${thing.name}.${thing.section}`, metadataPage(thing, VERSION));
    pages += 1;
  }
  for (const name of readdirSync(WRITTEN_PAGES)) {
    const text = readFileSync(join(WRITTEN_PAGES, name), "utf8");
    put(`man${name.at(-1)}`, name, text.replace("@VERSION@", VERSION));
    pages += 1;
  }
  const tree: [string, Noun][] = [];
  for (const [name, load] of Object.entries(nouns)) tree.push([name, await load()]);
  put("man8", "pcs.8", pcsPage(tree, PCS_OPTIONS, VERSION));
  const own = await ownPages(VERSION);
  for (const [name, text] of own) put("man8", name, text);
  for (const name of ["pcs", "muster"]) {
    put("bash", name, bashAsking(name));
    put("zsh", `_${name}`, zshAsking(name));
  }
  return pages + own.size + 1;
}

/** The daemons' options, and the agents that the packages install as files. */
function describedThings(executable: string): DescribedThing[] {
  const output = (...words: string[]): string => Bun.spawnSync(words).stdout.toString();
  const things = DESCRIBING.map((name) => ({
    name,
    section: 7,
    synopsis: `${name} metadata`,
    xml: output(executable, name, "metadata"),
  }));
  for (const [id, agent] of Object.entries(builtinAgents)) {
    if (!("script" in agent)) continue;
    const run = (...words: string[]): string => output("sh", "-c", agent.script, id, ...words);
    if (/^ocf:(pacemaker|muster):/.test(id)) {
      const synopsis = `pcs resource create NAME ${id} [PARAMETER=VALUE]...`;
      things.push({ name: id.replaceAll(":", "_"), section: 7, synopsis, xml: run("meta-data") });
    } else if (id === "stonith:fence_watchdog") {
      const synopsis = "pcs stonith create watchdog fence_watchdog pcmk_host_list=NODES";
      things.push({ name: "fence_watchdog", section: 8, synopsis, xml: run("-o", "metadata") });
    }
  }
  return things;
}

const [executable, folder] = process.argv.slice(2);
if (executable === undefined || folder === undefined) {
  console.error("usage: bun run packaging/manual/main.ts EXECUTABLE FOLDER");
  process.exit(1);
}
console.log(`${await write(executable, folder)} manual pages in ${folder}`);
