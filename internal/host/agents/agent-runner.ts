import type { AgentId, RunOutcome, UnitNews } from "../../engine/executor/mod.ts";
import { BUILT_IN_ALERT } from "../../engine/node/mod.ts";
import type { Cancel, Log, SpawnResult } from "../../foundations/ports/mod.ts";
import { errnoText } from "../os/errno-text.ts";
import { clusterOwner } from "../os/ownership.ts";
import { rootPrefix, underRoot } from "../os/paths.ts";
import { startOf } from "../os/process-stat.ts";
import { baseEnvironment, makeAgentFolders, workingFolder } from "./agent-environment.ts";
import type { AgentHost, AgentRun } from "./agent-host.ts";
import { AgentJournal } from "./agent-journal.ts";
import { logErrorOutput } from "./agent-log.ts";
import { type BuiltinAgents, findAgent, METADATA_INPUT, ownCommand } from "./agents.ts";
import { OutputMask } from "./output-mask.ts";
import { environmentWithSecrets, inputWithSecrets } from "./secrets.ts";
import { ServiceWatch } from "./service-watch.ts";
import { spawn } from "./spawn.ts";

const LONGEST_OUTPUT = 256 * 1024;

/** Does a unit's job; see systemd.ts. */
export interface UnitHost {
  run(job: Extract<AgentRun, { type: "run-unit" }>, done: (outcome: RunOutcome) => void): Cancel;
  watch(onChange: (news: UnitNews) => void): void;
  close(): Promise<void>;
}

interface Runner {
  builtins: BuiltinAgents;
  environment: Record<string, string>;
  journal: AgentJournal;
  /** Null while nobody wants to be told. */
  services: ServiceWatch | null;
  log: Log;
}

/** Runs agents as processes, and units by way of systemd. */
export function createAgentHost(builtins: BuiltinAgents, units: UnitHost, log: Log): AgentHost {
  makeAgentFolders();
  // Agents compare what programs print with English words.
  const environment = { ...baseEnvironment(), LC_ALL: "C" };
  const journal = new AgentJournal(underRoot("/run/muster/agents"));
  journal.killOrphanedAgents();
  const runner: Runner = { builtins, environment, journal, services: null, log };
  const mask = new OutputMask();
  return {
    close() {
      runner.services?.close();
      return units.close();
    },
    watchServices(onChange) {
      runner.services = new ServiceWatch(underRoot("/run/muster/services"), onChange);
    },
    watchUnits: (onChange) => units.watch(onChange),
    start(run, tell) {
      const done = (raw: RunOutcome): void => {
        const outcome = mask.apply(run, raw);
        logErrorOutput(log, run, outcome.stderr);
        tell(outcome);
      };
      switch (run.type) {
        case "run":
          return runAgent(run, runner, done);
        case "run-fence":
          return runFence(run, runner, done);
        case "run-alert":
          return runAlert(run, environment, done);
        case "run-unit":
          return units.run(run, done);
      }
    },
  };
}

function runAgent(
  run: Extract<AgentRun, { type: "run" }>,
  { builtins, environment, journal, services, log }: Runner,
  done: (outcome: RunOutcome) => void,
): Cancel {
  const found = findAgent(run.agent, builtins);
  if (found === null) return later(done, notThere());
  const secrets = environmentWithSecrets(run.env);
  for (const fault of secrets.faults) log.write("error", fault);
  // A stop that is not even tried would get the node fenced.
  if (secrets.faults.length > 0 && run.action !== "stop") {
    const error = "Resource agent's secrets could not be read";
    return later(done, { ...notThere(), errno: "ENOSECRETS", error });
  }
  const env = { ...environment, ...secrets.value };
  // The installed tree and the built-in agents may be in different places.
  if (found.ocfRoot !== "") env["OCF_ROOT"] = found.ocfRoot;
  const argv = [...found.argv, ...agentWords(run.agent, run.action)];
  const input = run.agent.class === "stonith" ? { stdin: METADATA_INPUT } : {};
  const { timeoutMs, sparesChildren = false } = run;
  let started = 0;
  let startTicks = Infinity;
  const onStart = (pid: number): void => {
    started = pid;
    journal.begin(pid);
    if (run.service !== undefined) startTicks = Number(startOf(pid) ?? Infinity);
  };
  const { killAfterMs, service } = run;
  const spare =
    killAfterMs && service ? services?.killAfter(service.resource, killAfterMs) : undefined;
  return spawn.run(
    { argv, env, cwd: workingFolder(), timeoutMs, sparesChildren, onStart, ...input },
    (result) => {
      spare?.();
      journal.end(started);
      if (run.service !== undefined) services?.ran(run.service, run.env, startTicks, result);
      // Nobody reads what other actions print, and results travel between nodes.
      const stdout =
        run.action === "meta-data" ? result.stdout : result.stdout.slice(0, LONGEST_OUTPUT);
      done(outcomeOf({ ...result, stdout }));
    },
  );
}

