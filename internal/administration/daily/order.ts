/** What a daily command is going to do. The preview, the gate and the real run all go by this. */
import type { JobBan } from "../../foundations/cib/mod.ts";
import type { Element } from "../../foundations/xml/mod.ts";
import type { ServiceState } from "../../reports/status/mod.ts";
import type { PcsEnvironment } from "../pcs/mod.ts";
import type { Runner, Snapshot } from "../work/mod.ts";

/** The command is refused, and has changed nothing. The message says why, and what to do. */
export class NotStarted extends Error {}

export type Sentence = [text: string, isMet: boolean];

export interface Order {
  /** The words after `muster`, such as `restart`. */
  verb: string;
  /** The words of the nearest pcs command; none if pcs has no such command. */
  pcs: string[];
  /** Without any, the cluster is already as it should be. */
  stages: Stage[];
  /** The services, or parts of services, that the user has named. An order without any concerns the whole cluster. */
  names: string[];
  /** More resources to wait for, beside the named ones and those that are going to stop or start. */
  awaited?: string[];
  /** The resources that it deletes, and so may take down. */
  deletes?: string[];
  /** Whether a named service ends as it should. */
  isMet?(service: ServiceState, now: Snapshot): boolean;
  /** Last sentences about something that is no service. A stage that has failed has a sentence of its own. */
  about?(now: Snapshot, hasFailed: boolean): Sentence[];
  /** What remains if the command has to end early. `rest` is null while the cluster is at work. */
  givenUp?(rest: Snapshot | null): string;
  /** Another way to the same end, in case the gate refuses this one. */
  otherwise?(): Order | null;
}

/** One step of an order. Its parts are carried out in this sequence. */
export interface Stage {
  /** Printed when it begins. */
  title?: string;
  /** The node that it works on. */
  node?: string;
  /** They replace the bans of the stage before, and end with the order at the latest. */
  bans?: JobBan[];
  /** A lasting change of the configuration, which is written together with the bans. */
  change?(cib: Element): void;
  /** A command line of pcs or of a tool. It must not wait. */
  command?: string[];
  /** Printed when the change has been made. */
  done?: string;
  /** Work beside the configuration, which a preview leaves out. Resolves to why it has failed, or to null. */
  act?(site: DailySite): Promise<string | null>;
  /** What the cluster at rest still lacks. Without this, the next stage follows at once. */
  lacks?(now: Snapshot): string | null;
  /** How long the cluster may rest while something is lacking. */
  patienceMs?: number;
  /** The name of what it has started. A program often dies some seconds after a bad edit, so that is watched for a while. */
  watched?: string;
  /** Repairs what it can after this stage has failed. The stage's bans still hold. */
  takeBack?(site: DailySite): Promise<void>;
}

export interface DailySite extends Runner {
  env: PcsEnvironment;
  /** Null while the cluster does not answer here. It waits a moment for a busy cluster to become idle. */
  look(): Promise<Snapshot | null>;
  /** Has these resources read their settings again. Resolves to why that has failed, or to null. */
  reload(node: string, resources: string[]): Promise<string | null>;
  print(line: string): void;
  /** For the warnings and errors of pcs. */
  complain(text: string): void;
}

/** What the user has typed. */
export interface Wish {
  args: string[];
  all?: boolean | undefined;
  force?: boolean | undefined;
  /** How many seconds the command waits. */
  waitS: number;
}
