/** Broken replication as findings. `reports/forecast/replication.ts` knows how each agent shows it. */
import { shell } from "../../foundations/base/mod.ts";
import { knownAgent } from "../../foundations/cib/mod.ts";
import { asMessage, joined, type Message, nameList, say } from "../../foundations/messages/mod.ts";
import { DATABASE_REMARKS, forcedBootstrap, goesOnAlone, listensOn } from "../forecast/mod.ts";
import { finding, messagesOf, sentencesOf } from "./finding.ts";
import type { Facts, Finding, ResourceState } from "./model.ts";

type Replica = NonNullable<ResourceState["replicas"]>[number];

const MEBIBYTE = 2 ** 20;

/** One finding for each resource with a replica that is behind, whether or not it is acknowledged. */
export function replicasBehind({ resources }: Facts): Finding[] {
  return resources.flatMap((resource) => {
    const { id, agent, serving, replicas = [] } = resource;
    // Until its first instance serves, the others have nothing to join.
    if (!serving && knownAgent(agent).joinsByPromotion) return [];
    const rejoining = rejoiningNodes(resource);
    if (rejoining.length > 0) {
      const text = say("rejoining.text", { subject: id, nodes: nameList(rejoining) });
      const found = { ...finding("replica-behind", id), nodes: rejoining };
      return { ...found, ...worded(text, say("rejoining.next")) };
    }
    // Without a primary, a standby that merely waits for one is no problem of its own.
    const behind = replicas.filter(
      ({ state, hindrance }) =>
        state === "behind" && (serving || hindrance === undefined || hindrance.step === "failing"),
    );
    if (behind.length === 0) return [];
    const evidence = behind.map((each) => `${each.node}: ${each.evidence}`).join(", ");
    const nodes = behind.map(({ node }) => node);
    const plain = finding("replica-behind", id);
    const text = say("replica.behind-on", { subject: id, nodes: nameList(nodes) });
    const found = { ...plain, ...sentencesOf({ ...messagesOf(plain), text }, evidence), nodes };
    if (!behind.some((each) => each.hindrance ?? each.lagBytes !== undefined)) return found;
    const reasons = behind.map((each) => say("replica.on", { node: each.node, what: why(each) }));
    const broken = behind.find(({ hindrance }) => serving && hindrance?.task === "start");
    const next = broken
      ? say("replica.next-broken", {
          node: broken.node,
          order: `${id}-rejoin=${broken.hindrance?.timeline}`,
        })
      : behind.every(({ hindrance }) => hindrance?.step === "slots")
        ? say("replica.next-slots")
        : say("replica.next");
    return { ...found, ...worded(text, next, joined("comma", reasons)!) };
  });
}

/** Where an instance of Galera is on its way back into a database that serves. That needs no repair. */
export function rejoiningNodes(resource: ResourceState): string[] {
  const { agent, serving, managed, instances, promotedMax = 0 } = resource;
  const hasRoom = instances.filter(({ state }) => state === "promoted").length < promotedMax;
  if (!serving || !managed || !hasRoom || !knownAgent(agent).joinsByPromotion) return [];
  return instances
    .filter(({ state }) => ["starting", "unpromoted", "promoting"].includes(state))
    .map(({ node }) => node)
    .sort();
}

function why({ hindrance, lagBytes, evidence }: Replica): Message {
  switch (hindrance?.step) {
    case undefined:
      if (lagBytes === undefined) return say("verbatim", { text: evidence });
      return lagBytes === 0
        ? say("replica.late")
        : say("replica.lag", { mebibytes: lagBytes / MEBIBYTE });
    case "starting":
    case "connecting":
    case "disconnected":
    case "stalled":
    case "rewinding":
      return say(`replica.${hindrance.step}`);
    case "copying":
      return say("replica.copying", { percent: hindrance.percent ?? 0 });
    case "failing":
      return say("replica.failing", { task: hindrance.task ?? "", error: hindrance.error ?? "" });
    case "slots":
      return say("replica.slots", { slots: nameList(hindrance.slots ?? []) });
    case "diverged":
    case "foreign":
      return say("replica.waits");
    default:
      return say("replica.no-primary");
  }
}

function isAlone({ id, instances }: ResourceState, nodes: Facts["nodes"]): boolean {
  const isPromotedOn = (name: string): boolean =>
    instances.some(({ node, state }) => node === name && state === "promoted");
  return nodes.some(
    ({ name, attributes }) => isPromotedOn(name) && goesOnAlone(id, (key) => attributes[key]),
  );
}

