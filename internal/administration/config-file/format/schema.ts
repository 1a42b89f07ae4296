/** The format of the configuration file. `mapping/` says where each key is stored in the CIB. */
import { z } from "zod";
import { OWN_META } from "../../../foundations/cib/mod.ts";
import { type AllowedExpressions, ON_FAIL } from "../../pcs/mod.ts";
import { KINDS as SERVICE_KINDS, takesList, WORDS, type Word } from "../service/words.ts";
import { Agent, Count, entry, Flag, Id, oneOf, rule, Score, Text, Time, Value } from "./values.ts";

const Role = oneOf("Started", "Stopped", "Promoted", "Unpromoted", "Master", "Slave");
const Action = oneOf("start", "stop", "promote", "demote");
const Kind = oneOf("Mandatory", "Optional", "Serialize");
const Names = z.array(Text).min(1);
const Pairs = z.record(Text.min(1), Value);
/** An editor offers these names. Any other is allowed too. */
const MetaPairs = Pairs.meta({
  id: "MetaAttributes",
  properties: Object.fromEntries(OWN_META.map(({ name, short }) => [name, { description: short }])),
});

/** Names and values; or a list of such sets with rules, of which the first that applies counts. */
function settings(id: string, allowed: AllowedExpressions, pairs = Pairs): z.ZodType {
  const set = entry({ rule: rule(allowed).optional(), values: pairs });
  return z.union([pairs, z.array(set)]).meta({ id });
}

const Settings = settings("Settings", {});
const NodeSettings = settings("SettingsByNode", { attribute: true });

/** Refuses an entry that has none, or more than one, of these keys. */
function exactlyOne(...keys: string[]): z.core.$ZodCheck<Record<string, unknown>> {
  const choice = `${keys.slice(0, -1).join("', '")}' or '${keys.at(-1)}`;
  return z.refine((data) => keys.filter((key) => data[key] !== undefined).length === 1, {
    message: `needs exactly one of '${choice}'`,
    // Otherwise zod takes a faulty group or clone for a primitive, and reports only the faults of that.
    abort: keys.includes("agent"),
  });
}

/** Refuses an entry that has `key` without `other`. */
function needs(key: string, other: string): z.core.$ZodCheck<Record<string, unknown>> {
  return z.refine((data) => data[key] === undefined || data[other] !== undefined, {
    path: [key],
    message: `also needs the key '${other}'`,
  });
}

const Operation = entry({
  name: Text.describe("monitor, start, stop, promote, demote …"),
  interval: Time.describe("Default: 60s for monitor, else 0s"),
  timeout: Time,
  role: Role,
  "on-fail": oneOf(...ON_FAIL),
  "start-delay": Text,
  "interval-origin": Text,
  "record-pending": Flag,
  enabled: Flag,
  description: Text,
  parameters: NodeSettings,
  meta: NodeSettings,
})
  .partial()
  .required({ name: true })
  .meta({ id: "Operation" });

const KINDS = ["agent", "group", "clone", "bundle"];

const renamed = {
  "renamed-from": Id.optional().describe(
    "Its former name. A rename keeps maintenance, disabling, bans and secrets",
  ),
};

const anyResource = {
  description: Text.optional(),
  parameters: NodeSettings.optional().describe("For the agent: see 'pcs resource describe AGENT'"),
  meta: settings("ResourceMeta", {}, MetaPairs)
    .optional()
    .describe("For the cluster, such as resource-stickiness"),
};

const withAgent = {
  ...anyResource,
  utilization: Settings.optional(),
  operations: z
    .array(Operation)
    .optional()
    .describe(
      "Without this key a new resource, and with --prune any, gets the operations that its agent advises",
    ),
};

const Primitive = entry(
  { agent: Agent.optional(), template: Id.optional(), ...withAgent, ...renamed },
  KINDS,
)
  .check(exactlyOne("agent", "template"))
  .meta({ id: "Primitive" });

