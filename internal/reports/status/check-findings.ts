/** What the health checks, and the checks of the addresses' networks, say about the clients' view of a resource. */
import { shell } from "../../foundations/base/mod.ts";
import type { CheckKind } from "../../foundations/cib/mod.ts";
import { meaningOf, missMessage } from "../../foundations/events/mod.ts";
import { clauses, english, type Message, nameList, say } from "../../foundations/messages/mod.ts";
import type { CheckReport } from "../forecast/mod.ts";
import { finding, messagesOf } from "./finding.ts";
import type { FindingKind } from "./kinds.ts";
import type { Facts, Finding, ResourceState } from "./model.ts";
import { rejoiningNodes } from "./replication.ts";

type Checked = Pick<ResourceState, "checks" | "instances">;

/** Whether no instance that clients use passes a check, and one of them is in this state. */
export function isHeldBy(
  { checks = [], instances }: Checked,
  kind: CheckKind,
  state: "failing" | "starting",
): boolean {
  const used = instances.filter((each) => each.state !== "unpromoted").map(({ node }) => node);
  const states = checks.flatMap((each) =>
    each.check === kind && used.includes(each.node) ? each.state : [],
  );
  return states.includes(state) && !states.includes("passing") && !states.includes("doubtful");
}

export function failsItsChecks(resource: Checked): boolean {
  return isHeldBy(resource, "service", "failing") || isHeldBy(resource, "network", "failing");
}

/** Where a service is known not to answer, a failure of the check that an address follows is no news. */
function nodesOutOfService({ nodes, resources }: Facts): string[] {
  const inStandby = nodes.filter(({ standby }) => standby).map(({ name }) => name);
  return [...inStandby, ...resources.flatMap(rejoiningNodes)];
}

export function* ofChecks(resource: ResourceState, facts?: Facts): Generator<Finding> {
  const { id, checks = [], instances, managed, disabled } = resource;
  if (disabled || checks.length === 0) return;
  const where = (kind: CheckKind, state: CheckReport["state"]): CheckReport[] =>
    checks.filter((each) => each.check === kind && each.state === state);
  const isDown = (kind: CheckKind): boolean => managed && isHeldBy(resource, kind, "failing");
  const cutOff = where("network", "failing");
  for (const each of about(isDown("network") ? "network-lost" : "network-lost-on", id, cutOff))
    yield withSwitch(each, where("network", "passing"), facts);
  const isIdle = ({ node }: CheckReport): boolean => !instances.some((each) => each.node === node);
  const failing = where("service", "failing").filter(
    (each) => !(isIdle(each) && facts && nodesOutOfService(facts).includes(each.node)),
  );
  const hasLeader = checks.some(({ check, state }) => check === "service" && state !== "failing");
  // An address may follow the leader, and then the other nodes are right to say no.
  const declining = failing.filter(
    (each) => hasLeader && isIdle(each) && ["status", "exit"].includes(each.miss?.code ?? ""),
  );
  const broken = failing.filter((each) => !declining.includes(each));
  if (failing.some(isIdle) && !isDown("service")) {
    yield* about("followed-check-fails-on", id, broken);
    yield* about("followed-check-declines", id, declining);
  } else
    for (const each of about(
      isDown("service") ? "health-check-fails" : "health-check-fails-on",
      id,
      failing,
    )) {
      // A silent primary may only be busy, and its monitor will tell.
      const refuses = failing.every(({ miss }) => meaningOf(miss) === "answer");
      const successors = refuses ? where("service", "passing") : [];
      yield withSwitch(withAdvice(each, failing, facts), successors, facts);
    }
  yield* about(
    "not-on-address",
    id,
    where("service", "passing").filter(({ miss }) => miss),
  );
  // A service that is just coming up has not missed anything yet.
  if (isHeldBy(resource, "service", "starting"))
    yield* about(
      "health-check-pending",
      id,
      where("service", "starting").filter(({ miss }) => miss),
    );
  const unknown = checks.filter(({ state }) => state === "unknown");
  // A clone's check may name an address that only one node has at a time.
  const isAsked = checks.some(({ check, state }) => check === "service" && state !== "unknown");
  yield* about(
    "check-unusable",
    id,
    unknown.filter(({ miss }) => miss && !(isAsked && miss.code === "foreign-address")),
  );
  const silent = unknown.filter(({ miss }) => !miss);
  // Any other node soon reports by itself. A service that hangs on this one goes unnoticed.
  const unwatched = silent.filter(({ unable, check }) => unable && check === "service");
  yield* about("check-not-run-remote", id, unwatched);
  yield* about(
    "check-not-run",
    id,
    silent.filter((each) => !unwatched.includes(each)),
  );
}

