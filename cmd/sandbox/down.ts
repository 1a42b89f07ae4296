import { existsSync, lstatSync, rmSync } from "node:fs";
import { join } from "node:path";
import {
  ARBITRATOR,
  killNodes,
  MAX_NODES,
  nodeName,
  requireTrust,
} from "../../internal/command-support/sandbox/mod.ts";
import { pagePath } from "./page.ts";

/**
 * Ends every process of the sandbox and removes its files; false when there was nothing of either.
 * It reads nothing that could be damaged, and runs nothing from the folder.
 */
export function down(dir: string): boolean {
  requireTrust(dir, 0);
  // All at once: a node that dies may be booted again by a fence agent of another.
  const killed = killNodes(
    pagePath(dir),
    join(dir, ARBITRATOR),
    ...Array.from({ length: MAX_NODES }, (_, i) => join(dir, nodeName(i))),
  );
  if (!isSandbox(dir, killed > 0)) return killed > 0;
  rmSync(dir, { recursive: true, force: true });
  return true;
}

/** One sign alone may be chance, in a folder of other things. */
export function isSandbox(dir: string, hadProcesses = false): boolean {
  if (!existsSync(`${dir}/.`)) return false;
  const signs = [
    hadProcesses,
    existsSync(join(dir, "sandbox.json")),
    existsSync(join(dir, "node1/run/muster")),
    existsSync(`${dir}/bin/.`) &&
      lstatSync(join(dir, "bin/muster"), { throwIfNoEntry: false })?.isSymbolicLink(),
  ];
  return signs.filter(Boolean).length >= 2;
}
