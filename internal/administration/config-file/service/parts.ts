/** The parts of which the file for a service is made, as lines of YAML with their comments. */
import { stringify } from "yaml";
import { isDatabaseType } from "../../../foundations/cib/mod.ts";
import type { Address } from "./wishes.ts";

export type Lines = string[];

export const SCOPE =
  "# With --prune, this file leaves fencing, alerts, rights and the cluster's settings alone.\nscope: services\n\n";

/** The resource leaves a node at its third failure there, if another one can run it. */
export const LIMITS = { "move-after-failures": 3, "failure-timeout": "10min" };
export const FOLLOWS_NETWORK = { "follow-network": true, ...LIMITS };

export function flow(value: unknown): string {
  return stringify(value, {
    collectionStyle: "flow",
    flowCollectionPadding: false,
    lineWidth: 0,
  }).trimEnd();
}

/** A key with the lines below it; nothing if there are none. */
export function block(key: string, ...parts: (string | Lines)[]): Lines {
  const lines = parts.flat();
  return lines.length === 0 ? [] : [`${flow(key)}:`, ...lines.map((line) => line && `  ${line}`)];
}

/** With an empty line between those that have any. */
export function spaced(...parts: Lines[]): Lines {
  return parts
    .filter((lines) => lines.length > 0)
    .flatMap((lines, at) => (at > 0 ? ["", ...lines] : lines));
}

export function item(value: object): string {
  return `- ${flow(value)}`;
}

export function primitive(id: string, agent: string, parameters: object, meta: object = {}): Lines {
  const settings = Object.entries({ parameters, meta }).filter(
    ([, all]) => Object.keys(all).length > 0,
  );
  return block(
    id,
    `agent: ${flow(agent)}`,
    settings.map(([key, all]) => `${key}: ${flow(all)}`),
  );
}

export function address(id: string, parameters: Address, meta: object): Lines {
  return primitive(id, "ocf:heartbeat:IPaddr2", parameters, meta);
}

export function unit(
  id: string,
  name: string,
  check: string | undefined,
  interval?: string,
  settingsFiles: string[] = [],
): Lines {
  const isTimer = /\.(timer|path)$/.test(name);
  // MariaDB's unit allows 900 s, for a recovery after a crash and for flushing a large cache.
  // A failure must not expire while the recovery from it is still under way.
  const [limit, expiry] = isDatabaseType(name)
    ? ["960s", { "failure-timeout": "20min" }]
    : ["100s"];
  const health = [
    `# Each node asks its own instance ${interval ? `every ${interval}` : "once a second"}. Without a check, one that hangs or answers with errors goes unnoticed.`,
    check === undefined ? "# health-check: http://localhost/" : `health-check: ${flow(check)}`,
    ...(interval ? [`health-check-interval: ${interval}`] : []),
    "# It is restarted after a minute without any answer. To change that, set health-check-restart to a time or to never.",
  ];
  return block(
    id,
    `agent: ${flow(`systemd:${name}`)}`,
    block(
      "meta",
      isTimer && check === undefined ? [] : health,
      "# At its third failure on a node, it leaves that node if another one can run it.",
      Object.entries({ ...LIMITS, ...expiry }).map((pair) => pair.join(": ")),
      settingsFiles.length > 0 ? `settings-files: ${flow(settingsFiles.join())}` : [],
    ),
    block(
      "operations",
      item({ name: "monitor", interval: "10s", timeout: "100s" }),
      item({ name: "start", timeout: limit }),
      isTimer
        ? "# A job that is running gets half of this time to finish, and is then stopped."
        : [],
      item({ name: "stop", timeout: isTimer ? "300s" : limit }),
    ),
  );
}

export function drbdClone(cloneId: string, id: string, resource: string): Lines {
  return block(
    cloneId,
    `meta: ${flow({ promotable: true, "promoted-max": 1, "clone-max": 2, notify: true })}`,
    block(
      "clone",
      block(
        id,
        "agent: ocf:linbit:drbd",
        `parameters: ${flow({ drbd_resource: resource })}`,
        block(
          "operations",
          "# Each role needs its own monitor, with its own interval.",
          item({ name: "monitor", interval: "10s", timeout: "30s", role: "Promoted" }),
          item({ name: "monitor", interval: "11s", timeout: "30s", role: "Unpromoted" }),
          item({ name: "start", timeout: "240s" }),
          item({ name: "stop", timeout: "100s" }),
          "# DRBD's fence handler may wait 90 s for a node's fencing.",
          item({ name: "promote", timeout: "150s" }),
          item({ name: "demote", timeout: "90s" }),
          item({ name: "notify", timeout: "90s" }),
        ),
      ),
    ),
  );
}
