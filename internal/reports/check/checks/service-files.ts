/** Whether the next node would run a service with today's settings. */
import { Limits, shell } from "../../../foundations/base/mod.ts";
import { rollingValue, servicesOf } from "../../../foundations/cib/mod.ts";
import { type Message, nameList, say } from "../../../foundations/messages/mod.ts";
import { primitivesNamed } from "../../forecast/mod.ts";
import {
  type Acknowledged,
  COPY,
  type Difference,
  differencesOf,
  expiresSoon,
  type ReportedSettings,
} from "../../settings/mod.ts";
import { acknowledgedIn, type Facts, findingId } from "../../status/mod.ts";
import { type Cluster, namesOf } from "../cluster.ts";
import type { Check, Found } from "../types.ts";

const DIFFERS = "service-file-differs";
/** Of one service, beside those that are acknowledged. */
const MOST_FILES = 10;

export const SERVICE_FILE_CHECKS: readonly Check<Cluster>[] = [
  {
    id: DIFFERS,
    title: "a file of a service's settings that differs between its nodes",
    basis: "observed",
    severity: "warning",
    trait: "incidental",
    *find(cluster) {
      if (cluster.reports.length < 2) return;
      const { rolling } = cluster.state;
      const accepted = acknowledgedIn(cluster.working.cib);
      // Until every node has had its turn, an upgrade leaves differences that need no attention.
      const untilMs =
        (rolling && Date.parse(rollingValue(cluster.working.cib, "started"))) || Infinity;
      for (const { name, resources } of servicesOf(cluster.working.cib)) {
        const all = resources.flatMap((id) =>
          differencesOf(reportsOn(cluster, id))
            .filter(({ changedMs }) => changedMs < untilMs)
            .map((difference) => ({ ...difference, id })),
        );
        const copiesOf = ({ id, path }: (typeof all)[number]) =>
          acknowledgedFiles(accepted, [id]).get(path);
        const isAccepted = (each: (typeof all)[number]): boolean => {
          const copies = copiesOf(each);
          return copies === null || each.copies.every((copy) => copies?.includes(copy));
        };
        // Two units can name the same certificate.
        const files = [...Map.groupBy(all, ({ path }) => path).values()].map(
          (same) => same.find((each) => copiesOf(each) !== undefined) ?? same[0]!,
        );
        const open = files
          .filter((each) => !isAccepted(each))
          .sort((a, b) => Number(a.isPersonal) - Number(b.isPersonal));
        const more = open.length - MOST_FILES;
        for (const each of [...open.slice(0, MOST_FILES), ...files.filter(isAccepted)])
          yield {
            ...findingOf(name, each.id, each, runningNodes(cluster, each.id)),
            ...(copiesOf(each) && !isAccepted(each) && changedSince(each.id, each.path)),
            ...(each === open[MOST_FILES - 1] &&
              more > 0 && { detail: say(`${DIFFERS}.more`, { more }) }),
          };
      }
    },
  },
  {
    id: "settings-not-synced",
    title: "a node that `muster sync` could not reach, and that has not answered since",
    basis: "observed",
    severity: "warning",
    trait: "incidental",
    *find({ working, reports }) {
      if (reports.length === 0) return;
      const answering = reports.filter(({ settings }) => settings).map(({ node }) => node);
      for (const { name, programs } of servicesOf(working.cib)) {
        const missed = new Set(reports.flatMap(({ missedBySync }) => missedBySync?.[name] ?? []));
        const nodes = namesOf(working.nodes).filter(
          (node) => missed.has(node) && !answering.includes(node),
        );
        if (nodes.length === 0) continue;
        yield {
          subject: name,
          nodes,
          resources: programs,
          text: say("settings-not-synced.text", { name, nodes: nameList(nodes) }),
          fix: shell`muster sync ${name}`,
        };
      }
    },
  },
  {
    id: "settings-not-compared",
    title: "settings that are too many, too large or not allowed to be compared",
    basis: "observed",
    severity: "notice",
    *find(cluster) {
      for (const { id } of cluster.primitives) {
        const reports = [...reportsOn(cluster, id).values()];
        const paths = [...new Set(reports.flatMap(({ leftOut }) => leftOut))].slice(0, MOST_FILES);
        const about = { subject: id, resources: [id] };
        if (reports.some(({ isTooMany }) => isTooMany))
          yield {
            ...about,
            text: say("settings-not-compared.many", { id, most: Limits.settingsFiles }),
          };
        else if (paths.length > 0)
          yield {
            ...about,
            text: say("settings-not-compared.text", { id, paths: nameList(paths) }),
          };
      }
    },
  },
  {
    id: "host-key-differs",
    title: "an SSH or SFTP server that shows its clients another host key on each node",
    basis: "observed",
    severity: "warning",
    trait: "incidental",
    *find(cluster) {
      for (const { id } of cluster.primitives) {
        const keys = [...reportsOn(cluster, id).values()].flatMap(({ hostKey }) => hostKey ?? []);
        if (new Set(keys).size > 1)
          yield { subject: id, resources: [id], text: say("host-key-differs.text", { id }) };
      }
    },
  },
];

