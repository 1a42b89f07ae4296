/** Asks systemd about this node's units, and about what would start them. */
import { existsSync } from "node:fs";
import { rootPrefix, within } from "../../host/os/mod.ts";
import type { NodePlan, NodeReport, Starter } from "../../reports/check/mod.ts";
import { installed } from "../packages/mod.ts";
import type { GoodAnswers } from "./good-answers.ts";

/** The settings by which one unit starts another. `Triggers` is that of a socket, a timer or a path. */
const STARTS = ["Wants", "Requires", "BindsTo", "Upholds", "Triggers"];
const PROPERTIES = [
  "Id,LoadState,SubState,UnitFileState,FragmentPath,DropInPaths,After,KillMode",
  "ControlGroup,StateDirectory,ConsistsOf,SourcePath,TimersMonotonic",
  ...STARTS,
];

/** A machine can have thousands of these, and they start no services. */
const PASSIVE = /\.(device|slice|swap|scope)$/;
const MOST_UNITS = 2_000;

export interface ShownUnit {
  /** Its own name, which differs from that of an alias. */
  id: string;
  load: string;
  enabled: boolean;
  /** It counts as active, although its program has ended. */
  hasExited: boolean;
  after: string[];
  sparesProcesses: boolean;
  files: string[];
  starts: { unit: string; by: string }[];
  /** What a timer, a socket or a path unit starts. */
  jobs: string[];
  /** The setting by which a timer runs its job whenever it is started itself. */
  runsAtStart: string | undefined;
  /** The units that have `PartOf=` on it. */
  parts: string[];
  /** Empty while it has no process. */
  cgroup: string;
  stateFolders: string[];
  /** The file from which a generator has made it, such as a Quadlet's. */
  source: string | undefined;
}

interface Start {
  started: string;
  starter: Starter;
}

type Show = (names: readonly string[]) => Promise<Map<string, ShownUnit>>;

/** Without systemd, as in a sandbox, nothing is known of any unit. */
export const showUnits: Show = async (names) => {
  const units = names.filter((name) => !name.includes("@."));
  if (units.length === 0 || rootPrefix() !== "" || !existsSync("/run/systemd/system"))
    return new Map();
  const argv = ["systemctl", "show", `--property=${PROPERTIES.join()}`, "--", ...units];
  const blocks = (await installed(argv))?.split("\n\n");
  if (blocks?.length !== units.length) return new Map();
  return new Map(units.map((unit, at) => [unit, parseUnit(blocks[at]!)]));
};

export function parseUnit(block: string): ShownUnit {
  const words = (name: string): string[] =>
    new RegExp(`^${name}=(.+)$`, "m").exec(block)?.[1]?.split(" ").map(unquoted) ?? [];
  const afterBoot = /^TimersMonotonic=.*\b(OnBoot|OnStartup)USec=/m.exec(block)?.[1];
  const pullsJob = ["Requires", "Wants"].find((by) =>
    words(by).some((unit) => words("Triggers").includes(unit)),
  );
  const isTimer = words("Id").join().endsWith(".timer");
  return {
    id: words("Id").join(),
    runsAtStart: isTimer ? (afterBoot ? `${afterBoot}Sec` : pullsJob) : undefined,
    load: words("LoadState").join(),
    enabled: words("UnitFileState").join() === "enabled",
    hasExited: words("SubState").join() === "exited",
    after: words("After"),
    sparesProcesses: ["process", "none"].includes(words("KillMode").join()),
    // The cluster puts drop-ins of its own under /run while a resource runs.
    files: [...words("FragmentPath"), ...words("DropInPaths")].filter(
      (path) => !path.startsWith("/run/"),
    ),
    starts: STARTS.flatMap((by) => words(by).map((unit) => ({ unit, by }))),
    jobs: words("Triggers"),
    parts: words("ConsistsOf"),
    cgroup: words("ControlGroup").join(),
    stateFolders: words("StateDirectory").map((name) => `/var/lib/${name.split(":")[0]}`),
    source: words("SourcePath")[0],
  };
}

/** systemctl quotes a name with an escape in it, such as `system-serial\x2dgetty.slice`. */
function unquoted(word: string): string {
  return word.startsWith('"') ? word.slice(1, -1).replaceAll("\\\\", "\\") : word;
}

/** The plan's units, as far as they exist. */
export async function unitStates(
  { units, resourceUnits, rivalUnits }: Pick<NodePlan, "units" | "resourceUnits" | "rivalUnits">,
  timeoutMs: number,
  answers: Pick<GoodAnswers, "faults">,
  show = showUnits,
): Promise<NodeReport["units"]> {
  const existing = [...(await show(units))].filter(([, { load }]) => load !== "not-found");
  const watched = existing.filter(
    ([name, { load }]) => load === "loaded" && rivalUnits.includes(name),
  );
  const ids = watched.map(([, { id }]) => id);
  // The walk through all units of the boot costs as much as the rest of the check.
  const starts = await answers.faults(`what starts ${ids} beside ${resourceUnits}`, () =>
    within(timeoutMs, startsOf(ids, resourceUnits, show)),
  );
  return Object.fromEntries(
    existing.map(
      ([name, { id, enabled, hasExited, after, sparesProcesses, source, runsAtStart }]) => [
        name,
        {
          enabled,
          after,
          ...(hasExited && { hasExited }),
          ...(sparesProcesses && { sparesProcesses }),
          ...(source && { source }),
          ...(runsAtStart && { runsAtStart }),
          ...(id !== name && { aliasOf: id }),
          starters: starts.filter(({ started }) => started === id).map(({ starter }) => starter),
        },
      ],
    ),
  );
}

/**
 * Follows what the boot starts, and then what each resource's unit does. `WantedBy=` of the watched units would not do:
 * systemd unloads a stopped resource's unit, and forgets its wishes with it. Null if nothing was found and an answer is missing.
 */
async function startsOf(
  watched: string[],
  resourceUnits: string[],
  show: Show,
): Promise<Start[] | null> {
  let isWhole = true;
  const found: Start[] = [];
  const seen = new Set(watched);
  for (const resourceUnit of watched.length > 0 ? [null, ...resourceUnits] : []) {
    let next = [resourceUnit ?? "default.target"];
    let own: string | undefined;
    while (next.length > 0 && seen.size < MOST_UNITS) {
      const shown = await show(next);
      isWhole &&= shown.size > 0;
      const level = [...shown.values()].filter(({ load }) => load === "loaded");
      own ??= level[0]?.id;
      next = [];
      for (const { id, starts } of level)
        for (const { unit, by } of starts) {
          if (unit !== own && watched.includes(unit))
            found.push({ started: unit, starter: { unit: id, by, resourceUnit } });
          if (!seen.has(unit) && !PASSIVE.test(unit)) next.push(unit);
          seen.add(unit);
        }
    }
  }
  return isWhole || found.length > 0 ? found : null;
}
