/** All that can take a service down, each with what a person can do about it. A new cause is added here. */

import { shell } from "../../foundations/base/mod.ts";
import { type EventOf, messageOf, operationMessage } from "../../foundations/events/mod.ts";
import { type Message, say } from "../../foundations/messages/mod.ts";
import { type Change, changeMessage, MOST_EDITS } from "./changes.ts";
import type { Facts } from "./facts.ts";
import { byTime, is, type Line, nodeOf } from "./line.ts";
import type { Loss } from "./losses.ts";
import { ticketMessage } from "./lost-ticket.ts";
import type { Operation } from "./operations.ts";
import type { PowerCut } from "./power-cuts.ts";
import { rejoinedMs } from "./rejoining.ts";
import { isRemoved } from "./removals.ts";
import { hasGuest } from "./settings.ts";
import { type Doubling, doublingsOf, twiceMessage } from "./twice.ts";
import { durationText } from "./words.ts";

export interface Cause {
  atMs: number;
  /** When the cluster learned of it, if that was later. */
  knownMs?: number;
  message: Message;
  remedy: Message[];
  /** Nobody asked for it. */
  isFault: boolean;
  /** Only the order of events speaks for it. */
  isGuess?: true;
  /** What is told of it, and advised, depends on the services that were down. */
  change?: Change;
  /** What to do about it depends on what came later. */
  failure?: Operation;
  loss?: Loss;
  /** The resource whose promotion score has changed. */
  scoreOf?: string | undefined;
}

/** An agent's change of an attribute is written within this time, also with a dampening. */
const DAMPENING_MS = 60_000;

/** Oldest first. */
export function triggersOf(facts: Facts): Cause[] {
  return [
    ...facts.news.map(({ atMs, message }) => ofNews(atMs, message, facts)),
    ...facts.lines.flatMap((line) => ofLine(line, facts) ?? []),
    ...facts.operations.filter(({ phase }) => phase === "failed").map(ofFailure),
    ...facts.losses.map((loss) => ofLoss(loss, facts)),
    ...facts.changes.map(ofChange),
    ...ofDoublings(doublingsOf(facts).filter(({ isEnded }) => isEnded)),
  ].sort(byTime);
}

/** Services that were found running twice together are one cause. */
export function ofDoublings(all: Doubling[]): Cause[] {
  return [...Map.groupBy(all, ({ atMs, nodes }) => `${atMs} ${nodes}`).values()].map((runs) => {
    const { atMs, nodes } = runs[0]!;
    const resources = runs.map(({ resource }) => resource);
    const remedy = [say("check-data", { resources }), say("check-starters"), say("check-fencing")];
    return { atMs, message: twiceMessage(resources, nodes), remedy, isFault: true };
  });
}

export function ofFailure(failure: Operation): Cause {
  const message = say("failure", { operation: operationMessage(failure) });
  return { atMs: failure.atMs, message, remedy: [], isFault: true, failure };
}

export function ofPowerCut({ atMs, knownMs, resets }: PowerCut): Cause {
  const [reset] = resets;
  if (reset !== undefined) {
    const message = say("all-reset", {
      nodes: resets.map(({ node }) => node).join(", "),
      reason: reset.reason,
    });
    return { atMs: reset.atMs, knownMs, message, remedy: [say("check-quorum")], isFault: true };
  }
  return {
    atMs,
    knownMs,
    message: say("power-cut"),
    remedy: [say("check-power-supply")],
    isFault: true,
  };
}

export function isOfAllNodes({ message }: Cause): boolean {
  return message.code === "power-cut" || message.code === "all-reset";
}

function howToStart(node: string, remote: boolean): Message {
  return remote
    ? say("run-there", { command: "systemctl start pacemaker_remote" })
    : say("run", { command: shell`pcs cluster start ${node}` });
}

function isRemote(node: string, { settings }: Facts): boolean {
  const agent = settings.get(`primitive ${node}`)?.value ?? "";
  return agent.split(" ").includes("type=remote") || hasGuest(settings, node);
}