/** They say nothing that `muster apply` should repeat for each new service. */
export const SETTINGS_STATE_CHECKS: readonly Check<Cluster>[] = [
  {
    id: "settings-untried",
    title:
      "an idle node on which a service has been neither started nor tested with today's settings",
    basis: "observed",
    severity: "notice",
    *find(cluster) {
      const { working, reports } = cluster;
      for (const { name, programs } of servicesOf(working.cib)) {
        const running = programs.flatMap((id) => runningNodes(cluster, id));
        // A remote node has no record of its starts.
        const nodes = reports
          .filter(({ node }) => !running.includes(node) && !working.nodesByName.get(node)?.isRemote)
          .filter(({ settings }) => programs.some((id) => settings?.[id]?.isUntried))
          .map(({ node }) => node);
        if (nodes.length === 0 || running.length === 0) continue;
        yield {
          subject: name,
          nodes,
          resources: programs,
          text: say("settings-untried.text", { name, nodes: nameList(nodes) }),
          fix: shell`muster drill ${name}`,
        };
      }
    },
  },
  {
    id: "certificate-expires",
    title: "a service's own certificate in the last fifth of its life, with less than 14 days left",
    basis: "observed",
    severity: "warning",
    trait: "incidental",
    *find(cluster) {
      const nowMs = cluster.working.nowSeconds * 1000;
      const all = cluster.primitives.flatMap(({ id }) =>
        [...reportsOn(cluster, id)].flatMap(([node, { certificates = [] }]) =>
          certificates.map((each) => ({ ...each, id, node })),
        ),
      );
      const due = all.filter((each) => expiresSoon(each, nowMs)).sort((a, b) => a.toMs - b.toMs);
      // Two units can name the same certificate.
      for (const [file, same] of [...Map.groupBy(due, ({ path }) => path)].slice(0, MOST_FILES)) {
        const [{ id, toMs }, nodes] = [same[0]!, [...new Set(same.map(({ node }) => node))]];
        const date = `${new Date(toMs).toISOString().slice(0, 16).replace("T", " ")} UTC`;
        const code = toMs < nowMs ? "certificate-expires.over" : "certificate-expires.text";
        yield {
          subject: `${id}:${file}`,
          nodes,
          resources: [id],
          // An acknowledgement is not for the next certificate.
          causes: [date.slice(0, 10)],
          text: say(code, { id, file, date, nodes: nameList(nodes) }),
        };
      }
    },
  },
];

function reportsOn({ reports }: Cluster, resource: string): Map<string, ReportedSettings> {
  return new Map(
    reports.flatMap(({ node, settings }) =>
      settings?.[resource] ? [[node, settings[resource]]] : [],
    ),
  );
}

function runningNodes({ working }: Cluster, id: string): string[] {
  return primitivesNamed(working, id).flatMap(({ activeOn }) => namesOf(activeOn));
}

function acknowledging(id: string, file: string): string {
  return shell`muster check --acknowledge ${findingId(DIFFERS, `${id}:${file}`)} --reason TEXT`;
}

/** A sync leaves the copies that were acknowledged, so it is no remedy. */
function changedSince(id: string, file: string): Pick<Found, "next" | "fix"> {
  return { next: say(`${DIFFERS}.changed-next`), fix: acknowledging(id, file) };
}

function findingOf(name: string, id: string, difference: Difference, running: string[]): Found {
  const { path: file, groups, isPersonal, copies: causes } = difference;
  const about = {
    subject: `${id}:${file}`,
    nodes: groups.slice(1).flat(),
    resources: [id],
    causes,
  };
  const acknowledge = acknowledging(id, file);
  if (isPersonal)
    return {
      ...about,
      severity: "notice",
      text: say(`${DIFFERS}.personal`, { id, file }),
      effect: say(`${DIFFERS}.personal-effect`),
      next: say(`${DIFFERS}.personal-next`, { acknowledge }),
    };
  return {
    ...about,
    text: textOf(id, difference, running),
    next: say(`${DIFFERS}.next`, { acknowledge }),
    fix: shell`muster sync ${name}`,
  };
}

/** The newest copy need not be the right one: a new node has the defaults that its packages have just written. */
function textOf(
  id: string,
  { path: file, groups, missing, newest, isConflict }: Difference,
  running: string[],
): Message {
  const [nodes, others] = [nameList(groups.slice(1).flat()), nameList(groups[0]!)];
  const what =
    missing.length > 0
      ? say(`${DIFFERS}.missing`, { id, file, nodes: nameList(missing) })
      : say(`${DIFFERS}.text`, { id, file, nodes, others });
  if (isConflict) return say(`${DIFFERS}.conflict`, { what, nodes: nameList(newest) });
  if (newest.every((node) => missing.includes(node))) return say(`${DIFFERS}.removed`, { what });
  const text = say(`${DIFFERS}.newest`, { what, newest: nameList(newest) });
  return running.length === 0 || running.some((node) => newest.includes(node))
    ? text
    : say(`${DIFFERS}.unused`, { what: text, id, nodes: nameList(running) });
}

/** The files of these resources that differ on purpose, by the administrator's word. */
export function acknowledgedFiles(
  { acknowledged = [], acknowledgedFor = {} }: Pick<Facts, "acknowledged" | "acknowledgedFor">,
  resources: readonly string[],
): Acknowledged {
  const prefixes = resources.map((id) => findingId(DIFFERS, `${id}:`));
  const files = acknowledged.flatMap((id) => {
    const copies = (acknowledgedFor[id] ?? []).filter((each) => each.startsWith(COPY));
    return prefixes
      .filter((prefix) => id.startsWith(prefix))
      .map((prefix) => [id.slice(prefix.length), copies.length > 0 ? copies : null] as const);
  });
  return new Map(files);
}
