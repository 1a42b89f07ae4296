import type { ConfNode } from "./model.ts";

/**
 * Which node of the list this machine is: by its host name, the name without domain, a full name
 * with the same short form. Null when none matches.
 */
export function findLocalNode(nodes: ConfNode[], hostName: string): ConfNode | null {
  const called = (name: string) =>
    nodes.find((n) => n.name === name) ?? nodes.find((n) => n.addresses.get(0) === name);
  const short = shortForm(hostName);
  const exact = called(hostName) ?? called(short);
  if (exact !== undefined) return exact;
  const byShort = nodes.find((node) => {
    const names = [node.name ?? "", node.addresses.get(0) ?? ""];
    return names.some((name) => !isAddress(name) && shortForm(name) === short);
  });
  return byShort ?? null;
}

/** A literal address rather than a host name. */
export function isAddress(text: string): boolean {
  return /^[\d.]+$|:/.test(text);
}

function shortForm(name: string): string {
  return name.split(".")[0] ?? name;
}
