/** Asks fence devices about nodes. It never sends an action that switches anything. */
import { builtinAgents } from "../../../agents/mod.ts";
import {
  agentInput,
  type FenceAgentInfo,
  type FenceDevice,
  hasHost,
  hostCheck,
  onlyObserves,
  parseHostList,
  portOf,
} from "../../engine/fencer/mod.ts";
import type { SpawnResult } from "../../foundations/ports/mod.ts";
import {
  baseEnvironment,
  findAgent,
  inputWithSecrets,
  METADATA_INPUT,
  readFenceInfo,
} from "../../host/agents/mod.ts";
import type { DeviceAnswer, NodePlan } from "../../reports/check/mod.ts";
import { reasonOf, run, withoutSecrets } from "./agents.ts";

/** The exit code of `status` for a plug that is off. */
const OFF = 2;
/** Their `status` is about a key on a disk, which only the node itself can register. */
const NO_POWER_STATE = /^fence_(scsi|mpath)$/;

const RETRY_MS = 1_000;

type Verdict = Pick<DeviceAnswer, "answer" | "reason" | "tookMs">;

/** Devices are asked side by side, and each only one thing at a time. */
export async function askDevices(
  plan: NodePlan["devices"],
  deadline: number,
): Promise<DeviceAnswer[]> {
  const agents = new Set(plan.map(({ device }) => device.agent));
  const infos = new Map([...agents].map((agent) => [agent, infoOf(agent, deadline)]));
  const answers = await Promise.all(
    plan.map(async ({ device, targets }) => {
      const asker = new Asker(device, await infos.get(device.agent)!, deadline);
      const all: DeviceAnswer[] = [];
      for (const target of onlyObserves(device) ? [] : targets)
        all.push({ device: device.id, target, ...(await asker.about(target)) });
      return all;
    }),
  );
  return answers.flat();
}

class Asker {
  readonly #device: FenceDevice;
  readonly #info: FenceAgentInfo | null;
  readonly #deadline: number;
  readonly #results = new Map<string, SpawnResult>();

  constructor(device: FenceDevice, info: FenceAgentInfo | null, deadline: number) {
    // With pcmk_status_action=reboot and the like, a question would be a fencing.
    const parameters = Object.entries(device.parameters).filter(
      ([name]) => !/^pcmk_\w+_action$/.test(name),
    );
    this.#device = { ...device, parameters: Object.fromEntries(parameters) };
    this.#info = info;
    this.#deadline = deadline;
  }

  /** `unknown` has a reason only if the configuration says that the device is for this target. */
  async about(target: string): Promise<Verdict> {
    const check = hostCheck(this.#device, this.#info);
    if (check === "dynamic-list" && (await this.#lacks(target)))
      return { answer: "unknown", reason: "", tookMs: 0 };
    const tellsPower = this.#knows("status") && !NO_POWER_STATE.test(this.#device.agent);
    const result = await this.#ask(tellsPower ? "status" : "monitor", tellsPower ? target : null);
    const tookMs = Math.round(result.runMs);
    const hasEnded = result.outcome === "exited";
    if (hasEnded && result.code === 0)
      return { answer: tellsPower ? "on" : "answers", reason: "", tookMs };
    // Agents also end with this code when their options are wrong, and then they say so.
    if (hasEnded && result.code === OFF && tellsPower && !/Failed:/.test(result.stderr))
      return { answer: "off", reason: "", tookMs };
    if (!hasEnded && result.outcome === "timeout") return { answer: "late", reason: "", tookMs };
    const isUnknown =
      check === "status" ? succeeded(await this.#ask("monitor", null)) : await this.#lacks(target);
    return {
      answer: isUnknown ? "unknown" : "failed",
      reason: check === "status" && isUnknown ? "" : reasonOf(result),
      tookMs,
    };
  }

  #knows(action: string): boolean {
    return this.#info?.actions.includes(action) === true;
  }

  /** Whether the device lists its plugs, and the target's is not among them. */
  async #lacks(target: string): Promise<boolean> {
    if (!this.#knows("list")) return false;
    const list = await this.#ask("list", null);
    const { plug, port } = this.#device.parameters;
    const isStatic = hostCheck(this.#device, this.#info) === "static-list";
    const name = (isStatic ? (plug ?? port) : undefined) ?? portOf(this.#device, target);
    return succeeded(list) && !hasHost(parseHostList(list.stdout), name);
  }

  async #ask(action: "status" | "monitor" | "list", target: string | null): Promise<SpawnResult> {
    const key = `${action} ${target}`;
    const known = this.#results.get(key);
    if (known !== undefined) return known;
    const input = agentInput(this.#device, action, target, this.#info);
    let result = await this.#run(input);
    if (result.outcome === "exited" && result.code !== 0 && result.code !== OFF) {
      // Another node may have had the device's only session.
      await Bun.sleep(RETRY_MS * (1 + Math.random()));
      result = await this.#run(input);
    }
    this.#results.set(key, result);
    return result;
  }

  async #run(input: string): Promise<SpawnResult> {
    const { value: stdin, faults } = inputWithSecrets(this.#device.id, input);
    if (faults[0] !== undefined) return notRun(faults[0]);
    const given = new Set(input.split("\n"));
    const secrets = String(stdin)
      .split("\n")
      .flatMap((line) => (given.has(line) ? [] : line.slice(line.indexOf("=") + 1)));
    return withoutSecrets(
      await runAgent(this.#device.agent, [], stdin, this.#deadline),
      secrets,
      Object.entries(this.#device.parameters),
    );
  }
}

async function infoOf(agent: string, deadline: number): Promise<FenceAgentInfo | null> {
  const { stdout } = await runAgent(agent, ["-o", "metadata"], METADATA_INPUT, deadline);
  return readFenceInfo(stdout);
}

async function runAgent(
  agent: string,
  words: string[],
  stdin: string | Buffer<ArrayBuffer>,
  deadline: number,
): Promise<SpawnResult> {
  const found = findAgent({ class: "stonith", provider: null, type: agent }, builtinAgents);
  if (found === null) return notRun(`${agent} is not installed`);
  const timeoutMs = Math.max(1, deadline - performance.now());
  const env = { ...baseEnvironment(), LC_ALL: "C" };
  return run({ argv: [...found.argv, ...words], env, stdin, timeoutMs });
}

function notRun(error: string): SpawnResult {
  return { outcome: "failed", code: 0, stdout: "", stderr: "", error, runMs: 0 };
}

function succeeded({ outcome, code }: SpawnResult): boolean {
  return outcome === "exited" && code === 0;
}