function members(member: z.ZodType, least: number, most: number, rule: string): z.ZodType {
  return z.record(Id, member).refine((all) => {
    const count = Object.keys(all).length;
    return count >= least && count <= most;
  }, rule);
}

const Group = entry({
  ...renamed,
  ...anyResource,
  group: members(Primitive, 1, Infinity, "needs at least one resource").describe(
    "Resources that run on one node and start in this order",
  ),
}).meta({ id: "Group" });

const Clone = entry({
  ...renamed,
  ...anyResource,
  clone: members(z.union([Primitive, Group]), 1, 1, "needs exactly one resource or group").describe(
    "A resource or group that runs on several nodes",
  ),
}).meta({ id: "Clone" });

const Container = entry({
  image: Text,
  replicas: Count,
  "replicas-per-host": Count,
  "promoted-max": Count,
  "run-command": Value,
  network: Text,
  options: Value,
})
  .partial()
  .required({ image: true })
  .meta({ id: "Container" });

const Port = entry({ port: Count, "internal-port": Count, range: Text })
  .partial()
  .check(exactlyOne("port", "range"));

const Mount = entry({
  "source-dir": Text,
  "source-dir-root": Text,
  "target-dir": Text,
  options: Text,
})
  .partial()
  .required({ "target-dir": true })
  .check(exactlyOne("source-dir", "source-dir-root"));

const Bundle = entry({
  ...renamed,
  ...anyResource,
  podman: Container.optional(),
  docker: Container.optional(),
  network: entry({
    "ip-range-start": Text,
    "control-port": Count,
    "host-interface": Text,
    "host-netmask": Count,
    "add-host": Flag,
    ports: z.array(Port),
  })
    .partial()
    .optional(),
  storage: z.array(Mount).optional(),
  bundle: members(Primitive, 0, 1, "takes at most one resource").describe(
    "The resource that runs inside the containers, or {}",
  ),
})
  .check(exactlyOne("podman", "docker"))
  .meta({ id: "Bundle" });

const ResourceSet = entry({
  resources: Names,
  sequential: Flag,
  "require-all": Flag,
  ordering: oneOf("group", "listed"),
  action: Action,
  role: Role,
  score: Score,
  kind: Kind,
})
  .partial()
  .required({ resources: true })
  .meta({ id: "ResourceSet" });

const constraint = {
  id: Id.describe("Optional. With an id, the constraint stays the same one however it is edited"),
  sets: z.array(ResourceSet).min(1),
};

const Location = entry({
  ...constraint,
  resource: Text,
  "resource-pattern": Text,
  node: Text,
  rule: rule({ attribute: true }),
  score: Score.describe("Above 0 prefers the node, below 0 avoids it; -INFINITY forbids it"),
  "score-attribute": Text,
  role: Role,
  "resource-discovery": oneOf("always", "never", "exclusive"),
})
  .partial()
  .check(
    exactlyOne("resource", "resource-pattern", "sets"),
    exactlyOne("node", "rule"),
    exactlyOne("score", "score-attribute"),
    needs("score-attribute", "rule"),
  );

const Colocation = entry({
  ...constraint,
  resource: Text,
  role: Role,
  with: Text,
  "with-role": Role,
  score: Score.describe("Default: INFINITY. Below 0 keeps the resources apart"),
  "node-attribute": Text,
  influence: Flag,
})
  .partial()
  .check(exactlyOne("resource", "sets"), needs("resource", "with"), needs("with", "resource"));

const Order = entry({
  ...constraint,
  first: Text,
  "first-action": Action,
  // oxlint-disable-next-line unicorn/no-thenable -- the key of an order constraint, which is never awaited
  then: Text,
  "then-action": Action,
  kind: Kind,
  score: Score,
  symmetrical: Flag,
  "require-all": Flag,
})
  .partial()
  .check(exactlyOne("first", "sets"), needs("first", "then"), needs("then", "first"));

