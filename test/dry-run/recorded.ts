/**
 * Holds dry runs and explanations to the scheduler's cases: our scenarios and, with MUSTER_SHARED, the
 * recorded ones.   bun test/dry-run/recorded.ts [EVERY-NTH | NAME]
 */
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { dryRunEnvironment } from "../../internal/administration/pcs/dry-run/environment.ts";
import { Trial } from "../../internal/administration/pcs/dry-run/trial.ts";
import {
  type EngineStandIn,
  type Invocation,
  type PcsEnvironment,
  predictPcs,
  readCommandLine,
  runPcs,
} from "../../internal/administration/pcs/mod.ts";
import { makeEnvironment } from "../../internal/command-support/pcs/environment.ts";
import { schedule, unpackStatus, type WorkingSet } from "../../internal/engine/scheduler/mod.ts";
import { ok } from "../../internal/foundations/base/mod.ts";
import { upgradeCib } from "../../internal/foundations/cib/mod.ts";
import { simulateTransition } from "../../internal/reports/crm-output/mod.ts";
import { type Explanation, explainResource } from "../../internal/reports/explain/mod.ts";
import { isLost } from "../../internal/reports/forecast/fencing.ts";
import { ClusterCopy, placementOf } from "../../internal/reports/forecast/mod.ts";
import { finishPending } from "../../internal/reports/forecast/node-states.ts";
import "../harness/preload.ts";
import { type Element, parseXml, printXml } from "../../internal/foundations/xml/mod.ts";
import { readCases, runCase } from "../conformance/corpus.ts";
import { type Advice, adviceOf, standing } from "./advice.ts";

export interface Tally {
  cases: number;
  sentences: number;
  advice: number;
  pairs: number;
  /** Cases that crm_simulate refuses to carry out: there is nothing to compare with. */
  refused: string[];
  wrong: string[];
}

const ANY_AGENT = '<resource-agent name="any"><parameters/><actions/></resource-agent>';
const SILENT = { out: () => {}, err: () => {} };
const TASKS = /^(start|stop|promote|demote|reload.*|migrate_.*)$/;
const plain = (id: string): string => id.replace(/:\d+$/, "");

function* cases(): Iterable<[string, () => WorkingSet]> {
  const scenarios = join(import.meta.dir, "../scenarios/scheduler");
  for (const entry of readdirSync(scenarios, { withFileTypes: true })) {
    if (!entry.isDirectory()) continue;
    const parsed = parseXml(readFileSync(join(scenarios, entry.name, "cluster.xml"), "utf8"));
    const cib = parsed.ok ? upgradeCib(parsed.value) : parsed;
    if (!cib.ok) throw new Error(cib.error.message);
    yield [entry.name, () => unpackStatus(cib.value, { nowMs: 1_800_000_000_000 })];
  }
  const shared = process.env["MUSTER_SHARED"];
  if (shared === undefined) return;
  const folder = join(shared, "conformance/scheduler");
  for (const item of readCases(folder)) yield [item.name, () => runCase(folder, item).working];
}

async function invocationOf(words: string[]): Promise<Invocation> {
  const invocation = await readCommandLine(words, SILENT);
  if (typeof invocation === "number") throw new Error(`pcs does not take: ${words.join(" ")}`);
  return invocation;
}

