/** This node's answer to `muster check`. It goes by its own CIB: the asker names nothing to run. */

import { createHash } from "node:crypto";
import { lookup } from "node:dns/promises";
import { readFileSync, statfsSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { isIP } from "node:net";
import { hostname } from "node:os";
import { now, PATIENT } from "../../command-support/cluster/mod.ts";
import { filesBelow, machineFacts } from "../../command-support/pcs/mod.ts";
import { readSettings, splitDevices, timeoutsInDump } from "../../engine/sbd/mod.ts";
import { unpackConstraints, unpackStatus } from "../../engine/scheduler/mod.ts";
import { VERSION } from "../../foundations/base/mod.ts";
import {
  addressNames,
  type ConfSection,
  confFingerprint,
} from "../../foundations/corosync-conf/mod.ts";
import { Element } from "../../foundations/xml/mod.ts";
import { isExecutable } from "../../host/agents/mod.ts";
import { callEngine } from "../../host/clients/mod.ts";
import { isVirtualMachine, Paths, rootPrefix, underRoot, within } from "../../host/os/mod.ts";
import {
  BOOT_PATHS,
  BROKER_CHECKS,
  bootRivals,
  type NodeReport,
  planFor,
  runChecks,
  STORAGE_CHECKS,
  TAKE_OVER_CHECKS,
} from "../../reports/check/mod.ts";
import type { Questions } from "../../reports/status/mod.ts";
import { mailProgram, mailUnits } from "../alert/mod.ts";
import { installed, packagesOfUnits } from "../packages/mod.ts";
import { reportSettings, stillMissed } from "../settings/mod.ts";
import { advisedBy, agentStates } from "./agents.ts";
import { testConfigs } from "./config-tests.ts";
import { runningDaemons } from "./daemons.ts";
import { localData } from "./data.ts";
import { ownConf, settingsOf } from "./files.ts";
import { GoodAnswers } from "./good-answers.ts";
import { lookUpNeeds } from "./needs.ts";
import { brokerDefinitions, volumeSpaces } from "./services.ts";
import { anyCib } from "./source.ts";
import { unitStates } from "./units.ts";

const FOLDERS = [Paths.cibFolder, "/var/log", "/run"];
/** A name that has no answer in time counts as unknown to this node, so even a hurried check waits this long. */
const SHORTEST_LOOKUP_MS = 3_000;

/** `node` is what the cluster calls this node. Agents and devices get `budgetMs` in all. */
export async function nodeReport(
  { node, budgetMs, reuses = false }: Questions["nodeReport"][0],
  known?: Element,
): Promise<NodeReport> {
  const begun = performance.now();
  const deadline = begun + budgetMs;
  const cib = known ?? (await ownCib());
  const working = unpackStatus(cib, now());
  unpackConstraints(working);
  const plan = planFor(working, node);
  const conf = ownConf();
  const machine = machineFacts(cib);
  const disks = machine.enabledUnits.includes("sbd.service")
    ? splitDevices(machine.sbdSettings["SBD_DEVICE"])
    : [];
  const answers = new GoodAnswers(working, node, reuses);
  const needs = lookUpNeeds(plan.needs, budgetMs);
  const advised = within(budgetMs, advisedBy(plan.advisers));
  const files = { primitives: plan.primitives, read: filesBelow };
  const ofBroker = answers.faults("broker", async () => {
    const running = await brokerDefinitions(plan.primitives, node, budgetMs);
    return running === null ? null : runChecks(BROKER_CHECKS, { ...files, running });
  });
  const lookupMs = Math.max(SHORTEST_LOOKUP_MS, budgetMs);
  const mail = mailPath(plan.mailHosts, lookupMs);
  const packages = packagesOfUnits(plan.rivalUnits).catch(() => null);
  const testing = testConfigs(plan.configTests, budgetMs).then((all) =>
    all.filter(({ outcome }) => outcome !== "unable"),
  );
  const passed = testing.then(
    (all) => new Map(all.map(({ resource, outcome }) => [resource, outcome === "passed"])),
  );
  const settings = reportSettings(plan.settings, packages, budgetMs, passed);
  const data = localData(plan.data, packages, budgetMs);
  const [agents, units, validated, tested, volumes, devices, addresses, sbd, daemons] =
    await Promise.all([
      agentStates(plan.agents),
      unitStates(plan, budgetMs, answers),
      answers.validate(plan.validations, deadline),
      testing,
      volumeSpaces(plan.volumes, budgetMs),
      isFencing().then((busy) => answers.askDevices(busy ? [] : plan.devices, deadline)),
      addressesOf(conf === null ? [] : addressNames(conf), lookupMs),
      sbdState(disks, machine.sbdSettings, budgetMs),
      runningDaemons(),
      ofBroker,
    ]);
  answers.save();
  // What the CIB asks of a cluster node, such as SBD disks, a remote node need not have.
  const isRemote = working.nodesByName.get(node)?.isRemote === true;
  const facts = {
    ...machine,
    cib: isRemote ? null : cib,
    corosyncConf: conf,
    nowSeconds: working.nowSeconds,
  };
  return {
    version: VERSION,
    hostname: rootPrefix() === "" ? hostname() : node,
    files: fileDigests(conf),
    addresses,
    dnsNames: await dnsNames(addresses),
    daemons,
    disks: FOLDERS.flatMap(spaceOf),
    agents,
    units,
    ...validated,
    brokenConfigs: tested.flatMap(({ resource, file, outcome, reason }) =>
      outcome === "failed" ? { resource, file, reason } : [],
    ),
    advised: (await advised) ?? undefined,
    needs: await needs,
    settings: await settings,
    missedBySync: stillMissed(working.nodes.filter(({ online }) => online).map(({ name }) => name)),
    localData: await data,
    rivals: bootRivals(plan.primitives, filesBelow(BOOT_PATHS)),
    volumes,
    devices,
    missingAlerts: plan.alerts.filter((path) => path.startsWith("/") && !isExecutable(path)),
    isVirtual: isVirtualMachine(),
    ...(await mail),
    sbd,
    findings: [
      ...runChecks(TAKE_OVER_CHECKS, facts),
      ...runChecks(STORAGE_CHECKS, files),
      ...(await ofBroker),
    ],
    nowMs: Date.now(),
    tookMs: Math.round(performance.now() - begun),
  };
}

/** A node that has never run the cluster still has files and units to tell of. */
async function ownCib(): Promise<Element> {
  const read = await anyCib();
  return read.ok ? read.value.cib : new Element("cib", { "validate-with": "none" });
}

/** A question must not take the session that a fencing needs. */
async function isFencing(): Promise<boolean> {
  const history = await callEngine("fenceHistory", {}, PATIENT);
  return history.ok && history.value.entries.some(({ state }) => state === "pending");
}

function fileDigests(conf: ConfSection | null): NodeReport["files"] {
  const crypto = settingsOf(conf)?.crypto;
  const keyFile = crypto?.keyFile ?? Paths.corosyncAuthkey;
  const hasKeyFile = crypto !== undefined && crypto.hash !== "none" && crypto.key === null;
  return {
    [Paths.corosyncConf]: conf && confFingerprint(conf),
    ...(hasKeyFile && { [Paths.corosyncAuthkey]: keyDigest(keyFile) }),
    [Paths.pacemakerAuthkey]: keyDigest(Paths.pacemakerAuthkey),
  };
}

/** Enough to tell keys apart, and too short to help in guessing one. */
function keyDigest(path: string): string | null {
  try {
    const bytes = readFileSync(path.startsWith(rootPrefix()) ? path : underRoot(path));
    return createHash("sha256").update(bytes).digest("hex").slice(0, 8);
  } catch {
    return null;
  }
}

async function mailPath(
  hosts: (string | null)[],
  limitMs: number,
): Promise<Pick<NodeReport, "canMail" | "mailUnits" | "mailAddresses">> {
  const [units, addresses] = await Promise.all([
    hosts.length === 0 ? [] : within(limitMs, mailUnits()),
    addressesOf([...new Set(hosts.flatMap((host) => host ?? []))], limitMs),
  ]);
  const mailAddresses = Object.values(addresses).flat();
  return { canMail: mailProgram() !== null, mailUnits: units ?? [], mailAddresses };
}

async function addressesOf(hosts: string[], limitMs: number): Promise<NodeReport["addresses"]> {
  const names = hosts.filter((name) => isIP(name) === 0);
  const entries = names.map(async (name) => {
    const found = await within(
      limitMs,
      lookup(name, { all: true }).catch(() => null),
    );
    return [name, (found ?? []).map(({ address }) => address).sort()];
  });
  return Object.fromEntries(await Promise.all(entries));
}

async function dnsNames(addresses: NodeReport["addresses"]): Promise<string[]> {
  const hosts = await readFile("/etc/hosts", "utf8").catch(() => "");
  const listed = new Set(hosts.replace(/#.*/g, "").toLowerCase().split(/\s+/));
  return Object.keys(addresses).filter(
    (name) => addresses[name]!.length > 0 && !listed.has(name.toLowerCase()),
  );
}

function spaceOf(path: string): NodeReport["disks"] {
  try {
    const { bavail, blocks, bsize } = statfsSync(underRoot(path));
    return [{ path, freeBytes: bavail * bsize, totalBytes: blocks * bsize }];
  } catch {
    return [];
  }
}

/** A disk that hangs holds up only the program that reads it. */
async function sbdState(
  disks: string[],
  variables: Record<string, string>,
  budgetMs: number,
): Promise<NodeReport["sbd"]> {
  const dumps = await Promise.all(
    disks.map((disk) => within(budgetMs, installed(["sbd", "-d", disk, "dump"], budgetMs))),
  );
  const header = timeoutsInDump(dumps.join("\n"));
  const settings = readSettings(variables, "");
  return {
    disks,
    uuids: dumps.flatMap((dump) => /^UUID\s*: (\S+)$/m.exec(dump ?? "")?.[1] ?? []),
    msgwait: header?.msgwait ?? null,
    watchdog: header?.watchdog ?? (settings.ok ? settings.value.watchdogTimeout : undefined),
  };
}
