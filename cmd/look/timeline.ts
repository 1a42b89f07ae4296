import {
  callersReadAccess,
  readCib,
  required,
} from "../../internal/command-support/cluster/mod.ts";
import { runTool } from "../../internal/command-support/pcs/mod.ts";
import { Limits } from "../../internal/foundations/base/mod.ts";
import { type Code, english, type Message, say } from "../../internal/foundations/messages/mod.ts";
import type { Element } from "../../internal/foundations/xml/mod.ts";
import { Problem, type Timeline } from "../../internal/reports/status/mod.ts";
import type { Timeline as Recorded } from "../../internal/reports/timeline/mod.ts";

/** The messages that name only nodes. */
const ABOUT_NODES: Code[] = [
  "membership",
  "engine-started",
  "quorum-acquired",
  "quorum-lost",
  "quorum-lost-vote",
  "dc",
  "no-dc",
  "node-lost",
  "engine-lost",
  "loss-recorded",
  "remote-connected",
  "remote-unreachable",
  "remote-lost",
  "member-to-fence",
  "remote-to-fence",
  "fencing-initiated",
  "fencing-requested",
  "fencing-requested-here",
  "fencing-ended",
  "fencing-ended-by",
];

/** A reason may name a resource, or quote an agent. */
function withoutDetails(message: Message): Message {
  return message.code === "because" || message.code === "at-address"
    ? withoutDetails(message.values["what"] as Message)
    : message;
}

export async function timeline(hours: number): Promise<Timeline> {
  const done = await runTool(
    ["incident", "timeline", "--json", "--hours", String(hours)],
    "",
    null,
  );
  if (done.code !== 0) throw new Problem(503, "pcsd", done.stderr.trim(), "Ask another node.");
  const recorded = JSON.parse(done.stdout) as Recorded;
  const partial = (await callersReadAccess()) === "partial";
  return withinLimit(partial ? visiblePart(recorded, required(await readCib())) : recorded);
}

export function withinLimit({ outages, events, remarks, messages }: Timeline): Timeline {
  const count = Limits.pcsdTimelineEvents;
  const added = [
    ...(events.length > count ? [say("events-limited", { count })] : []),
    ...(outages.length > count ? [say("outages-limited", { count })] : []),
  ];
  return {
    outages: outages.slice(0, count),
    events: events.slice(-count),
    remarks: [...remarks, ...added.map(english)],
    messages: messages && { remarks: [...messages.remarks, ...added] },
  };
}

/** Sentences may tell of anything in the CIB, so only those about nodes and fencing stay. */
export function visiblePart({ outages, events }: Timeline, cib: Element): Timeline {
  const resources = cib.first("configuration")?.first("resources");
  const visible = new Set([...(resources?.walk() ?? [])].map(({ id }) => id));
  return {
    outages: outages.flatMap((outage) => {
      const absences = outage.absences.filter(({ service }) => visible.has(service.split(" ")[0]!));
      return absences.length === 0
        ? []
        : { atMs: outage.atMs, absences, cause: "", response: [], remedy: [] };
    }),
    events: events.flatMap((event) => {
      const message = event.message && withoutDetails(event.message);
      return message && ABOUT_NODES.includes(message.code)
        ? { ...event, message, text: english(message) }
        : [];
    }),
    remarks: [english(say("hidden-by-acls"))],
    messages: { remarks: [say("hidden-by-acls")] },
  };
}
