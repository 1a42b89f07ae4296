/** What pcsd asks `muster look`, and the answers. */

import { z } from "zod";
import { Limits } from "../../foundations/base/mod.ts";
import { SignedRequest } from "../settings/mod.ts";
import {
  type Availability,
  type AvailabilityRequest,
  type History,
  RecordRequest,
} from "./availability.ts";
import type {
  AgentDescription,
  Configuration,
  LogExcerpt,
  ParameterDescription,
} from "./configuration.ts";
import { Coded, Downtime, Moment, type Operation, type Overview, ServicesDown } from "./model.ts";
import { MachineQuestion, PortQuestion } from "./setup-questions.ts";

const texts = z.array(z.string());
export const Id = z.string().min(1).max(Limits.nameCharacters);

export const Explanation = z
  .object({
    resource: z.string(),
    role: z.string(),
    runs_on: texts,
    goes_to: z.string().nullable(),
    why: z.string(),
    summary: z.string(),
    to_change: texts.describe(
      "Commands that remove what keeps the resource from running, to be run in this order",
    ),
    remarks: texts,
    nodes: z.array(
      z.object({
        node: z.string(),
        score: z.string(),
        verdict: z.enum(["chosen", "possible", "forbidden", "unavailable"]),
        why_not: z.string().nullable(),
        causes: z.array(z.object({ code: z.string(), values: z.unknown() })).optional(),
        to_change: texts,
        reasons: z.array(z.object({ score: z.string(), because: z.string() })),
      }),
    ),
    messages: z.object({
      summary: Coded,
      remarks: z.array(Coded),
      to_change: z.array(Coded),
      nodes: z.array(
        z.object({
          why_not: z.union([Coded, z.null()]),
          to_change: z.array(Coded),
          reasons: z.array(z.object({ score: z.string(), because: Coded })),
        }),
      ),
    }),
  })
  .meta({ id: "Explanation" });
export type Explanation = z.infer<typeof Explanation>;

export const Supposition = z.object({
  event: z.enum(["node-dies", "node-stops", "standby", "link-cut", "resource-fails"]),
  subject: Id.describe("The node; for resource-fails, the resource"),
  link: z.coerce.number().int().min(0).max(7).default(0).describe("For link-cut"),
});
export type Supposition = z.infer<typeof Supposition>;

export const Forecast = z
  .object({
    steps: z.array(
      z.object({
        action: z.string(),
        resource: z.string().nullable(),
        node: z.string(),
        anyway: z
          .boolean()
          .describe("True if the cluster would take this step even without the command"),
      }),
    ),
    outages: z.array(
      z.object({
        resource: z.string(),
        part: z.enum(["service", "instance", "promoted"]),
        from: z.string(),
        to: z
          .string()
          .nullable()
          .describe("The node that takes over; null if the service would not come back"),
        duration: z.object({ expectedMs: z.number(), longestMs: z.number() }).nullable(),
        commitsWait: z
          .literal(true)
          .optional()
          .describe("The primary would run, but take no writes for want of a standby"),
      }),
    ),
    placement: z.array(z.object({ resource: z.string(), nodes: texts, promoted: texts })),
    twice: texts.optional().describe("What would run, or be promoted, on both sides of a split"),
    warnings: texts,
    coded: z
      .array(z.object({ code: z.string(), values: z.looseObject({}), text: z.string() }))
      .optional()
      .describe("The warnings of the simulation, each with a code that does not change"),
    unknowns: texts,
  })
  .meta({ id: "Forecast" });
export type Forecast = z.infer<typeof Forecast>;

export const Outcome = z
  .object({
    output: z.string().describe("What pcs printed"),
    messages: z.string().describe("The warnings and other messages of pcs"),
    prediction: z
      .object({
        configuration: texts,
        files: z.array(z.object({ path: z.string(), lines: texts })),
        effects: texts,
        forecast: z.union([Forecast, z.null()]),
        unknowns: texts,
      })
      .nullable()
      .describe("The prediction of a dry run"),
  })
  .meta({ id: "Outcome" });
export type Outcome = z.infer<typeof Outcome>;

export const Period = z.object({ hours: z.coerce.number().int().min(1).max(168).default(24) });

