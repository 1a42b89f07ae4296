/**
 * Turns lines of a log into events: those of muster up to 0.3.0, which stored no events, and those that
 * have Pacemaker's or Corosync's wording. This file is frozen. A new kind of event needs no pattern.
 */

import { exitText } from "../../foundations/base/mod.ts";
import type { ClusterEvent, EventOf } from "../../foundations/events/mod.ts";
import type { Line } from "./line.ts";
import { is } from "./line.ts";
import type { EventKind } from "./types.ts";

/** A group of the pattern that did not match is empty. */
type Form = [RegExp, (...groups: string[]) => ClusterEvent];

const EXIT_CODES = new Map([0, 7, 8, 9, 190, 191].map((rc) => [exitText(rc), rc]));

const words = (text: string): string[] => text.match(/\S+/g) ?? [];

function fencingEnded(
  ...[action = "", node = "", by, client = "", end, reason = ""]: string[]
): ClusterEvent {
  return {
    kind: "fencing-ended",
    node,
    action,
    client,
    delegate: by || null,
    succeeded: end === "succeeded",
    reason,
  };
}

function operation(...groups: string[]): ClusterEvent {
  const [resource = "", instance, task = "", interval, node = "", transition = ""] = groups;
  const [phase, result = "", reason = ""] = groups.slice(6);
  return {
    kind: "operation",
    resource,
    instance: instance || undefined,
    task,
    intervalMs: Number(interval),
    node,
    transition,
    phase: phase as EventOf<"operation">["phase"],
    rc: EXIT_CODES.get(result) ?? null,
    result,
    reason,
    disconnected: Number(interval) > 0 && (reason || result).endsWith(" to remote executor"),
  };
}

