/**
 * Random commands in a sandbox, first as a dry run and then for real; between them, explanations are
 * held to the agents' own state and their advice is followed.   bun test/dry-run/live.ts [PAIRS [SEED]]
 */

import type { Prediction } from "../../internal/administration/pcs/mod.ts";
import type { Explanation } from "../../internal/reports/explain/mod.ts";
import type { ForecastStep } from "../../internal/reports/forecast/mod.ts";
import { withCluster } from "../harness/sandbox-fixture.ts";
import { SeededRandom } from "../simulator/world/random.ts";
import { adviceOf, standing } from "./advice.ts";
import { NODES, Stage, TROUBLES } from "./stage.ts";

const PAIRS_A_TROUBLE = 9;
const PRIMITIVES = ["ip", "web", "app", "solo"];
const WORDS: Record<string, string[]> = {
  ANY: [...PRIMITIVES, "shop", "cache-clone", "db-clone", "nope"],
  ONE: PRIMITIVES,
  NODE: [...NODES, ...NODES, "node9"],
};

const LINES =
  `resource delete ANY|resource delete ONE --force|resource restart ANY|resource restart ANY
resource restart cache-clone NODE|resource disable ANY|resource disable ANY --wait|resource disable ONE --safe
resource enable ANY --wait|resource move ANY|resource move ONE NODE|resource move db-clone NODE --promoted
resource move-with-constraint ONE NODE|resource ban ANY NODE|resource ban ONE|resource clear ANY
resource cleanup|resource cleanup ONE node=NODE|resource refresh ANY|resource refresh node=NODE
resource relocate run|resource unmanage ANY|resource manage ANY|resource update ONE word=NODE
resource meta ANY maintenance=true|resource create new ocf:test:svc --group shop --before web
resource group add shop ONE|resource ungroup shop|resource clone solo|resource unclone cache
constraint location ANY prefers NODE|constraint location ANY avoids NODE|constraint order solo then ANY
constraint colocation add solo with ANY|constraint colocation add shop with Promoted db-clone
constraint ticket add T ANY|node standby NODE|node unstandby --all|node maintenance NODE
node unmaintenance --all|node attribute NODE master-db=9|property set stop-all-resources=true
property set maintenance-mode=false|property set symmetric-cluster=false|stonith disable fence
stonith fence node3 --off|stonith fence node9|cluster node clear NODE|quorum expected-votes 9`.split(
    /[|\n]/,
  );

const textOf = ({ action, resource, node }: ForecastStep): string =>
  `${action} ${resource} ${node}`;

/** Null when the agents were asked for just the steps, each after those that it waits for. */
function difference(steps: readonly ForecastStep[], actions: readonly string[]): string | null {
  const noted = (step: ForecastStep) => step.resource !== null && step.resource !== "fence";
  const left = new Set(steps.filter(noted));
  const both = `foretold: ${[...left].map(textOf).join(", ")}; done: ${actions.join(", ")}`;
  for (const action of actions) {
    const step = [...left].find((each) => textOf(each) === action);
    if (step === undefined) return both;
    const early =
      step.after.some((at) => left.has(steps[at]!)) ||
      [...left].some((each) => each.transition < step.transition);
    if (early) return `${action} came too early; ${both}`;
    left.delete(step);
  }
  return left.size === 0 ? null : both;
}

/** How the deed differs from the prediction, and whether that said that it might. */
export function pair(stage: Stage, line: string): { fault: string | null; excused: boolean } {
  const tried = stage.shell(`MUSTER_DRY_RUN_FORMAT=json pcs ${line} --dry-run 2>/dev/null`);
  const { forecast, unknowns } = JSON.parse(tried.output) as Prediction;
  const { code, actions, output } = stage.act(`pcs ${line}`);
  if (code === 0 && line.startsWith("stonith fence")) stage.isOff(line.split(" ")[2]!);
  if (code !== tried.code)
    return { fault: `exit code ${tried.code}, really ${code}: ${output}`, excused: false };
  return {
    fault: difference(forecast?.steps ?? [], actions),
    excused: unknowns.some((text) => text.startsWith("On which node")),
  };
}

async function explained(
  stage: Stage,
  random: SeededRandom,
): Promise<{ what: string; fault: string | null }> {
  const ask = (id: string): Explanation[] => {
    const { code, output } = stage.shell(`pcs resource explain ${id} --output-format json`);
    if (code !== 0 && !output.includes("does not exist")) throw new Error(output);
    return code === 0 ? (JSON.parse(output) as { resources: Explanation[] }).resources : [];
  };
  const id = random.pick([...PRIMITIVES, "cache", "db"]);
  const all = ask(id);
  if (all.length === 0) return explained(stage, random);
  const what = all.at(-1)!.summary;
  const [told, really] = [all.flatMap((one) => one.goes_to ?? []).sort(), stage.nodesOf(id)];
  if (told.join() !== really.join()) return { what, fault: `it runs on: ${really}` };
  const choices = all.flatMap(adviceOf);
  if (choices.length === 0) return { what, fault: null };
  const { node, commands } = random.pick(choices);
  const followed = `${what} Followed: ${commands.map((argv) => argv.join(" ")).join("; ")}`;
  for (const argv of commands) {
    // A sandbox has no systemd to start a node with.
    if (argv[1] === "cluster") await stage.boot(argv[3]!);
    else if (stage.act(argv.join(" ")).code !== 0) return { what: followed, fault: "refused" };
  }
  return {
    what: followed,
    fault: standing(ask(id), node) === standing(all, node) ? "nothing changed" : null,
  };
}

async function play(stage: Stage, pairs: number, seed: number): Promise<number> {
  const random = new SeededRandom(seed);
  const troubles = Object.entries(TROUBLES);
  const tally = { pairs, explained: 0, saidToBeUnknown: 0, wrong: 0 };
  const note = (what: string, fault: string | null, excused = false) => {
    if (fault !== null) tally[excused ? "saidToBeUnknown" : "wrong"] += 1;
    console.log(fault === null ? `ok  ${what}` : `${excused ? "?  " : "BAD"} ${what}: ${fault}`);
  };
  for (let i = 0; i < pairs; i++) {
    if (i % PAIRS_A_TROUBLE === 0) {
      const [name, bring] = troubles[(seed + i / PAIRS_A_TROUBLE) % troubles.length]!;
      console.log(`--- trouble: ${name}`);
      await stage.reset();
      bring(stage);
      stage.act("true");
    }
    const line = random.pick(LINES).replace(/ANY|ONE|NODE/g, (word) => random.pick(WORDS[word]!));
    const { fault, excused } = pair(stage, line);
    note(line, fault, excused);
    if (i % 3 !== 2) continue;
    const told = await explained(stage, random);
    tally.explained += 1;
    note(told.what, told.fault);
  }
  console.log(JSON.stringify(tally));
  return tally.wrong;
}

if (import.meta.main) {
  const [pairs = 300, seed = 0] = process.argv.slice(2).map(Number);
  await withCluster({ net: 158 }, async (cluster) => {
    process.exitCode = Math.min(1, await play(new Stage(cluster), pairs, seed));
  });
}
