/**
 * Pacemaker's lines for results, failures, fencing and membership. Log watchers and support articles
 * search for its wording, so the log has it first, and our own line for the event behind it.
 */
import { exitText } from "../base/mod.ts";
import { isProbe } from "./outcomes.ts";
import type { ClusterEvent, EventOf } from "./schema.ts";

/** Pacemaker too puts details behind a bar. */
const MARK = " | muster";

export interface PacemakerLine {
  /** The daemon of Pacemaker that writes this line. */
  program: string;
  level: "error" | "warning" | "notice";
  text: string;
  /** Our own line has Pacemaker's wording too, so it stays a line of its own. */
  isExtra?: boolean;
}

/** A line in Pacemaker's wording, with our own if it stands in for that. */
export function withOwnText(text: string, own = ""): string {
  return own === "" ? text + MARK : `${text}${MARK}: ${own}`;
}

/** Our part of a line of the log; empty if the line only repeats an event in Pacemaker's wording. */
export function ownTextOf(text: string): string {
  const at = text.indexOf(MARK);
  return at < 0 ? text : text.slice(at + `${MARK}: `.length);
}

/** Whether rules that were written for Pacemaker's log may search for this line. */
export function hasPacemakerWording(text: string, event?: ClusterEvent): boolean {
  return ownTextOf(text) !== text || event?.kind === "quorum";
}

function line(daemon: string, level: PacemakerLine["level"], text: string): PacemakerLine {
  return { program: `pacemaker-${daemon}`, level, text };
}

/** Follows the events of one engine, since Pacemaker writes some lines only on one node. */
export class PacemakerLines {
  #self = "";
  #dc: string | null = null;

  /** `date` is the present time, as `Sat Jan  2 07:05:27 2027`. */
  of(event: ClusterEvent, date: () => string): PacemakerLine[] {
    switch (event.kind) {
      case "engine-started":
        this.#self = event.node;
        return [];
      case "dc":
        this.#dc = event.node;
        return [];
      case "peer-state":
        return [line("controld", "notice", `Node ${event.node} state is now ${event.state}`)];
      case "threshold-reached": {
        const text = `${event.resource} cannot run on ${event.node} due to reaching migration threshold (clean up resource to allow again)`;
        return [line("schedulerd", "warning", text)];
      }
      case "operation":
        return event.phase === "began" ? [] : this.#ofResult(event, date);
      case "fencing-decided": {
        const text = `Scheduling node ${event.node} for fencing`;
        return [{ ...line("schedulerd", "warning", text), isExtra: true }];
      }
      case "fencing-initiated": {
        const text = `Requesting fencing (${event.action}) targeting node ${event.node}`;
        return [line("controld", "notice", text)];
      }
      case "fencing-requested": {
        const text = `Client ${event.client} wants to fence (${event.action}) ${event.node} using any device`;
        return event.coordinator === null ? [line("fenced", "notice", text)] : [];
      }
      case "fencing-ended":
        return ofFencing(event);
      default:
        return [];
    }
  }

  /** The node that ran the operation has its result, and the DC has a failure. */
  #ofResult(event: EventOf<"operation">, date: () => string): PacemakerLine[] {
    const { resource, node, result, reason, rc } = event;
    const task = isProbe(event) ? "probe" : event.task;
    const lines: PacemakerLine[] = [];
    if (node === this.#self) {
      const text = `Result of ${task} operation for ${resource} on ${node}: ${result}${reason && ` (${reason})`}`;
      lines.push(line("controld", rc === null ? "error" : "notice", text));
    }
    // A probe fails wherever the agent is not installed, which need not matter.
    if (event.phase === "failed" && this.#dc === this.#self && !(isProbe(event) && rc === 5)) {
      const text = `Unexpected result (${result}${reason && `: ${reason}`}) was recorded for ${task} of ${resource} on ${node} at ${date()}`;
      lines.push(line("schedulerd", "warning", text), ...ofUnexpected(event));
    }
    return lines;
  }
}

/** What no transition has ordered, such as `crm_resource --fail`, has no such line. */
function ofUnexpected(event: EventOf<"operation">): PacemakerLine[] {
  const [, action, transition, rc] = /^(\d+):(\d+):(\d+):/.exec(event.transition) ?? [];
  if (action === undefined) return [];
  const key = `${event.resource}_${event.task}_${event.intervalMs}`;
  const text = `Transition ${transition} action ${action} (${key} on ${event.node}): expected '${exitText(Number(rc))}' but got '${event.result}'`;
  return [line("controld", "notice", text)];
}

function ofFencing(event: EventOf<"fencing-ended">): PacemakerLine[] {
  const { node, action, client, delegate, succeeded, reason } = event;
  const [level, result] = succeeded
    ? (["notice", "OK"] as const)
    : (["warning", "Error occurred"] as const);
  const by = delegate ?? "the cluster";
  const ended = `Operation '${action}' targeting ${node} by ${by} for ${client}: ${result} (${succeeded ? "Done" : reason})`;
  const terminated = `Peer ${node} was${succeeded ? "" : " not"} terminated (${action}) by ${by} on behalf of ${client}: ${result}`;
  return [
    line("fenced", level, ended),
    ...(action === "on" ? [] : [line("controld", level, terminated)]),
  ];
}