const withoutStandby = (id: string): string =>
  shell`pcs resource update ${id} synchronous=when-possible`;

export function commitsWaiting({ resources, ring }: Facts): Finding[] {
  return resources
    .filter(({ commitsWait }) => commitsWait)
    .map(({ id, managed }) => {
      const found = finding("commits-wait", id);
      if (managed && !ring?.isAlone) return found;
      const next = say(managed ? "commits-wait.alone" : "commits-wait.unmanaged");
      const words = sentencesOf({ ...messagesOf(found), next }, "");
      return { ...found, ...words, ...(managed && { fix: withoutStandby(id) }) };
    });
}

/** What ocf:muster:postgresql has noticed about servers that work. Missing slots make a standby count as behind instead. */
export function* databaseRemarks({ resources, nodes, services }: Facts): Generator<Finding> {
  for (const resource of resources.filter(({ agent }) => agent === "ocf:muster:postgresql")) {
    const { id } = resource;
    if (isAlone(resource, nodes)) yield finding("database-alone", id);
    const addresses = services
      .filter((service) => service.resources.includes(id))
      .flatMap((service) => service.addresses.flatMap(({ ip }) => ip ?? []));
    for (const remark of DATABASE_REMARKS.filter((each) => each !== "slots-missing")) {
      const valueOn = ({ attributes }: Facts["nodes"][number]): string =>
        attributes[`${id}-${remark}`] ?? "";
      const matters = (value: string): boolean =>
        value !== "" && (remark !== "listens-on" || addresses.some((ip) => !listensOn(value, ip)));
      const concerned = nodes.filter((node) => matters(valueOn(node)));
      if (concerned.length === 0) continue;
      const detail = [...Map.groupBy(concerned, valueOn)]
        .map(([value, same]) => `${same.map(({ name }) => name).join(", ")}: ${value}`)
        .join("; ");
      // It names no nodes, or planned work would take it for a new finding after each switch.
      yield remark === "disk-fills"
        ? fillingDisks(resource, concerned, detail)
        : finding(`database-${remark}`, id, [], detail);
    }
  }
}

/** A switch is only offered, because the standbys have the same data, and usually fill up next. */
function fillingDisks(resource: ResourceState, filling: Facts["nodes"], detail: string): Finding {
  const { id, parents, instances, replicas = [] } = resource;
  const kind = resource.diskFull ? "database-disk-full" : "database-disk-fills";
  const fills = (node: string): boolean => filling.some(({ name }) => name === node);
  const node = replicas.find((each) => each.state === "in-sync" && !fills(each.node))?.node;
  if (
    node === undefined ||
    !instances.some((each) => each.state === "promoted" && fills(each.node))
  )
    return finding(kind, id, [], detail);
  const command = ["resource", "move", parents[0] ?? id, node, "--promoted"];
  const found = finding(kind, id, command);
  const next = say("database-disk-fills.switch", { node });
  return { ...found, ...sentencesOf({ ...messagesOf(found), next }, detail) };
}

/** Where an agent waits, because going on could lose commits. */
export function decisionsNeeded(facts: Facts): Finding[] {
  return facts.resources.flatMap(({ id, agent, serving, replicas = [] }) => {
    const { joinsByPromotion, showsSync } = knownAgent(agent);
    const toServe = joinsByPromotion ? toBootstrap : showsSync === "redis" ? toSucceed : toPromote;
    const found = replicas.flatMap((each) => (serving ? toRejoin : toServe)(id, each, facts));
    // Findings of one kind and resource share their id, so the next shows when this one is settled.
    return found.slice(0, 1);
  });
}

function toRejoin(subject: string, { node, hindrance }: Replica): Finding[] {
  if (hindrance?.step !== "diverged" && hindrance?.step !== "foreign") return [];
  const { step, commits, timeline } = hindrance;
  const code = step === "diverged" && commits === undefined ? "uncounted" : step;
  const text = say(`replica-waits.${code}`, { node, subject, commits: commits ?? 0 });
  const command = ["node", "attribute", node, `${subject}-rejoin=${timeline}`];
  const found = finding("replica-waits", subject, command);
  return [{ ...found, ...worded(text, say("replica-waits.next")), nodes: [node] }];
}

function runsOnlyRing(node: string, { ring, nodes }: Facts): boolean {
  const state = nodes.find(({ name }) => name === node)?.state;
  const isInRing = ring?.members.some(({ name }) => name === node) === true;
  return isInRing && (state === "offline" || state === "joining");
}

