import { explainFailure } from "../../administration/pcs/mod.ts";
import { err, ok, type Result, shell } from "../../foundations/base/mod.ts";
import { nodeAccess } from "./nodes.ts";

const TIMEOUT_MS = 60_000;

/** One request of muster's own commands to a node's pcsd. The error names the node and the next step. */
export async function askPcsd(
  node: string,
  route: string,
  form: Record<string, string> = {},
): Promise<Result<string>> {
  const access = nodeAccess(TIMEOUT_MS);
  const host = (await access.known()).get(node);
  if (host === undefined)
    return err(`pcs has no token for ${node}; run '${shell`pcs host auth ${node}`}'`);
  const answer = await access.call(host, `remote/${route}`, form);
  return answer.ok ? ok(answer.body) : err(explainFailure(node, answer));
}
