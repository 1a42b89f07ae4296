import { missingQuorum, quorumText, whatIf } from "../../internal/administration/pcs/mod.ts";
import {
  now,
  readCib,
  readOverview,
  readSaved,
  required,
} from "../../internal/command-support/cluster/mod.ts";
import { hasPartialView } from "../../internal/command-support/crm/mod.ts";
import { runTool } from "../../internal/command-support/pcs/mod.ts";
import { schedule, unpackStatus, type WorkingSet } from "../../internal/engine/scheduler/mod.ts";
import type { Element } from "../../internal/foundations/xml/mod.ts";
import { ownConf, settingsOf } from "../../internal/operations/check/mod.ts";
import { explainResource, fromPartialView } from "../../internal/reports/explain/mod.ts";
import {
  ClusterCopy,
  forecastOf,
  type Timers,
  timersOf,
} from "../../internal/reports/forecast/mod.ts";
import {
  addressesOnLink,
  type Explanation,
  endsOf,
  type Forecast,
  factsOf,
  loseNetwork,
  Problem,
  predictSplit,
  type ResourceState,
  runsOnWhenCutOff,
  type Supposition,
  spareLinks,
  stranded,
  unknownName,
} from "../../internal/reports/status/mod.ts";

export async function explain(id: string): Promise<Explanation[]> {
  const { working } = schedule(required(await readCib()), {
    ...now(),
    explain: true,
    rules: "muster",
  });
  const missing = await missingQuorum(working, (argv) => runTool(argv, "", null));
  const explanations = explainResource(working, id, null, missing);
  if (explanations.length === 0) throw unknownName("resource", id);
  return (await hasPartialView()) ? explanations.map(fromPartialView) : explanations;
}

export async function suppose({ event, subject, link }: Supposition): Promise<Forecast> {
  const cib = required(await readCib());
  if (await hasPartialView()) {
    const cause = "No prediction is possible: the ACLs hide a part of the CIB from you";
    throw new Problem(403, "access", cause, "Ask for a role that may read all of it.");
  }
  if (event === "link-cut") return linkCut(cib, subject, link);
  return foresee(
    cib,
    event === "resource-fails"
      ? { kind: event, resource: subject }
      : { kind: event, node: subject },
  );
}

async function foresee(cib: Element, event: Parameters<typeof whatIf>[1]): Promise<Forecast> {
  const quorum = await quorumText((argv) => runTool(argv, "", null));
  const forecast = await whatIf(cib, event, now(), quorum, ownTimers(cib));
  if (!forecast.ok) throw cannotHappen(forecast.error);
  return forecast.value;
}

/** The same as `muster check` uses, whose last run has read the SBD disks. */
function ownTimers(cib: Element): Timers {
  const members = cib.first("configuration")?.first("nodes")?.elements("node").length ?? 0;
  return timersOf(settingsOf(ownConf()), members, readSaved() ?? {});
}

function cannotHappen(cause: string): Problem {
  return new Problem(422, "request", cause, "Choose a node or resource that is running now.");
}

async function linkCut(cib: Element, node: string, cut: number): Promise<Forecast> {
  const { ring, seenFrom, resources } = await readOverview();
  if (!ring?.members.some(({ name }) => name === node))
    throw cannotHappen(`'${node}' is not a member of the cluster`);
  if (!ring.links.some(({ link }) => link === cut)) throw cannotHappen(`There is no link ${cut}`);
  const spares = spareLinks(ring, node, cut);
  const working = unpackStatus(cib, now());
  if (spares.length === 0)
    return unchanged(working, `${node} already has no link to any other node.`);
  const lost = spares.filter(({ link }) => link === undefined).map(({ peer }) => peer);
  if (lost.length === 0) {
    const links = [...new Set(spares.map(({ link }) => link))].join(" and ");
    const unseen = node !== seenFrom && spares.length > 1;
    const held = addressesOnLink(
      resources,
      endsOf(ring.links.find(({ link }) => link === cut)!),
    ).filter(({ instances }) => instances[0]!.node === node);
    const why = `${node} stays connected by link ${links}.`;
    return {
      ...(held.length === 0 ? unchanged(working, why) : withoutNetwork(cib, node, held, why)),
      unknowns: unseen
        ? [
            `Whether the links from ${node} to nodes other than ${seenFrom} work: repeat this simulation on ${node} to find out.`,
          ]
        : [],
    };
  }
  const theirs = await foresee(cib, { kind: "node-dies", node });
  const own = await foresee(cib, { kind: "peers-die", node });
  const peers = spares.map(({ peer }) => peer);
  const hasArbitrator = ring.device !== undefined;
  const forecast = predictSplit(working, {
    node,
    peers,
    own,
    theirs,
    hasArbitrator,
    tieBreaker: settingsOf(ownConf())?.quorum.device?.tieBreaker,
  });
  const partly = lost.length < peers.length;
  forecast.warnings.unshift(
    partly
      ? `This is the last link known to work between ${node} and ${lost.join(", ")}. One side would have to leave the cluster.`
      : `This is the last link of ${node}.`,
  );
  if (partly)
    forecast.unknowns.push(
      `Which side leaves the cluster: this prediction assumes that ${node} does.`,
    );
  if (forecast.twice === undefined && runsOnWhenCutOff(working, ring))
    forecast.warnings.unshift(
      "Fencing is off, and both sides would keep running: services can run twice.",
    );
  return forecast;
}

function withoutNetwork(cib: Element, node: string, held: ResourceState[], why: string): Forecast {
  const copy = new ClusterCopy(cib, now());
  loseNetwork(copy, node, held);
  const { steps, outages, placement, unknowns } = forecastOf(
    copy,
    undefined,
    new ClusterCopy(cib, now()),
  );
  const staying = stranded({ placement }, node, held).map(
    (id) => `The address ${id} would stay on ${node}, where its clients cannot reach it.`,
  );
  return { steps, outages, placement, unknowns, warnings: [why, ...staying] };
}

function unchanged(working: WorkingSet, why: string): Forecast {
  const placement = factsOf(working, "").resources.map(({ id, instances }) => ({
    resource: id,
    nodes: instances.map(({ node }) => node),
    promoted: instances.filter(({ state }) => state === "promoted").map(({ node }) => node),
  }));
  return { steps: [], outages: [], placement, warnings: [why], unknowns: [] };
}
