import { z } from "zod";
import type { Result } from "../base/mod.ts";
import { type Finding, Overview } from "../status/mod.ts";
import type { Element } from "../xml/mod.ts";
import type { Snapshot } from "./conditions.ts";

/** What a node keeps on its disk about its own turn. A newer release may have to read it after the reboot. */
export const Note = z.object({
  /** Names the run. */
  started: z.string(),
  /** The cluster before this turn. */
  before: Overview.omit({ health: true, verdict: true, assessment: true, findings: true }),
  /** The boot in which the run has stopped the cluster on this node. */
  stoppedInBoot: z.string().optional(),
  /** The run has yet to start the cluster again. */
  isDown: z.boolean().optional(),
});
export type Note = z.infer<typeof Note>;

/** The node on which a worker runs. Each action resolves to null, or to the reason of its failure. */
export interface Machine {
  bootId: string;
  /** Null while the cluster does not run here. */
  look(): Promise<Snapshot | null>;
  /** The findings of a new `muster check`. */
  check(): Promise<Result<Finding[] | null>>;
  /** Applies `change` to the current CIB in one step. False if it returns false, or if the CIB cannot be written. */
  edit(change: (cib: Element) => boolean): Promise<boolean>;
  readNote(): Note | null;
  writeNote(note: Note): void;
  runScript(name: string): Promise<string | null>;
  stopCluster(): Promise<string | null>;
  startCluster(): Promise<string | null>;
  /** Resolves only if the machine does not go down. */
  reboot(): Promise<string>;
  log(line: string): void;
  elapsedMs(): number;
  /** Waits until the next look is due. */
  pause(): Promise<void>;
}
