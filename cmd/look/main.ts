import {
  readCib,
  readCibText,
  readOverview,
  required,
} from "../../internal/command-support/cluster/mod.ts";
import { errOut, out, readStdin } from "../../internal/command-support/program/mod.ts";
import { Limits } from "../../internal/foundations/base/mod.ts";
import { overviews } from "../../internal/operations/status/mod.ts";
import { Problem, type Questions, selectHistory } from "../../internal/reports/status/mod.ts";

const USAGE = `Usage: muster look QUESTION

pcsd starts this for its page and API, in its caller's name. It reads and prints JSON whose form
may change: scripts use the API ('muster help api'), people 'muster top'.
`;

function availability(): Promise<typeof import("../../internal/operations/availability/mod.ts")> {
  return import("../../internal/operations/availability/mod.ts");
}

const ANSWERS: {
  [Name in keyof Questions]: (input: Questions[Name][0]) => Promise<Questions[Name][1]>;
} = {
  overview: async () =>
    (await import("../../internal/operations/status/mod.ts")).withRecent(await readOverview()),
  cib: async () => (await import("./cib-json.ts")).cibJson(required(await readCibText())),
  configuration: async (words) => (await import("./pcs.ts")).configuration(words),
  history: async (wanted) => selectHistory(required(await readCib()), wanted),
  explain: async (id) => (await import("./reasons.ts")).explain(id),
  whatIf: async (supposition) => (await import("./reasons.ts")).suppose(supposition),
  timeline: async ({ hours }) => (await import("./timeline.ts")).timeline(hours),
  pcs: async (call) => (await import("./pcs.ts")).pcs(call),
  idleVersion: async () => (await import("./pcs.ts")).idleVersion(),
  export: async (withState) => (await import("./config-file.ts")).exportFile(withState),
  apply: async (call) => (await import("./config-file.ts")).applyFile(call),
  settings: async () => (await import("./settings.ts")).settings(),
  agents: async () => (await import("./settings.ts")).agents(),
  agent: async (name) => (await import("./settings.ts")).agent(name),
  properties: async () => (await import("./settings.ts")).properties(),
  log: async (wanted) => (await import("./logs.ts")).log(wanted),
  serviceOutput: async (request) =>
    (await import("../../internal/operations/service-output/mod.ts")).ownOutput(request),
  reload: async (request) =>
    (await import("../../internal/operations/daily/mod.ts")).reloadHere(request),
  nodeReport: async (request) =>
    (await import("../../internal/operations/check/mod.ts")).nodeReport(request),
  agentStates: async ({ agents }) =>
    (await import("../../internal/operations/check/mod.ts")).agentStates(agents),
  syncSettings: async (request) =>
    (await import("../../internal/operations/sync/mod.ts")).receive(request),
  lastIncidents: async ({ node, afterMs }) =>
    (await import("../../internal/operations/incident/mod.ts")).lastIncidents(node, afterMs),
  refreshCheck: async () =>
    (await import("../../internal/operations/status/mod.ts")).refreshCheck(),
  initMachine: async (question) =>
    (await import("../../internal/operations/init/mod.ts")).machineReport(question),
  initPorts: async (question) =>
    (await import("../../internal/operations/init/mod.ts")).tryPorts(question),
  watchdogReport: async () =>
    (await import("../../internal/operations/init/mod.ts")).watchdogReport(),
  recheck: async () => (await import("../../internal/operations/check/mod.ts")).recheck(),
  incident: async () => (await import("./logs.ts")).incident(),
  availability: async (period) => (await (await availability()).readAvailability(period)).report,
  lanes: async (period) => (await availability()).readHistory(period),
  ownRecord: async (request) => (await availability()).ownRecord(request),
  keepRecord: async () => (await availability()).keepRecord(),
  recentPart: async ({ sinceMs }) => (await import("./logs.ts")).partSince(sinceMs),
  metrics: async () => (await import("./metrics/collect.ts")).collectMetrics(),
};

/** A process of its own: it has the caller's rights, and pcsd's loop waits for no scheduler. */
export async function main([name = ""]: string[]): Promise<number> {
  if (name === "follow") return Promise.race([follow(), Bun.stdin.text().then(() => 0)]);
  const input = Object.hasOwn(ANSWERS, name) ? readStdin(2 * Limits.pcsdBodyBytes) : null;
  if (!input) {
    (name === "--help" ? out : errOut)(USAGE);
    return name === "--help" ? 0 : 1;
  }
  try {
    out(JSON.stringify(await ANSWERS[name as keyof Questions](JSON.parse(input) as never)));
    return 0;
  } catch (error) {
    if (!(error instanceof Problem)) throw error;
    out(JSON.stringify(error.body));
    return 1;
  }
}

/** An overview a line. It ends with its standard input, and so with pcsd. */
async function follow(): Promise<number> {
  for await (const overview of overviews()) out(`${JSON.stringify(overview)}\n`);
  return 0;
}