const FORMS: Form[] = [
  [
    /^Operation (\S+?)(?::(\d+))?_(migrate_to|migrate_from|[^_\s]+)_(\d+) on (\S+) \[(.*?)\] (began|ended|failed):? ?(.*?)(?:, reason: (.*))?$/,
    operation,
  ],
  [
    /^Initiating (\S+) operation (\S+) (?:locally )?on (\S+)/,
    (task, key, node) => ({ kind: "action-initiated", task, key, node }),
  ],
  [
    /^Calculated transition (\d+)(?:.*saving inputs in (.*))?/,
    (run, path) => ({ kind: "transition-calculated", run: +run, path: path || null }),
  ],
  [
    /^Transition (\d+) \((?:Complete=(\d+), Failed=(\d+), Total=(\d+)|.*?)\): (.*)$/,
    (...[run, done, failed, total, outcome = ""]) => ({
      kind: "transition-ended",
      run: Number(run),
      done: Number(done),
      failed: Number(failed),
      total: Number(total),
      outcome,
    }),
  ],
  [
    /^(?:Engine of|pacemakerd started on) node (\S+) (?:\((?:id )?(\d+)\))?/,
    (node, id) => ({ kind: "engine-started", node, id: +id }),
  ],
  [/^Stopping: /, () => ({ kind: "engine-stopping" })],
  [/^The orderly stop took too long/, () => ({ kind: "stop-escalated" })],
  [/^Node (\S+) asks to shut down/, (node) => ({ kind: "shutdown-requested", node })],
  [/^Node (\S+) state is now lost/, (node) => ({ kind: "loss-recorded", node })],
  [
    /^Lost the connection to (?:corosync|the ring):? ?(.*)/,
    (reason) => ({ kind: "ring-lost", reason }),
  ],
  [
    /^Quorum (acquired|lost)(?: \((\d+) \w+\))?(: no vote from the quorum device)?/,
    (turn, members, device) => ({
      kind: "quorum",
      quorate: turn === "acquired",
      members: +members,
      hasDevice: device !== "",
    }),
  ],
  [
    /^Designated Controller is (\S+)/,
    (node) => ({ kind: "dc", node: node === "nobody" ? null : node }),
  ],
  [
    /^Lost (\S+): (?:node is gone|it has left the corosync membership)/,
    (node) => ({ kind: "node-lost", node }),
  ],
  [
    /^Lost (\S+): (?:engine is gone|pacemakerd has stopped there)/,
    (node) => ({ kind: "engine-lost", node }),
  ],
  [
    /^(?:Services that ran only on|Only) (\S+?)(?: ran)?: (.*)/,
    (node, list) => ({ kind: "lost-services", node, services: list.split(", ") }),
  ],
  [
    /^Other instances of (\S+): (?:\(none\)|(.*))$/,
    (resource, list) => ({
      kind: "other-instances",
      resource,
      instances: [...list.matchAll(/([^\s,]+)( \(promoted\))?/g)].map(([, node = "", role]) => ({
        resource,
        node,
        promoted: role !== undefined,
      })),
    }),
  ],
  [
    /^A new membership (?:\((\S+)\) was formed\. Members(?: joined:((?: \d+)+))?(?: left:((?: \d+)+))?)?/,
    (ring, joined, left) => ({
      kind: "membership",
      ring,
      joined: words(joined),
      left: words(left),
    }),
  ],
  [/^Token has not been received in (\d+) ms/, (ms) => ({ kind: "token-late", forMs: +ms })],
  [
    /^(\S+) has been silent for (\d+) ms and has no power(?:, according to (.*))?/,
    (node, ms, list) => ({ kind: "no-power", node, forMs: +ms, devices: list.split(" and ") }),
  ],
  [/^Connected to remote node (\S+)/, (node) => ({ kind: "remote-connected", node })],
  [
    /^Lost connection to remote node (\S+): (it kept silent for (\d+) s$|.*)/,
    (node, reason, s) => ({
      kind: "remote-lost",
      node,
      reason,
      silentMs: s ? 1000 * +s : undefined,
    }),
  ],
  [
    /^No connection to remote node (\S+) at (\S+) port (\d+): (.*)/,
    (node, host, port, reason) => ({ kind: "remote-unreachable", node, host, port: +port, reason }),
  ],
  [
    /^(?:Cluster node )?(\S+) (?:.* )?(?:drives this|manages this remote) node (?:as )?(\S*)/,
    (node, remote) => ({ kind: "driver-connected", node, remote }),
  ],
  [
    /^(\w+) node (\S+) will be fenced: (.*)/,
    (type, node, reason) => ({ kind: "fencing-decided", node, remote: type !== "Cluster", reason }),
  ],
  [
    /^Requesting fencing \((\S+)\) (?:of|targeting) node (\S+)/,
    (action, node) => ({ kind: "fencing-initiated", node, action }),
  ],
  [
    /^(\S+) requests fencing \((\w+)\) of (\S+); (?:this node|(\S+))/,
    (client, action, node, by) => ({
      kind: "fencing-requested",
      node,
      action,
      client,
      coordinator: by || null,
    }),
  ],
  [
    /^(\S+) (?:wants to|has (\S+)) (reboot|off|on) ([^\s,;]+)[,;] /,
    (client, by, action, node) => ({
      kind: "fencing-requested",
      node,
      action,
      client,
      coordinator: by || null,
    }),
  ],
  [
    /^Fencing \((\w+)\) of (\S+)(?: by (.+?))?, requested by (\S+), (succeeded|failed):? ?(.*)/,
    fencingEnded,
  ],
  [/^(reboot|off|on) of (\S+)(?: by (.+?))? for (\S+) (succeeded|failed):? ?(.*)/, fencingEnded],
  [
    /^No fence device can (?:fence|reboot|off) (\S+)$/,
    (node) => ({ kind: "no-fence-device", node, action: "reboot" }),
  ],
  [
    /^SBD is watching (?:as (\S+): disks (.*), watchdog (\S+), timeout ([\d.]+) s)?/,
    (node, disks, watchdog, s) => ({ kind: "sbd-watching", node, disks, watchdog, seconds: +s }),
  ],
  [
    /^SBD takes this machine down \((\w+)\): poison pill: message \S+ from (\S*) on (.*)/,
    (action, sender, disk) => ({ kind: "sbd-pill", action, sender, disk }),
  ],
  [
    /^SBD takes this machine down \((\w+)\): the watchdog timeout has passed: (.*)/,
    (action, reason) => ({ kind: "sbd-timed-out", action, reason }),
  ],
  [/^SBD does not feed the watchdog: (.*)/, (reason) => ({ kind: "sbd-starving", reason })],
  [/^SBD feeds the watchdog as usual again/, () => ({ kind: "sbd-feeding", hasDisks: true })],
  [/^Too few SBD disks: /, () => ({ kind: "sbd-feeding", hasDisks: false })],
  [
    /^Configuration (\d+\.\d+\.\d+) by (.*?) on (.*)$/,
    (version, user, origin) => ({ kind: "configuration-changed", version, user, origin }),
  ],
  [
    /^Change in configuration (\S+): (.*)/,
    (version, edits) => ({ kind: "configuration-edits", version, edits, uncloned: [] }),
  ],
];

