/** What the checks of database-life.ts share. */
import { ensure } from "../../harness/checks.ts";
import { lab, must, on, until } from "../../harness/machines.ts";
import { type Client, primaryOf } from "./client.ts";
import { inSync } from "./guide.ts";

export const LIMIT_S = 240;
export const DATA = "/var/lib/postgresql/17/main";

export function shown(node: string, line: string): string {
  const printed = must(node, `${line} 2>&1`);
  console.log(`${node}# ${line}\n${printed}`);
  return printed;
}

export function init(nodes: string[]): void {
  lab("reboots", "off");
  must("node1", `echo lab | muster init ${nodes.join(" ")} --fence fence_lab`);
  must("node1", "pcs property set load-threshold=0%");
}

export async function told(node: string, words: RegExp): Promise<string> {
  const says = (): boolean => words.test(on(node, "muster status").out);
  await until(`the status says ${words}`, says, LIMIT_S, 1000);
  return shown(node, "muster status | sed '/^\\* The nodes are connected/,$d'");
}

export async function ensureNoLoss(client: Client, nodes: string[]): Promise<void> {
  await inSync(nodes, LIMIT_S);
  await client.writes(LIMIT_S);
  const writes = client.acknowledged();
  ensure(client.lacking(primaryOf(nodes)!, writes) === 0, "acknowledged writes are lost");
}
