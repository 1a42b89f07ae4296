/** The commands whose output was different in pcs 0.10 and 0.11, for programs that parse it. */
import { otherOptionName } from "../../../../foundations/cib/mod.ts";
import { constraintsOf, crmConfigOf, findSection, resourcesOf } from "../../cib/sections.ts";
import type { PcsContext } from "../../frame/context.ts";
import { localNow } from "../../frame/local-time.ts";
import { propertyMetadata } from "../../property/metadata.ts";
import { configText } from "../../resource/config.ts";
import { ruleStatusAt } from "../../rule/data.ts";
import { exportLevels, levelText } from "../../stonith/level-output.ts";
import { type ConstraintKind, constraintLines, HEADINGS } from "./constraints.ts";
import { isResource, resourceLines, shifted } from "./resources.ts";
import { nvpairsOf, type OlderRelease, sorted, withRolesOf } from "./words.ts";

/** Null leaves the command to today's verb, which also reports wrong arguments. */
type Listing = (
  context: PcsContext,
  release: OlderRelease,
  args: string[],
) => Promise<string[] | null>;

const KINDS = Object.keys(HEADINGS) as ConstraintKind[];

/** By the words before `config`. */
const LISTINGS = new Map<string, Listing>([
  ["constraint", constraints(KINDS)],
  ...KINDS.map((kind): [string, Listing] => [`constraint ${kind}`, constraints([kind])]),
  ["property", properties],
  ["resource", (context, release, ids) => resources(context, release, ids, false)],
  ["resource defaults", defaults("rsc_defaults")],
  ["resource op defaults", defaults("op_defaults")],
  ["stonith", devices],
  [
    "stonith level",
    async (context, release, args) => (args.length > 0 ? null : levels(context, release)),
  ],
]);

/** Without `config`, these show the status. */
const NEED_VERB = ["resource", "stonith"];

/** What that release prints for a command in today's syntax; null where today's output serves. */
export async function olderListing(
  context: PcsContext,
  release: OlderRelease,
  words: string[],
): Promise<string[] | null> {
  const { options } = context;
  const end = words.includes("config") ? words.indexOf("config") : words.length;
  const command = words.slice(0, end).join(" ");
  const listing = LISTINGS.get(command);
  if (listing === undefined || (end === words.length && NEED_VERB.includes(command))) return null;
  if (options.hasAny("--output-format", "--show-secrets")) return null;
  return listing(context, release, words.slice(end + 1));
}

function constraints(kinds: ConstraintKind[]): Listing {
  return async (context, release, selection) => {
    const canSelect = kinds.join() === "location";
    if (selection.length > 0 && !canSelect) return null;
    // These words create a constraint for a resource that is called "config".
    if (["prefers", "avoids", "rule"].includes(selection[0] ?? "")) return null;
    context.options.allowOnly(["-f", "--full", "--all"]);
    const cib = await context.cib();
    const section = withRolesOf(release, constraintsOf(cib));
    const view = {
      withIds: context.options.has("--full"),
      withExpired: context.options.has("--all"),
      statusOf: ruleStatusAt(cib, localNow(context.env)),
      selection,
    };
    return kinds.flatMap((kind) => constraintLines(section, kind, view));
  };
}

async function properties(
  context: PcsContext,
  release: OlderRelease,
  names: string[],
): Promise<string[]> {
  const { options } = context;
  options.allowOnly(["-f", "--all", "--defaults"]);
  options.notTogether("--all", "--defaults");
  const values = new Map(
    options.has("--defaults")
      ? []
      : nvpairsOf(crmConfigOf(await context.cib()), "cluster_property_set"),
  );
  if (options.hasAny("--all", "--defaults") || (release === "0.11" && names.length > 0)) {
    for (const { name, default: fallback } of await propertyMetadata(context, names)) {
      const value = values.get(name) ?? values.get(otherOptionName(name) ?? name) ?? fallback;
      if (value !== null) values.set(name, value);
    }
  }
  const shown = sorted(values).filter(([name]) => names.length === 0 || names.includes(name));
  return ["Cluster Properties:", ...shown.map(([name, value]) => ` ${name}: ${value}`)];
}

function defaults(section: "rsc_defaults" | "op_defaults"): Listing {
  return async (context, _release, args) => {
    const sets = findSection(await context.cib(), section)?.elements() ?? [];
    return args.length === 0 && sets.length === 0 ? ["No defaults set"] : null;
  };
}

async function resources(
  context: PcsContext,
  release: OlderRelease,
  ids: string[],
  stonith: boolean,
): Promise<string[]> {
  // This also refuses wrong options and ids.
  const today = await configText(context, ids, context.options, stonith);
  if (release === "0.11") return today === "" ? [] : [today];
  const section = withRolesOf(release, resourcesOf(await context.cib()));
  const all = [...section.walk()]
    .filter(isResource)
    .filter((each) => (each.get("class") === "stonith") === stonith);
  const shown =
    ids.length > 0
      ? ids.flatMap((id) => all.filter((each) => each.id === id))
      : all.filter((each) => stonith || each.parent === section);
  return shown.flatMap(resourceLines);
}

async function devices(
  context: PcsContext,
  release: OlderRelease,
  ids: string[],
): Promise<string[]> {
  const lines = await resources(context, release, ids, true);
  const topology = shifted(await levels(context, release));
  const heading = release === "0.11" && topology.length > 0 ? ["", "Fencing Levels:"] : [];
  return [...lines, ...heading, ...topology];
}

async function levels(context: PcsContext, release: OlderRelease): Promise<string[]> {
  context.options.allowOnly(["-f"]);
  return levelText(exportLevels(await context.cib()), {
    target: (kind) => (kind === "regexp" && release === "0.11" ? "Target (regexp)" : "Target"),
    level: (index, ids) => `Level ${index} - ${ids.join(",")}`,
  });
}
