/** Names of the nodes whose id Corosync lists as joined. */
export function onlineNames(members: string, nodes: string): string[] {
  const joined = [...members.matchAll(/runtime\.members\.(\d+)\.status .*= joined/g)].map(
    (match) => match[1],
  );
  const byIndex = new Map<string, { id?: string; name?: string }>();
  for (const match of nodes.matchAll(/nodelist\.node\.(\d+)\.(nodeid|name) .*= (.*)/g)) {
    const entry = byIndex.get(match[1]!) ?? {};
    if (match[2] === "nodeid") entry.id = match[3]!;
    else entry.name = match[3]!;
    byIndex.set(match[1]!, entry);
  }
  return [...byIndex.values()].flatMap(({ id, name }) =>
    id !== undefined && name !== undefined && joined.includes(id) ? [name] : [],
  );
}
