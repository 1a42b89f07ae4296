import type { Sandbox, SandboxNode } from "../../command-support/sandbox/mod.ts";
import { isUp, nodeEnvironment } from "../../command-support/sandbox/mod.ts";
import type { Missing, Part } from "./file.ts";
import { partFrom } from "./save.ts";

/** Each part is packed on its node, where the agents are that say which parameters are secret. */
export async function* partsOf(
  sandbox: Sandbox,
  nodes: readonly SandboxNode[] = sandbox.nodes,
): AsyncGenerator<Part | Missing> {
  for (const node of nodes) {
    if (!isUp(sandbox, node)) {
      yield { node: node.name, why: "it is powered off" };
      continue;
    }
    const env = nodeEnvironment(sandbox, node);
    const child = Bun.spawn([process.execPath, "incident", "part", node.name], { env });
    yield partFrom(node.name, await child.stdout.text());
  }
}
