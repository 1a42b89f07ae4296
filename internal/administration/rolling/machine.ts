import { z } from "zod";
import type { Element } from "../../foundations/xml/mod.ts";
import { Health, type Site } from "../work/mod.ts";

/**
 * What a node keeps on its disk about its own turn. A newer release may have to read it after the
 * reboot.
 */
export const Note = z.object({
  /** Names the run. */
  started: z.string(),
  /** The cluster before this turn. */
  before: Health,
  /** The boot in which the run has stopped the cluster on this node. */
  stoppedInBoot: z.string().optional(),
  /** The run has yet to start the cluster again. */
  isDown: z.boolean().optional(),
});
export type Note = z.infer<typeof Note>;

/**
 * The node on which a worker runs. Each action resolves to null, or to the reason of its failure.
 */
export interface Machine extends Site {
  bootId: string;
  /**
   * Applies `change` to the current CIB in one step. False if it returns false, or if the CIB
   * cannot be written.
   */
  edit(change: (cib: Element) => boolean): Promise<boolean>;
  readNote(): Note | null;
  writeNote(note: Note): void;
  runScript(name: string): Promise<string | null>;
  stopCluster(): Promise<string | null>;
  startCluster(): Promise<string | null>;
  /** Resolves only if the machine does not go down. */
  reboot(): Promise<string>;
  log(line: string): void;
}