export function eventOfLine(text: string): ClusterEvent | undefined {
  for (const [form, event] of FORMS) {
    const match = form.exec(text);
    if (match !== null) return event(...match.slice(1).map((group) => group ?? ""));
  }
  return undefined;
}

const TOPICS: [EventKind, RegExp][] = [
  ["log", /^(Calculated|Initiating|Result of|Transition|Updating failcount) /],
  ["fencing", /fenc(ed|ing)| wants to |\bSBD\b/i],
  [
    "node",
    /^(Lost|Quorum|Stopping|pacemakerd)|Designated Controller|membership|joined|state is now|remote node/,
  ],
  ["log", /failed|clock|error output/i],
];

/** Under which heading a line that is no event is listed. No cause or outage depends on this. */
export function topicOfLine(text: string): EventKind | undefined {
  return TOPICS.find(([, form]) => form.test(text))?.[0];
}

const INITIATING = /^Initiating (\w+) operation (\S+?)(?::\d+)?(_\1_\d+) (?:locally )?on (\S+)/;
const BAD_RESULT = /^Result of (\S+) on (\S+): (\d+) \(expected (?!\3\))(\d+)/;
const TRANSITION_END = /^Transition \d+ \(/;

/**
 * The first release logged no "Operation" lines. For the time before the first one, they are made
 * from the DC's lines: an operation has ended by the next on its resource, or with its transition.
 */
export function withOlderOperations(lines: Line[]): Line[] {
  const first = lines.findIndex(({ event }) => event?.kind === "operation");
  const older = first < 0 ? lines.length : startOfTransition(lines, first);
  const underWay = new Map<string, string>();
  const reasons = new Map<string, string>();
  const made = lines.slice(0, older).flatMap((line) => {
    const texts = line.stored ? [] : olderTexts(line.text, underWay, reasons);
    return [
      ...texts.map((text) => ({
        ...line,
        text: `Operation ${text}`,
        event: eventOfLine(`Operation ${text}`),
      })),
      line,
    ];
  });
  return made.concat(lines.slice(older));
}

function startOfTransition(lines: Line[], index: number): number {
  const start = lines.findLastIndex((line, i) => i < index && is(line, "transition-calculated"));
  return Math.max(0, start);
}

/** `underWay`: `KEY on NODE` by resource and node. `reasons`: the agents' last, by key. */
function olderTexts(
  text: string,
  underWay: Map<string, string>,
  reasons: Map<string, string>,
): string[] {
  const end = (chosen: (place: string, what: string) => boolean): string[] =>
    [...underWay]
      .filter(([place, what]) => chosen(place, what) && underWay.delete(place))
      .map(([, what]) => `${what} [] ended: OK`);
  const said = /^(\S+) error output \[ ocf-exit-reason:(.*) \]$/.exec(text);
  if (said !== null) reasons.set(said[1]!, `, reason: ${said[2]}`);
  const [, key, on, rc, expected] = BAD_RESULT.exec(text) ?? [];
  if (key !== undefined) {
    end((_, what) => what === `${key} on ${on}`);
    const phase = expected === "7" && (rc === "0" || rc === "8") ? "ended" : "failed";
    const reason = reasons.get(key) ?? "";
    reasons.delete(key);
    return [`${key} on ${on} [] ${phase}: ${exitText(Number(rc))}${reason}`];
  }
  const [, task, resource, suffix, node] = INITIATING.exec(text) ?? [];
  if (task === undefined) return TRANSITION_END.test(text) ? end(() => true) : [];
  const ended = end(
    (place, what) =>
      place === `${resource} ${node}` ||
      (task === "start" && what.startsWith(`${resource}_stop_0 `)),
  );
  if (task === "monitor" || task === "notify") return ended;
  underWay.set(`${resource} ${node}`, `${resource}${suffix} on ${node}`);
  return [...ended, `${resource}${suffix} on ${node} [] began`];
}
