/** Finds the cluster that is to be checked: muster's, Pacemaker's, one that is stopped, or a file. */
import { hostname } from "node:os";
import { namedVotes, quorumText } from "../../administration/pcs/mod.ts";
import { now, readCib, readOverview, readVotes } from "../../command-support/cluster/mod.ts";
import { err, ok, type Result } from "../../foundations/base/mod.ts";
import { jobBansIn, upgradeCib, whyInvalid } from "../../foundations/cib/mod.ts";
import type { ConfSection } from "../../foundations/corosync-conf/mod.ts";
import type { Element } from "../../foundations/xml/mod.ts";
import { givenMachineName, Paths, rootPrefix, underRoot } from "../../host/os/mod.ts";
import { type ClusterInput, startedCluster } from "../../reports/check/mod.ts";
import type { Overview } from "../../reports/status/mod.ts";
import { installed } from "../packages/mod.ts";
import { cibOf, confOf, ownConf, readNamed, settingsOf } from "./files.ts";

export interface Source extends ClusterInput {
  kind: "muster" | "pacemaker" | "stopped" | "file";
  /** As written; `conf` has its meaning. */
  confFile: ConfSection | null;
  /** This node's name; empty for a file. */
  self: string;
  /** What muster's engine says; null for Pacemaker and for a file. */
  overview: Overview | null;
}

export function fileSource(path: string, confPath: string | undefined): Result<Source> {
  const cib = readNamed(path, cibOf);
  if (!cib.ok) return cib;
  const conf = confPath === undefined ? ok(null) : readNamed(confPath, confOf);
  if (!conf.ok) return conf;
  const upgraded = upgradeCib(cib.value);
  const fault = whyInvalid(upgraded.ok ? upgraded.value : cib.value);
  if (!upgraded.ok || fault !== null)
    return err(`${path} is not a valid CIB: ${fault ?? "its schema is unknown"}`);
  if (!upgraded.value.first("configuration")?.first("nodes")?.first("node"))
    return err(`${path} names no nodes; begin with the CIB that 'pcs cluster cib' prints`);
  return ok(sourceOf("file", startedCluster(upgraded.value, now()), conf.value));
}

export async function liveSource(): Promise<Result<Source>> {
  const overview = await readOverview();
  const { engine, seenFrom: self } = overview;
  if (engine === "silent") return err(`the cluster on ${self} does not answer; try another node`);
  if (engine === "hidden" || overview.findings.some(({ kind }) => kind === "partial-view"))
    return err("you may not read the whole configuration; run the check as root");
  const cib = await anyCib();
  if (!cib.ok) return cib;
  const { kind } = cib.value;
  // A job's bans go at the first failure, and would hide the nodes of its next moves.
  for (const ban of jobBansIn(cib.value.cib)) ban.remove();
  const source = sourceOf(kind, cib.value.cib, ownConf());
  if (kind === "stopped") return ok({ ...source, self: givenMachineName() ?? self, overview });
  // The original Corosync tells its votes only through its tools.
  const original = (): Promise<string> =>
    quorumText(async (argv) => ({ stdout: (await installed(argv)) ?? "" }));
  const votes =
    kind === "muster" ? await readVotes(source.cib) : namedVotes(source.cib, await original());
  const options = { ...source.options, votes };
  if (kind === "muster") return ok({ ...source, options, self, overview });
  const name = (await installed(["crm_node", "--name"]))?.trim();
  return ok({ ...source, options, self: name || hostname() });
}

/** The live CIB of muster or of Pacemaker, or else the one on this node's disk. */
export async function anyCib(): Promise<Result<{ kind: Source["kind"]; cib: Element }>> {
  const own = await readCib();
  if (own.ok) return ok({ kind: "muster", cib: own.value });
  const text = rootPrefix() === "" ? await installed(["cibadmin", "--query"]) : null;
  const read =
    text === null ? readNamed(underRoot(Paths.cibFile), cibOf) : cibOf(Buffer.from(text));
  if (!read.ok)
    return err(
      `no cluster runs on this node, and its stored configuration cannot be used: ${read.error}`,
    );
  const upgraded = upgradeCib(read.value);
  const cib = upgraded.ok ? upgraded.value : read.value;
  return ok(
    text === null
      ? { kind: "stopped", cib: startedCluster(cib, now()) }
      : { kind: "pacemaker", cib },
  );
}

function sourceOf(kind: Source["kind"], cib: Element, confFile: ConfSection | null): Source {
  return {
    kind,
    cib,
    confFile,
    conf: settingsOf(confFile),
    options: now(),
    self: "",
    overview: null,
  };
}
