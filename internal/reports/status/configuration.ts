/** The configuration and the agents as the page shows them. No secret value is in it. */

export interface Setting {
  name: string;
  /** Null for a secret. */
  value: string | null;
  /** The rule under which it applies, if there is one. */
  rule: string | null;
}

export interface ConfiguredOperation {
  id: string;
  name: string;
  /** interval, timeout, role and so on, as pcs takes them. */
  options: Record<string, string>;
  /** Whether `pcs resource update` finds this operation, and can write all of it. */
  editable: boolean;
}

export interface ConfiguredResource {
  id: string;
  kind: "primitive" | "group" | "clone" | "bundle";
  /** Empty unless it is a primitive. */
  agent: string;
  parent: string | null;
  members: string[];
  parameters: Setting[];
  meta: Setting[];
  operations: ConfiguredOperation[];
}

export interface ConfiguredConstraint {
  id: string;
  kind: "location" | "colocation" | "order" | "ticket";
  /** What it is about, and the node, rule, resource or ticket that it ties that to. */
  subject: string;
  /** Empty if `subject` lists sets of resources. */
  object: string;
  isNegative: boolean;
  /** Its score and other options, as `name=value`. */
  options: string[];
  /** All resources that it names, those of tags included. */
  resources: string[];
  /** Pairs of resources of which the second depends on the first. */
  links: [string, string][];
}

export interface Configuration {
  /** In the order of the CIB, each before its members. */
  resources: ConfiguredResource[];
  constraints: ConfiguredConstraint[];
  properties: Setting[];
  resourceDefaults: Setting[];
  operationDefaults: Setting[];
}

export interface ParameterDescription {
  name: string;
  summary: string;
  /** The choices of a select or a boolean; else empty. */
  values: string[];
  default: string;
  required: boolean;
  advanced: boolean;
  deprecated: boolean;
  secret: boolean;
}

export interface AgentDescription {
  summary: string;
  parameters: ParameterDescription[];
  /** The operations that a resource of this agent can have. */
  operations: string[];
  /** The interval that the agent advises for its monitor. */
  monitorInterval: string;
  promotable: boolean;
}

export interface LogExcerpt {
  lines: { atMs: number; level: string; text: string }[];
  /** How many more lines the period has. */
  leftOut: number;
  /** What the resource that was asked for and its agent have printed, and why some of that is missing. */
  output: string[];
  outputProblems: string[];
}
