/** One finding for each cause: what is down only because of something else is listed in the finding about that. */
import { shell } from "../../foundations/base/mod.ts";
import { type Message, nameList, say } from "../../foundations/messages/mod.ts";
import { messagesOf, sentencesOf } from "./finding.ts";
import { isUnexplained, rowOf } from "./kinds.ts";
import type { Facts, Finding, ResourceState } from "./model.ts";
import { nounOf } from "./resource-findings.ts";

const isDown = (found: Finding): boolean => rowOf(found)?.isDown === true;
const isLeftAlone = (found: Finding): boolean => rowOf(found)?.cause === "left-alone";

export function byCause({ resources }: Facts, findings: Finding[]): Finding[] {
  const byId = new Map(findings.map((each) => [each.id, each]));
  const states = new Map(resources.map((each) => [each.id, each]));
  // Of two findings about one resource, the later one tells more: why its promotion waits.
  const down = new Map(findings.filter(isDown).map((each) => [each.subject, each]));
  const unexplained = new Set(findings.filter(isUnexplained).map(({ subject }) => subject));
  const leftAlone = new Map(findings.filter(isLeftAlone).map((each) => [each.subject, each]));
  const ofCluster = findings.find(({ kind }) => kind === "no-quorum" || kind === "no-device");

  /** The resource at the end of the chain that a resource waits for. */
  const rootOf = (resource: ResourceState, chain: ResourceState[] = []): ResourceState => {
    if (chain.includes(resource)) return resources.find((each) => chain.includes(each))!;
    const next = resource.waitsFor
      ?.flatMap((id) => states.get(id) ?? [])
      .find(({ id, disabled }) => disabled || down.has(id));
    return next && unexplained.has(resource.id) ? rootOf(next, [...chain, resource]) : resource;
  };
  const maintenanceOf = ({ id, instances }: ResourceState): Finding | undefined =>
    byId.get("maintenance-mode") ??
    leftAlone.get(id) ??
    instances.flatMap(({ node }) => byId.get(`maintenance:${node}`) ?? [])[0];
  /** The finding that tells the cause, or a name for a cause that has no finding of its own. */
  const causeOf = (found: Finding): Finding | string => {
    const { kind, subject, fix } = found;
    const resource = states.get(subject);
    if (isLeftAlone(found)) return (!resource?.leftAlone && ofCluster) || `${kind} ${fix}`;
    if (resource === undefined || !isDown(found)) return found;
    const maintenance = resource.leftAlone && maintenanceOf(resource);
    if (maintenance) return causeOf(maintenance);
    const root = rootOf(resource);
    const fault = down.get(root.id);
    // Maintenance excuses only the resources that are in it.
    if (fault === undefined || root.leftAlone) return root.disabledBy ?? root.id;
    return (isUnexplained(fault) && ofCluster) || fault;
  };

  const told = new Map<Finding, Finding>();
  for (const [cause, all] of Map.groupBy(findings, causeOf)) {
    const first =
      typeof cause === "string" ? (all.find((each) => !isDown(each)) ?? all[0]!) : cause;
    const others = all.filter((each) => each !== first);
    const root = isUnexplained(first) ? rootOf(states.get(first.subject)!) : undefined;
    const isDisabled = root?.disabled && root.id !== first.subject;
    told.set(first, isDisabled ? behind(root, first, others) : together(first, others));
  }
  const causes = [...told.values()].flatMap((each) => each.causes ?? []);
  // The finding about what a disabled resource holds down names that resource already.
  return findings.flatMap((each) => (causes.includes(each.id) ? [] : (told.get(each) ?? [])));
}

function together(first: Finding, others: Finding[]): Finding {
  if (others.length === 0) return first;
  const held = others.filter(
    (each) => isDown(each) && !(first.kind === "promotion-waits" && each.subject === first.subject),
  );
  const alike = [first, ...others].filter(isLeftAlone);
  const what =
    alike.length > 1 && alike[0] === first
      ? say(first.kind === "unmanaged" ? "unmanaged.several" : "resource-maintenance.several", {
          resources: namesOf(alike),
        })
      : messagesOf(first).text;
  if (held.length === 0) return reworded(first, others, what);
  const ofFault = first.kind === "no-quorum" ? "held-down.here" : "held-down.by-fault";
  const code = first.severity === "critical" ? ofFault : "held-down.in-maintenance";
  return { ...reworded(first, others, say(code, { what, held: namesOf(held) })), trait: "outage" };
}

function behind(disabled: ResourceState, first: Finding, others: Finding[]): Finding {
  const id = disabled.disabledBy ?? disabled.id;
  const what = say("held-down.disabled", { id });
  const text = say("held-down.by-fault", { what, held: namesOf([first, ...others]) });
  const command = [nounOf(disabled), "enable", id];
  return {
    ...reworded(first, others, text, say("held-down.enable")),
    causes: [`disabled:${id}`],
    command,
    fix: shell`pcs ${command}`,
  };
}

function reworded(first: Finding, others: Finding[], text: Message, next?: Message): Finding {
  const messages = messagesOf(first);
  return {
    ...first,
    ...sentencesOf(
      { ...messages, text, next: next ?? messages.next },
      messages.detail ?? first.detail,
    ),
    resources: [...new Set([first, ...others].flatMap(({ resources }) => resources))],
    ...(others.length > 0 && { includes: others.map(({ id }) => id) }),
  };
}

function namesOf(findings: Finding[]): ReturnType<typeof nameList> {
  return nameList(findings.map(({ subject }) => subject));
}