export const Timeline = z
  .object({
    outages: z.array(
      z.object({
        atMs: Moment,
        cause: z.string(),
        absences: z.array(Downtime),
        services: ServicesDown,
        response: texts,
        remedy: texts,
        messages: z
          .object({ cause: Coded, response: z.array(Coded), remedy: z.array(Coded) })
          .optional(),
      }),
    ),
    events: z
      .array(
        z.object({
          atMs: Moment,
          node: z.string(),
          kind: z.string(),
          text: z.string(),
          message: Coded.optional(),
        }),
      )
      .describe("Oldest first"),
    remarks: texts,
    messages: z.object({ remarks: z.array(Coded) }).optional(),
  })
  .meta({ id: "Timeline" });
export type Timeline = z.infer<typeof Timeline>;

export const ExportedFile = z.object({
  text: z.string().describe("YAML"),
  leftOut: texts.describe("The operational state that the file lacks"),
});

/** Strict: a misspelt `dryRun` must not make the change. */
export const ApplyRequest = z.strictObject({
  text: z.string().describe("The file, as YAML or JSON"),
  variables: z.record(z.string(), z.string()).default({}).describe("The value of each {env: NAME}"),
  files: z.record(z.string(), z.string()).default({}).describe("The text of each {file: PATH}"),
  prune: z.boolean().default(false).describe("Delete what the file lacks"),
  liftBans: texts.default([]).describe("Agree to lift these bans: see `needsConsent` in the plan"),
  dropFencing: z
    .boolean()
    .default(false)
    .describe("Agree that the plan's `unfenced` nodes lose their fencing"),
  force: z.boolean().default(false),
  agentValidation: z.boolean().default(false),
  dryRun: z.boolean().default(false).describe("Change nothing, and answer with the plan"),
  ifVersion: z
    .string()
    .optional()
    .describe("Apply only if the configuration still has this version, as returned with a plan"),
  wait: z.number().int().min(1).max(3600).optional().describe("Seconds to wait for the outcome"),
});

export const Applied = z
  .object({
    applied: z.boolean().describe("Whether the configuration was changed"),
    cluster: z.string().nullable(),
    version: z.string().describe("The version of the configuration that the plan was made for"),
    changes: z.array(
      z.object({
        action: z.enum(["add", "change", "move", "remove"]),
        key: z.string(),
        before: z.unknown().optional(),
        after: z.unknown().optional(),
      }),
    ),
    kept: z.array(z.object({ key: z.string(), prunable: z.boolean() })),
    warnings: z.array(
      z.object({ line: z.number().nullable(), key: z.string(), message: z.string() }),
    ),
    stopsFirst: texts.describe("Resources that are stopped before they are deleted"),
    unfenced: texts.describe("Nodes that lose their fencing, which needs `dropFencing`"),
    liftedBans: z.array(
      z.object({
        id: z.string(),
        resource: z.string(),
        where: z.string(),
        promoted: z.boolean(),
        needsConsent: z.boolean().describe("It may guard data, and is lifted only with `liftBans`"),
      }),
    ),
    forecast: z.union([Forecast, z.null()]),
    unknowns: texts,
    refusal: z.string().nullable().describe("Why the change would fail"),
  })
  .meta({ id: "Applied" });

/** An empty node is the one that answers; with an empty resource no agent's output is picked out. */
export const LogRequest = z.object({
  node: z.string().max(Limits.nameCharacters).default(""),
  resource: z.string().max(Limits.nameCharacters).default(""),
  fromMs: z.coerce.number().int().min(0),
  toMs: z.coerce.number().int().min(0),
});
export type LogRequest = z.infer<typeof LogRequest>;

/** For the last `count` lines that a resource, group or clone printed on the node that is asked. */
export const OutputRequest = z.object({
  node: Id,
  resource: Id,
  count: z.number().int().min(1).max(Limits.outputLines),
  fromMs: z.number().min(0).max(1e14),
  toMs: z.number().min(0).max(1e14).optional(),
  /** The period ends with the resource's failure that is nearest to `toMs`. */
  untilFailure: z.boolean().optional(),
});
export type OutputRequest = z.infer<typeof OutputRequest>;

/** `node` is the name of the node that is asked. */
export const ReloadRequest = z.object({ node: Id, resources: z.array(Id).max(100) });

/** `id` tells equal lines apart. */
const PrintedLine = z.object({
  id: z.string(),
  atMs: z.number().min(0).max(1e14),
  text: z.string(),
});
export type PrintedLine = z.infer<typeof PrintedLine>;