/** Fence agents give their meta-data for an option, all others for an action. */
function agentWords(agent: AgentId, action: string): string[] {
  return agent.class === "stonith" ? ["-o", "metadata"] : [action];
}

function runFence(
  run: Extract<AgentRun, { type: "run-fence" }>,
  { builtins, environment, log }: Runner,
  done: (outcome: RunOutcome) => void,
): Cancel {
  const found = findAgent({ class: "stonith", provider: null, type: run.agent }, builtins);
  if (found === null) return later(done, notThere());
  const { value: stdin, faults } = inputWithSecrets(run.device, run.stdin);
  for (const fault of faults) log.write("error", fault);
  if (faults.length > 0) {
    return later(done, { ...notThere(), errno: "ENOSECRETS", error: "Failed to get CIB secrets" });
  }
  const request = {
    argv: found.argv,
    // By this name the fence-agents turn off their own timeouts, which are shorter than ours.
    env: { ...environment, PCMK_service: "pacemaker-fenced" },
    cwd: workingFolder(),
    stdin,
    timeoutMs: run.timeoutMs,
    keepsPriority: true,
  };
  return spawn.run(request, (result) => done(outcomeOf(result)));
}

/** Alert agents are the administrator's own programs: they get no more rights than the cluster's user. */
function runAlert(
  run: Extract<AgentRun, { type: "run-alert" }>,
  environment: Record<string, string>,
  done: (outcome: RunOutcome) => void,
): Cancel {
  const env = { ...environment, ...run.env };
  // The built-in agent reads logs that only root may read. No option of the alert becomes a variable.
  if (run.path === BUILT_IN_ALERT) {
    const words = run.question === undefined ? ["alert", "send"] : ["look", run.question];
    const own = { argv: [...ownCommand(), ...words], stdin: "null", env, timeoutMs: run.timeoutMs };
    return spawn.run(own, (result) => done(outcomeOf(result)));
  }
  // A sandbox node has the rights of whoever started it, and no users of its own.
  const drops = process.geteuid?.() === 0 && rootPrefix() === "";
  const user = drops ? clusterOwner() : null;
  if (drops && user === null) {
    return later(done, { ...notThere(), error: "user hacluster does not exist" });
  }
  const request = { argv: [run.path], env, timeoutMs: run.timeoutMs };
  return spawn.run(user === null ? request : { ...request, user }, (result) =>
    done(outcomeOf(result)),
  );
}

function notThere(): RunOutcome {
  const error = "No such file or directory";
  return { outcome: "failed", code: 0, stdout: "", stderr: "", error, errno: "ENOENT", runMs: 0 };
}

function later(done: (outcome: RunOutcome) => void, outcome: RunOutcome): Cancel {
  queueMicrotask(() => done(outcome));
  return () => undefined;
}

function outcomeOf(result: SpawnResult): RunOutcome {
  if (result.errno === undefined) return result;
  return { ...result, error: errnoText(result.errno) ?? result.error ?? result.errno };
}
