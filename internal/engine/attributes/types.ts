/** What goes into and comes out of the attribute manager. `nowMs` is the wall clock. */

import type { Element } from "../../foundations/xml/mod.ts";
import type { AttributeMessage, AttributeRequest } from "./messages.ts";

export interface AttributeValue {
  name: string;
  node: string;
  value: string | null;
  private: boolean;
  set: string | null;
}

export type AttributesEvent =
  | { type: "request"; request: AttributeRequest }
  | { type: "message"; from: string; message: AttributeMessage }
  /** Members of the engine's group, by name, self included; ids as in the CIB's node_state. */
  | {
      type: "members";
      members: { name: string; id: string }[];
      /** Nodes that are up but whose engine died: their values wait for the next one. */
      crashed: string[];
    }
  /** This node had no quorum, and meets members that went on with it. Comes before `members`. */
  | {
      type: "outvoted";
      /** The remote nodes that it still drives. */
      driven: string[];
    }
  /** This node goes on as if it had booted, and keeps only its values of these names. */
  | { type: "booted"; kept: RegExp }
  /** A node whose engine had died is gone too. */
  | { type: "gone"; name: string }
  /** The names of the attributes that the CIB has for a node which has just stated its own. */
  | { type: "recorded"; node: string; names: string[] }
  /** The node that writes to the CIB (the DC). Null while there is none. */
  | { type: "writer"; name: string | null }
  /** Outcome of an effect `write`: false makes the manager try again. */
  | { type: "written"; write: number; ok: boolean }
  | { type: "timer"; id: string };

export type AttributesEffect =
  /** To all managers (self included), or to one node. */
  | { type: "send"; to: string | null; message: AttributeMessage }
  /** Only on the writer: apply to section `status`. First the removals (XPath), then the change. */
  | {
      type: "write";
      write: number;
      remove: string[];
      modify: Element | null;
      /** The same in words; null is removed. */
      values: { node: string; nodeId: string; name: string; value: string | null }[];
    }
  | { type: "set-timer"; id: string; delayMs: number }
  | { type: "clear-timer"; id: string }
  | { type: "log"; level: "error" | "warning" | "notice" | "info" | "debug"; message: string };

export interface AttributesOptions {
  nodeName: string;
}