export const ServiceOutput = z.object({
  lines: z.array(PrintedLine.extend({ resource: z.string() })).max(Limits.outputLines),
  /** Why lines are missing. */
  problems: texts,
});
export type ServiceOutput = z.infer<typeof ServiceOutput>;

/** For `muster check`. `node` is the cluster's name for the node that is asked. */
export const ReportRequest = z.object({
  node: Id,
  budgetMs: z.number().min(0).max(600_000),
  /** Agents and fence devices that have answered well are not asked the same again. */
  reuses: z.boolean().optional(),
});

/** For the built-in alert: what the node has seen since its last engine was cut off, if that was after `afterMs`. */
export const IncidentsRequest = z.object({ node: Id, afterMs: z.number() });

/** For the timeline: a node's events and documents from that time on. */
export const PartRequest = z.object({ sinceMs: z.number() });

/** An init script can be named by its path, which would tell of any file. */
export const AgentsRequest = z.object({
  agents: z.array(Id.regex(/^(?!.*(:\/|\.\.))/)).max(1_000),
});

export interface PcsCall {
  argv: string[];
  dryRun: boolean;
  /** All the files that the command can read, by name. */
  files: Record<string, string>;
  /** For a user of the page who may only read: the command gets a CIB without secrets. */
  hideSecrets?: boolean;
}

/** What one node asks another, by its route below `/remote/` and the right that it needs. */
export const NODE_QUESTIONS = {
  agentStates: { route: "check_agents", right: "read", input: AgentsRequest },
  serviceOutput: { route: "service_output", right: "write", input: OutputRequest },
  reload: { route: "reload_service", right: "full", input: ReloadRequest },
  ownRecord: { route: "availability_record", right: "full", input: RecordRequest },
  recentPart: { route: "recent_part", right: "full", input: PartRequest },
  nodeReport: { route: "check_node", right: "full", input: ReportRequest },
  lastIncidents: { route: "last_incidents", right: "full", input: IncidentsRequest },
  syncSettings: { route: "sync_settings", right: "superuser", input: SignedRequest },
  initMachine: { route: "init_machine", right: "full", input: MachineQuestion },
  initPorts: { route: "init_ports", right: "full", input: PortQuestion },
  watchdogReport: { route: "watchdog_report", right: "full", input: z.object({}) },
} as const;

type NodeQuestions = {
  -readonly [Name in keyof typeof NODE_QUESTIONS]: [
    input: z.infer<(typeof NODE_QUESTIONS)[Name]["input"]>,
    answer: object,
  ];
};

/** A question to another node stands here again only to give its answer a type. */
export interface Questions extends NodeQuestions {
  overview: [input: null, answer: Overview];
  cib: [input: null, answer: object];
  configuration: [input: string[], answer: object];
  history: [
    input: { resource?: string | undefined; node?: string | undefined },
    answer: Operation[],
  ];
  explain: [input: string, answer: Explanation[]];
  whatIf: [input: Supposition, answer: Forecast];
  timeline: [input: { hours: number }, answer: Timeline];
  pcs: [input: PcsCall, answer: Outcome];
  idleVersion: [input: null, answer: string | null];
  export: [input: boolean, answer: z.infer<typeof ExportedFile>];
  apply: [
    input: z.infer<typeof ApplyRequest> & { mayGrant: boolean },
    answer: z.infer<typeof Applied>,
  ];
  settings: [input: null, answer: Configuration];
  agents: [input: null, answer: string[]];
  agent: [input: string, answer: AgentDescription];
  properties: [input: null, answer: ParameterDescription[]];
  log: [input: LogRequest, answer: LogExcerpt];
  reload: [
    input: z.infer<typeof ReloadRequest>,
    answer: { reloaded: string[]; failure: string | null },
  ];
  serviceOutput: [input: OutputRequest, answer: ServiceOutput];
  /** The same as `recheck`, but only if the last result is outdated. */
  refreshCheck: [input: null, answer: boolean];
  recheck: [input: null, answer: boolean];
  incident: [input: null, answer: string];
  availability: [input: AvailabilityRequest, answer: Availability];
  lanes: [input: AvailabilityRequest, answer: History];
  ownRecord: [input: RecordRequest, answer: string[]];
  keepRecord: [input: null, answer: boolean];
  metrics: [input: null, answer: string];
}