/** A machine whose CIB is `held`. It reaches no daemon and no other node. */
async function machine(held: { cib: Element }, nowMs: number): Promise<PcsEnvironment> {
  const env = makeEnvironment(await invocationOf([]));
  const read = async () => ok(held.cib.clone());
  const write = async (_before: Element, after: Element) => {
    held.cib = after;
    return ok(null);
  };
  const names = unpackStatus(held.cib, { nowMs }).nodes.map(({ name }) => name);
  const known = new Map(
    names.map((addr) => [addr, { destinations: [{ addr, port: 0 }], token: "t" }]),
  );
  const entries = names.map(
    (name, i) => `node {\nname: ${name}\nring0_addr: ${name}\nnodeid: ${i + 1}\n}\n`,
  );
  const absent = { ok: false, error: { code: 102, message: "no engine", legacy: -107 } } as const;
  return {
    ...env,
    nowMs,
    offsetAt: () => 0,
    corosyncConf: {
      ...env.corosyncConf,
      read: async () => ok(`nodelist {\n${entries.join("")}}\n`),
    },
    agents: { ...env.agents, metadata: async () => ok(ANY_AGENT) },
    caller: () => null,
    user: { isRoot: true, atTerminal: true },
    cib: { live: true, read, write, upgrade: read },
    nodes: {
      ...env.nodes,
      known: async () => known,
      call: async (_host, path) => ({
        ok: true,
        body: path.endsWith("check_stopped") ? '{"stopped":true}' : "",
      }),
    },
    toolAgainst: (engine, ...call) =>
      env.toolAgainst(async (...asked) => (await engine(...asked)) ?? absent, ...call),
    async tool(argv) {
      if (!argv[0]!.startsWith("crm_") || argv[0] === "crm_node")
        return { code: 1, stdout: "", stderr: "" };
      const output = printXml(held.cib);
      const engine = async (command: string) =>
        command === "cib" ? ok({ output, changed: false, version: "" }) : absent;
      return env.toolAgainst(engine as EngineStandIn, argv, "");
    },
  };
}

/** One transition as crm_simulate carries it out, which shares no code with the forecast's walk. */
function simulated(cib: Element, nowMs: number) {
  const { working, graph } = schedule(cib, { nowMs, rules: "muster" });
  const after = cib.clone();
  // Left pending, an operation would count as newer than all that follow it.
  finishPending(after);
  const { events, fault } = simulateTransition(after, graph, working, {
    nowSeconds: working.nowSeconds,
    failures: [],
  });
  const steps = events.flatMap((event) =>
    event.kind === "resource" && TASKS.test(event.task)
      ? `${event.task} ${plain(event.resource)} ${event.node}`
      : [],
  );
  const clears = events.some(
    (event) => event.kind === "cluster" && event.task === "clear_failcount",
  );
  const aborts = clears || working.nodes.some((node) => node.isBareRemote && node.unclean);
  return { steps, fault, aborts, placement: placementOf(unpackStatus(after, { nowMs })) };
}

function contradiction(one: Explanation, next: ReturnType<typeof simulated>): boolean {
  const does = (task: string, node: string | null) =>
    next.steps.includes(`${task} ${plain(one.resource)} ${node}`);
  const nodes =
    (next.placement.get(one.resource) ?? next.placement.get(plain(one.resource)))?.nodes ?? [];
  const claim = one.summary.slice(0, one.summary.indexOf(": "));
  if (/will (start|move|be restarted)/.test(claim))
    return !does("start", one.goes_to) && !does("migrate_from", one.goes_to);
  if (claim.includes("stays there")) return !nodes.includes(one.goes_to ?? "");
  // Another instance may take its place.
  return one.goes_to === null && next.placement.has(one.resource) && nodes.length > 0;
}

/** Has the real commands work on the cluster at rest; null when they change what they promise to. */
async function follow(
  working: WorkingSet,
  id: string,
  { node, commands }: Advice,
): Promise<string | null> {
  const canFence = (_cib: Element, name: string) => !isLost(working.nodesByName.get(name));
  const settled = (cib: Element) => new ClusterCopy(cib, { ...working.options, canFence }).settle();
  const before = settled(working.cib);
  const trial = new Trial(await machine({ cib: before.cib }, working.options.nowMs));
  const [env, copy] = [dryRunEnvironment(trial), await trial.copy()];
  if (!copy.ok) return copy.error;
  copy.value.options.canFence = canFence;
  for (const argv of commands) {
    const said: string[] = [];
    const output = { ...SILENT, err: (text: string) => said.push(text) };
    const code =
      argv[0] === "pcs"
        ? await runPcs(await invocationOf(argv.slice(1)), env, output)
        : (await env.tool(argv)).code;
    if (code !== 0) return `'${argv.join(" ")}' ends with ${code}: ${said}`;
    copy.value.settle();
  }
  const [was, is] = [before, settled(copy.value.cib)].map((state) =>
    standing(explainResource(state, id, node ?? ""), node),
  );
  return was === is
    ? `nothing changes by '${commands.map((argv) => argv.join(" ")).join("', '")}'`
    : null;
}