export function ofLoss(loss: Loss, facts: Facts): Cause {
  const { atMs, silentMs, node, message, reset, remote } = loss;
  const last = facts.losses.findLast((each) => each.node === node) ?? loss;
  const backMs = rejoinedMs(last, facts) === null ? null : rejoinedMs(loss, facts);
  const out = isRemoved(node, facts)
    ? say("was-removed", { node })
    : say("check-and-start", { node, start: howToStart(node, remote === true) });
  const state =
    backMs === null ? out : say("was-back", { node, duration: durationText(backMs - silentMs) });
  const cause = { atMs, message, remedy: [state], isFault: true, loss };
  if ((message.values["motive"] as Message | undefined)?.code === "by-drill") return cause;
  const forTicket = ticketMessage(loss, facts);
  const items = [forTicket ?? message, ...(reset ? [reset] : [])];
  if (atMs > silentMs)
    items.push(say("declared-lost", { duration: durationText(atMs - silentMs) }));
  const inquiry = forTicket === null ? say("read-journal", { node }) : say("check-ticket");
  return {
    ...cause,
    message: items.length > 1 ? say("list", { items }) : items[0]!,
    remedy: [state, inquiry],
  };
}

function ofChange(change: Change): Cause {
  return {
    atMs: change.atMs,
    message: changeMessage(change, MOST_EDITS),
    remedy: [],
    isFault: false,
    change,
  };
}

function ofNews(atMs: number, message: Message, facts: Facts): Cause {
  const { code, values } = message;
  const scoreOf = code === "attribute-changed" ? scoredResource(String(values["name"])) : undefined;
  return { atMs, message, remedy: newsRemedy(message, facts), isFault: false, scoreOf };
}

function newsRemedy({ code, values }: Message, facts: Facts): Message[] {
  const node = String(values["node"]);
  if (code === "told-to-stop" && !isRemoved(node, facts))
    return [say("start-node", { node, start: howToStart(node, isRemote(node, facts)) })];
  if (code === "joined" || code === "some-node-joined") return [say("raise-stickiness")];
  return code === "attribute-changed"
    ? [say("check-attribute", { name: values["name"]!, node })]
    : [];
}

/** The node that this line shows to be told to stop. */
export function leavingNode(line: Line): string | undefined {
  return is(line, "engine-stopping") ? line.node : nodeOf(line, "shutdown-requested");
}

export function ofLine(line: Line, facts: Facts): Cause | null {
  const { atMs, node, event } = line;
  const news = (message: Message): Cause => ofNews(atMs, message, facts);
  switch (event?.kind) {
    case "engine-stopping":
    case "shutdown-requested":
      return news(say("told-to-stop", { node: leavingNode(line)! }));
    case "engine-started":
      return news(say("joined", { node }));
    case "membership":
      return event.joined.length > 0 && event.left.length === 0
        ? news(say("some-node-joined"))
        : null;
    case "snapshot":
      return news(say("some-node-joined"));
    case "quorum":
      if (event.quorate) return null;
      return event.hasDevice
        ? {
            atMs,
            message: say("no-vote", { node }),
            remedy: [say("check-arbitrator", { node })],
            isFault: true,
          }
        : {
            atMs,
            message: say("no-quorum", { node }),
            remedy: [say("check-quorum")],
            isFault: true,
          };
    case "attribute-changed":
      return {
        ...news(messageOf(event)),
        isFault: event.name !== "standby" && !followsOperation(event, atMs, facts),
      };
    case "check-changed": {
      if (event.state !== "failing") return null;
      const remedy =
        event.check === "network"
          ? say("network-check-remedy", { node: event.node })
          : say("service-check-remedy", { command: shell`muster logs ${event.resource}` });
      return { atMs, message: messageOf(event), remedy: [remedy], isFault: true };
    }
    case "ticket-changed":
      return {
        ...news(messageOf(event)),
        isFault: event.from === "granted" && event.to !== "standby",
      };
    default:
      return null;
  }
}

/** If the attribute is a promotion score, the resource that it belongs to. */
function scoredResource(attribute: string): string | undefined {
  return /^master-(.+)/.exec(attribute)?.[1];
}

/** An agent sets its attribute when it starts, and deletes it or lowers its promotion score when it stops. */
function followsOperation(
  { node, name, from, to }: EventOf<"attribute-changed">,
  atMs: number,
  { operations }: Facts,
): boolean {
  const isRoutine =
    to === null ||
    scoredResource(name) !== undefined ||
    (from === null && !name.startsWith("#health"));
  return (
    isRoutine &&
    operations.some(
      (each) =>
        each.node === node &&
        each.task !== "monitor" &&
        each.atMs <= atMs &&
        atMs - each.atMs < DAMPENING_MS,
    )
  );
}
