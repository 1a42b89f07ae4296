import type { Right } from "../permissions.ts";

/**
 * The right that a command of pcs takes in the API and on the page; the longest match counts. What
 * is not listed takes `full`, since ACLs guard only the CIB. `nobody`: it works on the node's files.
 */
const COMMANDS: Partial<Record<Right | "nobody", string>> = {
  read: `acl config, alert config, cluster cib, cluster config show, cluster corosync, cluster status,
    cluster verify, config show, constraint config, constraint ref, property config,
    property defaults, property describe, quorum config, quorum device status, quorum status,
    resource agents, resource config, resource describe, resource explain, resource failcount show,
    resource group list, resource list, resource providers, resource relations, resource standards,
    resource status, status, stonith config, stonith describe, stonith history show,
    stonith level config, stonith list, stonith sbd config, stonith sbd status, stonith status,
    tag config, constraint colocation config, constraint location config, constraint order config,
    constraint ticket config, resource defaults config, resource op defaults config`,
  write: `alert, cib, cluster cib-push, cluster cib-upgrade, cluster disable, cluster enable, cluster start,
    cluster stop, constraint, node, property, resource, stonith, tag`,
  grant: "acl",
  full: `resource debug-demote, resource debug-monitor, resource debug-promote, resource debug-start,
    resource debug-stop, stonith sbd, stonith update-scsi-devices`,
  nobody: `client, cluster edit, cluster report, config backup, config restore, pcsd accept_token, stonith sbd device,
    stonith sbd watchdog test`,
};

export const commandRights: ReadonlyMap<string, Right | "nobody"> = new Map(
  Object.entries(COMMANDS).flatMap(([right, list]) =>
    list.split(/,\s+/).map((name) => [name, right as Right | "nobody"]),
  ),
);

/** With no further word, these only show. */
const SHOWING = `acl, alert, config, constraint, constraint colocation, constraint location,
  constraint order, constraint ticket, node attribute, node utilization, property, resource,
  resource defaults, resource op defaults, stonith, stonith level, tag`.split(/,\s+/);

/** Changes that can do what `pcs acl` does, and so take `grant` as well. */
export function reachesAcls([noun, verb, ...rest]: string[]): boolean {
  if (noun === "property") return rest.some((word) => word.split("=")[0] === "enable-acl");
  return noun === "cluster" && verb === "cib-push";
}

export function rightOfCommand(words: string[]): Right | "nobody" {
  if (SHOWING.includes(words.join(" "))) return "read";
  const matches = [...commandRights].filter(([name]) =>
    name.split(" ").every((word, i) => words[i] === word),
  );
  return matches.sort(([a], [b]) => b.length - a.length)[0]?.[1] ?? "full";
}