/** The dry run's first transition beside what crm_simulate makes of the real command's CIB. */
async function pair(cib: Element, nowMs: number, words: string[]): Promise<string | null> {
  const held = { cib };
  const env = await machine(held, nowMs);
  const { code, forecast } = await predictPcs(
    await invocationOf([...words, "--dry-run"]),
    env,
    SILENT,
  );
  if (held.cib !== cib) return "the dry run wrote the CIB";
  const realCode = await runPcs(await invocationOf(words), env, SILENT);
  if (code !== realCode) return `exit code ${code}, really ${realCode}`;
  // crm_simulate lets all fencing succeed, and runs pending operations again.
  if (forecast === null || forecast.warnings.some((text) => text.startsWith("No fence")))
    return null;
  finishPending(held.cib);
  const first = forecast.steps.filter(
    ({ transition, resource }) => transition === 1 && resource !== null,
  );
  const told = first
    .map(({ action, resource, node }) => `${action} ${plain(resource!)} ${node}`)
    .sort();
  const { steps, aborts } = simulated(held.cib, nowMs);
  // A cleared fail count or a fenced remote node aborts the transition in a cluster, but not in crm_simulate.
  const done = steps.filter((step) => !aborts || told.includes(step)).sort();
  if (told.join() !== done.join()) return `foretold ${told}; really ${done}`;
  return null;
}

async function checkCase(
  name: string,
  { cib, options: { nowMs } }: WorkingSet,
  tally: Tally,
): Promise<void> {
  const { working } = schedule(cib, { nowMs, explain: true, rules: "muster" });
  const note = (what: string, fault: string | null) =>
    fault !== null && tally.wrong.push(`${name}: ${what}: ${fault}`);
  const next = simulated(cib, nowMs);
  if (next.fault !== null) {
    tally.refused.push(`${name}: ${next.fault}`);
    return;
  }
  const ids = working.resources.filter(({ orphan }) => !orphan).map(({ id }) => id);
  const pick = <T>(from: T[]): T[] => from.slice(name.length % from.length).slice(0, 1);
  const asked = new Set([...ids.slice(0, 2), ...ids.slice(-2), ...pick(ids)]);
  const followed = new Set<string>();
  for (const one of [...asked].flatMap((id) => explainResource(working, id, null))) {
    tally.sentences += 1;
    if (contradiction(one, next)) note(one.summary, "the next state is another");
    for (const advice of adviceOf(one)) {
      if (followed.has(advice.commands.join())) continue;
      followed.add(advice.commands.join());
      tally.advice += 1;
      const id = working.resourcesById.get(one.resource)?.xml.id ?? one.resource;
      note(one.resource, await follow(working, id, advice));
    }
  }
  const lines = [
    ...pick(ids).map((id) => ["resource", "disable", id]),
    ...pick(working.nodes).map((node) => ["node", "standby", node.name]),
  ];
  for (const words of lines) {
    tally.pairs += 1;
    note(words.join(" "), await pair(cib, nowMs, words));
  }
}

export async function checkRecorded(
  chosen: (name: string, index: number) => boolean,
): Promise<Tally> {
  const tally: Tally = { cases: 0, sentences: 0, advice: 0, pairs: 0, refused: [], wrong: [] };
  for (const [name, read] of [...cases()].filter(([each], index) => chosen(each, index))) {
    tally.cases += 1;
    const known = tally.wrong.length;
    await checkCase(name, read(), tally).catch((error: Error) =>
      tally.wrong.push(`${name}: ${error.stack}`),
    );
    if (import.meta.main)
      console.log(
        tally.wrong
          .slice(known)
          .map((line) => `BAD ${line}`)
          .join("\n") || `ok  ${name}`,
      );
  }
  return tally;
}

if (import.meta.main) {
  const given = process.argv.length > 2 ? process.argv.slice(2) : ["1"];
  const { wrong, ...counts } = await checkRecorded(
    (name, index) => given.includes(name) || index % Number(given[0]) === 0,
  );
  console.log(JSON.stringify({ ...counts, wrong: wrong.length }));
  process.exit(wrong.length === 0 ? 0 : 1);
}
