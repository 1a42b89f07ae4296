/** Puts a question to another node: through its pcsd, or in a sandbox directly. */
import { err, ok, type Result } from "../../foundations/base/mod.ts";
import { rootPrefix } from "../../host/os/mod.ts";
import { AgentStates, type Survey } from "../../reports/check/mod.ts";
import { NODE_QUESTIONS, type Questions } from "../../reports/status/mod.ts";
import { isUp, loadSandbox, nodeEnvironment, type Sandbox } from "../sandbox/mod.ts";
import { nodeAccess } from "./nodes.ts";

export interface Silence {
  cause: Exclude<Survey["silent"][number]["cause"], "slow">;
  reason: string;
  timedOut?: boolean;
  /** This node has a token for it, which it no longer accepts. */
  hasRefusedToken?: boolean;
}

/** Their answers go into reports, whose reader this node has admitted. So a reader gets the same story as root. */
const ASKED_AS_NODE: (keyof Questions)[] = ["ownRecord", "recentPart"];
/** A dry run waits this long for a node's word on its agents. */
const AGENTS_MS = 5_000;

export async function askNode<Name extends keyof typeof NODE_QUESTIONS>(
  node: string,
  name: Name,
  input: Questions[Name][0],
  timeoutMs: number,
): Promise<Result<unknown, Silence>> {
  const folder = rootPrefix() === "" ? undefined : process.env["MUSTER_SANDBOX"];
  const sandbox = folder === undefined ? null : loadSandbox(folder);
  const question = JSON.stringify(input);
  const answer = await (sandbox === null
    ? throughPcsd(node, name, question, timeoutMs)
    : inSandbox(sandbox, node, name, question, timeoutMs));
  if (!answer.ok) return answer;
  try {
    return ok(JSON.parse(answer.value));
  } catch {
    return err({ cause: "unreachable", reason: "its answer is not JSON" });
  }
}

/** Null if the node cannot tell. */
export async function askAgents(node: string, agents: string[]): Promise<AgentStates | null> {
  const answer = await askNode(
    node,
    "agentStates",
    { agents: agents.filter((name) => !name.includes(":/")) },
    AGENTS_MS,
  );
  return (answer.ok && AgentStates.safeParse(answer.value).data) || null;
}

async function throughPcsd(
  node: string,
  name: keyof typeof NODE_QUESTIONS,
  question: string,
  timeoutMs: number,
): Promise<Result<string, Silence>> {
  const access = nodeAccess(timeoutMs, ASKED_AS_NODE.includes(name));
  const host = new Map(await access.known()).get(node);
  if (host === undefined) return err({ cause: "unauthorized", reason: "pcs has no token for it" });
  const answer = await access.call(host, `remote/${NODE_QUESTIONS[name].route}`, { question });
  if (answer.ok) return ok(answer.body);
  if (answer.layer === "unsupported")
    return err({ cause: "older", reason: "its pcsd does not know the request" });
  const isRefused = answer.layer === "authentication" || answer.layer === "permission";
  const timedOut = answer.layer === "timeout" || answer.layer === "silent";
  return err({
    cause: isRefused ? "unauthorized" : "unreachable",
    reason: answer.message,
    timedOut,
    ...(answer.layer === "authentication" && { hasRefusedToken: true }),
  });
}

/** A sandbox's nodes have no pcsd. */
async function inSandbox(
  sandbox: Sandbox,
  name: string,
  question: string,
  input: string,
  timeoutMs: number,
): Promise<Result<string, Silence>> {
  const node = sandbox.nodes.find((each) => each.name === name);
  if (node === undefined || !isUp(sandbox, node))
    return err({ cause: "unreachable", reason: "it is powered off" });
  const child = Bun.spawn([process.execPath, "look", question], {
    env: nodeEnvironment(sandbox, node),
    stdin: new Blob([input]),
    stderr: "ignore",
    timeout: timeoutMs,
    killSignal: "SIGKILL",
  });
  const [text, code] = await Promise.all([child.stdout.text(), child.exited]);
  return code === 0
    ? ok(text)
    : err({
        cause: "unreachable",
        reason: "no answer in time",
        timedOut: child.signalCode !== null,
      });
}
