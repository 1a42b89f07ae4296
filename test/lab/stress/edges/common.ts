import { type Cluster, ensure } from "../../harness/checks.ts";
import { install, must, on, peek, until } from "../../harness/machines.ts";
import { allOnline, rest } from "../../harness/services.ts";

/** A device that writes down what it is given, and switches nothing. */
const FENCE_NOTES = `#!/bin/sh
[ $# = 0 ] && input=$(cat) || input=action=metadata
case $input in *action=metadata*) exec fence_lab -o metadata;; esac
echo $input >>/run/fence-notes
`;

/** A service that is a file in /run, and touches no disk. */
const PLAIN = `#!/bin/sh
state=/run/plain-$OCF_RESOURCE_INSTANCE
case $1 in
  meta-data) exec /usr/lib/ocf/resource.d/lab/moody meta-data;;
  start) echo "$OCF_RESKEY_password" >$state;;
  stop) rm -f $state;;
  monitor) [ -e $state ] || exit 7;;
esac
`;

export function installAgents({ nodes }: Cluster): void {
  install(nodes, "/usr/sbin/fence_notes", FENCE_NOTES);
  install(nodes, "/usr/lib/ocf/resource.d/lab/plain", PLAIN);
}

export function linesOf(node: string, path: string): string[] {
  return (peek(node, `root${path}`) ?? "").split("\n").filter((line) => line !== "");
}

/** What `fence_notes` was given to reboot a target, on any node. */
export function reboots({ nodes }: Cluster, target: string): string[] {
  const notes = nodes.flatMap((node) => linesOf(node, "/run/fence-notes"));
  return notes.filter((line) => line.includes("action=reboot") && line.includes(target));
}

export function runsOn(node: string, plain: string): boolean {
  return peek(node, `root/run/plain-${plain}`) !== null;
}

/** Stops the cluster, has its machines changed, and starts it again. */
export async function restartWith(
  { nodes }: Cluster,
  change: (node: string) => void,
): Promise<void> {
  must("node1", "pcs cluster stop --all");
  for (const node of nodes) change(node);
  must("node1", "pcs cluster start --all");
  await until("all are online", () => allOnline("node1", nodes.length), 120);
  await rest("node1");
}

export function ensureUnharmed({ fenced }: Cluster, from = "node1"): void {
  ensure(fenced().length === 0, `fenced: ${fenced().join(", ")}`);
  const failures = on(from, "crm_mon -1 --exclude=all --include=failures").out.trim();
  ensure(failures === "", failures);
}
