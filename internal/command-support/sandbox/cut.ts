import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { machinesOf, nodeRoot, type Sandbox, SandboxError, type SandboxNode } from "./layout.ts";

/**
 * Cuts the network between two nodes: each drops what comes from and goes to the other's address
 * (`run/muster/cut`, read by the ring and by corosync-qdevice). Both ends are told, as with a pulled cable.
 */
export function cut(sandbox: Sandbox, node: SandboxNode, from: SandboxNode[]): void {
  if (from.every(({ name }) => name === node.name))
    throw new SandboxError(`${node.name} can only be cut off from another node`);
  for (const other of from) {
    if (other.name === node.name) continue;
    add(sandbox, node, other.address);
    add(sandbox, other, node.address);
  }
}

/** Mends every cut of the sandbox. */
export function heal(sandbox: Sandbox): void {
  for (const node of machinesOf(sandbox)) setCuts(sandbox, node, []);
}

export function cutAddresses(sandbox: Sandbox, node: SandboxNode): string[] {
  try {
    return readFileSync(cutFile(sandbox, node), "utf8").split("\n").filter(Boolean);
  } catch {
    return [];
  }
}

function add(sandbox: Sandbox, node: SandboxNode, address: string): void {
  setCuts(sandbox, node, [...new Set([...cutAddresses(sandbox, node), address])]);
}

export function setCuts(sandbox: Sandbox, node: SandboxNode, addresses: string[]): void {
  const file = cutFile(sandbox, node);
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, addresses.map((line) => `${line}\n`).join(""));
}

function cutFile(sandbox: Sandbox, node: SandboxNode): string {
  return join(nodeRoot(sandbox, node), "run/muster/cut");
}
