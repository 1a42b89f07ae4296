import type { ConfNode } from "./model.ts";

/**
 * Which node of the list this machine is: by its host name, that name with ever less of its domain,
 * the only full name with the same short form. Null when none matches.
 */
export function findLocalNode(nodes: ConfNode[], hostName: string): ConfNode | null {
  const called = (name: string) =>
    nodes.find((n) => n.name === name) ?? nodes.find((n) => n.addresses.get(0) === name);
  for (const labels = hostName.split("."); labels.length > 0; labels.pop()) {
    const exact = called(labels.join("."));
    if (exact !== undefined) return exact;
  }
  const short = shortForm(hostName);
  const byShort = nodes.filter((node) => {
    const names = [node.name ?? "", node.addresses.get(0) ?? ""];
    return names.some((name) => !isAddress(name) && shortForm(name) === short);
  });
  return byShort.length === 1 ? byShort[0]! : null;
}

/** A literal address rather than a host name. */
export function isAddress(text: string): boolean {
  return /^[\d.]+$|:/.test(text);
}

function shortForm(name: string): string {
  return name.split(".")[0] ?? name;
}