const Ticket = entry({
  ...constraint,
  ticket: Text,
  resource: Text,
  role: Role,
  "loss-policy": oneOf("stop", "demote", "fence", "freeze"),
})
  .partial()
  .required({ ticket: true })
  .check(exactlyOne("resource", "sets"));

const FencingLevel = entry({
  level: Text.regex(/^[1-9]$/, "must be a number from 1 to 9"),
  node: Text,
  "node-pattern": Text,
  "node-attribute": Text,
  "node-value": Text,
  devices: Names.describe("All of them must succeed"),
})
  .partial()
  .required({ level: true, devices: true })
  .check(
    exactlyOne("node", "node-pattern", "node-attribute"),
    needs("node-attribute", "node-value"),
  );

const Node = entry({
  type: oneOf("remote").describe("For a remote node or guest"),
  description: Text,
  score: Score,
  attributes: Settings,
  utilization: Settings,
}).partial();

const alertSettings = { description: Text, parameters: Settings, meta: Settings };

const Alert = entry({
  path: Text,
  ...alertSettings,
  events: z.array(oneOf("attributes", "fencing", "nodes", "resources")),
  "attribute-names": Names,
  recipients: z.array(
    entry({ id: Id, value: Value, ...alertSettings })
      .partial()
      .required({ value: true }),
  ),
})
  .partial()
  .required({ path: true })
  .check(needs("attribute-names", "events"));

const Permission = entry({
  kind: oneOf("read", "write", "deny"),
  xpath: Text,
  reference: Text,
  "object-type": Text,
  attribute: Text,
  description: Text,
})
  .partial()
  .required({ kind: true })
  .check(exactlyOne("xpath", "reference", "object-type"));

const Account = entry({ name: Text, roles: z.array(Text) }).partial();

const ShortService = entry({
  kind: oneOf(...Object.keys(SERVICE_KINDS)).describe(
    "Default: service, which runs your own systemd units",
  ),
  ...Object.fromEntries(
    Object.entries(WORDS).map(([word, [form, about]]) => [
      word,
      (takesList(word as Word) ? z.union([Text.min(1), Names]) : Text.min(1)).meta({
        description: `${about}: ${form}`,
        // Only for editors, since the example has a better message.
        ...(word === "data" && { enum: form.split("|") }),
      }),
    ]),
  ),
}).partial();

export const ConfigFile = entry({
  scope: oneOf("cluster", "services").describe(
    "With 'services', --prune deletes only services, with their constraints, tags and templates",
  ),
  services: z.record(Id, ShortService).describe("Services in the short form, by name"),
  properties: Settings.describe("Cluster properties: see 'pcs property describe'"),
  "resource-defaults": settings("ResourceDefaults", { resource: true }, MetaPairs),
  "operation-defaults": settings("OperationDefaults", {
    resource: true,
    op: true,
    attribute: true,
  }),
  nodes: z.record(Text, Node),
  templates: z.record(Id, entry({ agent: Agent, ...withAgent })),
  resources: z
    .record(Id, z.union([Primitive, Group, Clone, Bundle]))
    .describe("Resources, fence devices, groups, clones and bundles, by name"),
  constraints: entry({
    location: z.array(Location),
    colocation: z.array(Colocation),
    order: z.array(Order),
    ticket: z.array(Ticket),
  }).partial(),
  "fencing-levels": z.array(FencingLevel),
  alerts: z.record(Id, Alert),
  tags: z.record(Id, Names),
  acls: entry({
    roles: z.record(Id, entry({ description: Text, permissions: z.array(Permission) }).partial()),
    users: z.record(Text, Account),
    groups: z.record(Id, Account),
  }).partial(),
})
  .partial()
  .meta({ title: "Configuration of a muster cluster" });

/** For editors. Draft 7 is what most of them understand. */
export function jsonSchema(): object {
  return z.toJSONSchema(ConfigFile, { io: "input", target: "draft-7" });
}