/**
 * A primary that fails a check stays if its agent prefers no replica, as Redis's does. If nothing shows how current the
 * replicas are, only the administrator can accept a switch. A standby also stops the old primary, for which the agent
 * would otherwise wait, because without a network or a disk it cannot follow the new one.
 */
function withSwitch(found: Finding, passing: CheckReport[], facts?: Facts): Finding {
  const service = facts?.services.find(({ resources }) => resources.includes(found.subject));
  const node = service?.promoted.find((each) => found.nodes.includes(each));
  const hasSuccessor = facts?.resources
    .flatMap(({ id, replicas = [] }) => (service?.resources.includes(id) ? replicas : []))
    .some((each) => each.state === "unknown" && passing.some((other) => other.node === each.node));
  const kind = (["network-lost", "health-check-fails"] as const).find(
    (each) => each === found.kind,
  );
  if (kind === undefined || node === undefined || !hasSuccessor) return found;
  const lastResort = shell`muster standby ${node}`;
  const next = say(`${kind}.primary`, { node, order: lastResort });
  return { ...found, messages: { ...messagesOf(found), next }, next: english(next), lastResort };
}

/**
 * Advises a restart of the whole service if its check is answered late. If a database hangs behind a web server, for
 * example, the web server still answers with errors, so the cluster restarts neither of them.
 */
function withAdvice(found: Finding, failing: CheckReport[], facts?: Facts): Finding {
  const service = facts?.services.find(({ resources }) => resources.includes(found.subject));
  const isLate = failing.every(({ spared }) => spared === "late");
  // A program that is alone has no other part to wait for, and a restart would only hurt it if it is busy.
  const isAlone = service === undefined || service.programs?.length === 1;
  if (found.kind !== "health-check-fails" || !isLate || isAlone)
    return { ...found, fix: shell`muster logs ${found.subject}` };
  const next = say("health-check-fails.late");
  const messages = { ...messagesOf(found), next };
  return { ...found, messages, next: english(next), fix: shell`muster restart ${service.name}` };
}

/** The miss, and what the cluster will do about it. */
function whyOf(resource: string, { miss, spared, restart }: CheckReport): Message {
  const why = missMessage(miss);
  if (spared === "late") return say("spared.late", { why, left: restart?.inS ?? 0 });
  if (spared !== undefined) return say(`spared.${spared}`, { why });
  if (restart === undefined) return why;
  if (restart.inS === 0) return say("restart.now", { why, resource });
  const values = { resource, seconds: restart.missedForS, left: restart.inS };
  return miss?.code === "silent"
    ? say("restart.silent", values)
    : say("restart.failing", { ...values, why });
}

function about(kind: FindingKind, id: string, reports: CheckReport[]): Finding[] {
  const reasons = [...Map.groupBy(reports, (each) => JSON.stringify(whyOf(id, each))).values()].map(
    (same) =>
      say("miss.on-nodes", {
        nodes: nameList([...new Set(same.map(({ node }) => node))]),
        why: whyOf(id, same[0]!),
      }),
  );
  const detail = clauses(reasons);
  return detail === null
    ? []
    : [{ ...finding(kind, id, [], detail), nodes: reports.map(({ node }) => node) }];
}