/** The order to promote can lose commits, so it is only named, and is not the finding's command. */
function toPromote(subject: string, { node, hindrance }: Replica, facts: Facts): Finding[] {
  const { step, timeline, needed = [] } = hindrance ?? {};
  if (step !== "waiting" && step !== "several" && step !== "missing") return [];
  const order = `${subject}-promote=${timeline}`;
  const found = { ...finding("promotion-waits", subject), nodes: needed };
  if (step !== "waiting") {
    const text = say(`promotion-waits.${step}`, { subject });
    return [{ ...found, ...worded(text, say("promotion-waits.choose", { order })) }];
  }
  if (needed.length === 0) return [found];
  const stopped = needed.find((name) => runsOnlyRing(name, facts));
  if (stopped !== undefined) {
    const start = finding("promotion-waits", subject, ["cluster", "start", stopped]);
    const words = { subject, node: stopped };
    const texts = worded(
      say("promotion-waits.engine", words),
      say("promotion-waits.start", { node: stopped }),
    );
    return [{ ...start, ...texts, nodes: needed }];
  }
  const text = say("promotion-waits.needed", { subject, needed: anyOf(needed) });
  const promote = shell`pcs node attribute ${node} ${order}`;
  // With synchronous=true, each commit would wait for a standby that does not exist.
  if (!facts.ring?.isAlone || facts.nodes.filter(({ type }) => type === "member").length < 3)
    return [
      {
        ...found,
        ...worded(text, say("promotion-waits.force", { node, order })),
        lastResort: promote,
      },
    ];
  const lastResort = `${withoutStandby(subject)} && ${promote}`;
  return [
    {
      ...found,
      ...worded(text, say("promotion-waits.alone", { node, order: lastResort })),
      lastResort,
    },
  ];
}

/**
 * As with `toPromote`, the command that can lose commits is only named. It is not offered while a node that is online has
 * yet to report, because that node may have the newest data. Its instance is about to start, or has a finding of its own.
 */
function toBootstrap(subject: string, { hindrance }: Replica, { nodes: all }: Facts): Finding[] {
  const nodes = hindrance?.needed ?? [];
  const there = all.filter(isThere);
  const mayReturn = nodes.filter((node) => all.some(({ name }) => name === node));
  const forced = forcedBootstrap(subject, there, mayReturn);
  if (!forced || !areAllAway(nodes, all)) return [];
  const values = { ...forced, subject, nodes: nameList(nodes) };
  const words = worded(say("bootstrap-waits.text", values), say("bootstrap-waits.next", values));
  return [{ ...finding("promotion-waits", subject), ...words, nodes }];
}

/** Redis's agent waits for the node that a property names, so the last resort is to name another. */
function toSucceed(subject: string, { node, hindrance }: Replica, facts: Facts): Finding[] {
  const needed = hindrance?.needed ?? [];
  if (!areAllAway(needed, facts.nodes)) return [];
  const orderFor = (successor: string): string =>
    shell`crm_attribute --set-name redis_replication --name ${`${subject}_REPL_INFO`} --update ${successor}`;
  const text = say("promotion-waits.needed", { subject, needed: anyOf(needed) });
  const found = { ...finding("promotion-waits", subject), nodes: needed };
  // The agent does not tell which copy is the newest, and the promoted one replaces all others.
  if (facts.resources.find(({ id }) => id === subject)!.instances.length > 1)
    return [
      { ...found, ...worded(text, say("promotion-waits.pick", { order: orderFor("NODE") })) },
    ];
  const lastResort = orderFor(node);
  const next = say("promotion-waits.succeed", { node, order: lastResort });
  return [{ ...found, ...worded(text, next), lastResort }];
}

function isThere({ state }: Facts["nodes"][number]): boolean {
  return state === "online" || state === "joining";
}

function areAllAway(needed: string[], nodes: Facts["nodes"]): boolean {
  return needed.length > 0 && !nodes.some((node) => isThere(node) && needed.includes(node.name));
}

function anyOf([first = "", ...rest]: string[]): Message {
  return rest.length === 0
    ? say("verbatim", { text: first })
    : say("promotion-waits.either", { first, second: anyOf(rest) });
}

function worded(
  text: Message,
  next: Message,
  detail: Message | "" = "",
): ReturnType<typeof sentencesOf> {
  return sentencesOf({ text, effect: asMessage(""), next }, detail);
}
