/** `muster node lost`: goes on without machines that are off. "The last node" in internal/safety.md says why that is safe. */

import {
  mistakeInLost,
  replicatedServices,
  type Snapshot,
  until,
} from "../../internal/administration/work/mod.ts";
import { edit, look } from "../../internal/command-support/cluster/mod.ts";
import { makeEnvironment } from "../../internal/command-support/pcs/mod.ts";
import {
  CLOCK,
  complainAs,
  confirm,
  form,
  type Given,
  JOB_OPTIONS,
  out,
  takeQuorumWarning,
  UsageError,
} from "../../internal/command-support/program/mod.ts";
import { printable } from "../../internal/foundations/base/mod.ts";
import { withholdPromotion } from "../../internal/foundations/cib/mod.ts";
import { askRing, callEngine } from "../../internal/host/clients/mod.ts";
import { Paths, rootPrefix, underRoot } from "../../internal/host/os/mod.ts";
import { ownConf, settingsOf } from "../../internal/operations/check/mod.ts";
import { answering } from "../../internal/operations/setup/mod.ts";
import { unseenNodes } from "../../internal/reports/status/mod.ts";

const QUORUM_MS = 30_000;
const SERVICES_MS = 120_000;
const QUESTION_MS = 3_000;

const OPTIONS = {
  force: {
    type: "boolean",
    description: "go on although something answers, as a proxy may for a dead machine",
  },
  ...JOB_OPTIONS,
  yes: { type: "boolean", description: "confirm that these machines have no power" },
} as const;

export const lost = form({
  args: "NODE...",
  about: `Goes on without machines that are off, also without quorum. It refuses while they show a sign of life, and
asks you to confirm that they have no power: otherwise the services run twice. See 'muster help bad-night'.`,
  options: OPTIONS,
  run: goOnWithout,
});

function notStarted(why: string): number {
  complainAs("node lost", `not started: ${why}`);
  return 1;
}

function say(line: string): void {
  out(`${printable(line)}\n`);
}

async function goOnWithout(options: Given<typeof OPTIONS>): Promise<number> {
  const names = [...new Set(options._)];
  if (rootPrefix() === "" && !makeEnvironment().user.isRoot) throw new UsageError("run it as root");
  const check = async (): Promise<Snapshot | string> => {
    const now = await look();
    if (now?.facts.ring == null)
      return "the cluster does not run on this node; start it with 'pcs cluster start'";
    const mistake = mistakeInLost(now.facts, names);
    const signs = mistake !== null || options.force ? [] : await signsOfLife(now, names);
    if (signs.length === 0) return mistake ?? now;
    return `${signs.join("; ")}. The services could run twice. Repair the network, or power those machines off. If something else answers in their place, add --force`;
  };
  const before = await check();
  if (typeof before === "string") return notStarted(before);
  for (const line of planOf(before, names)) say(line);
  if (options["dry-run"]) return 0;
  const refusal = options.yes
    ? null
    : confirm(
        `Have you made sure that ${names.join(", ")} ha${names.length > 1 ? "ve" : "s"} no power? [y/N] `,
      );
  if (refusal !== null) return notStarted(refusal);
  // A machine may have booted while the person thought it over.
  const now = options.yes ? before : await check();
  if (typeof now === "string") return notStarted(now);
  const failure = await carryOut(now, names);
  if (failure === null) {
    // The bans had to be made without quorum, and this node has it now.
    takeQuorumWarning();
    return await tellOutcome();
  }
  complainAs("node lost", failure);
  return 1;
}

async function signsOfLife({ facts }: Snapshot, names: string[]): Promise<string[]> {
  const { nodes: peers } = makeEnvironment();
  const [known, conf] = [await peers.known().catch(() => null), settingsOf(ownConf())];
  const ofNode = async (name: string): Promise<string[]> => {
    const host = known?.get(name);
    const asked = host && (await peers.call(host, "remote/check_stopped", {}, QUESTION_MS));
    if (asked?.ok && /"stopped": ?true/.test(asked.body)) return [];
    const links = conf?.nodes.find((node) => node.name === name)?.addresses.values() ?? [];
    // The name often leads to another network than the ring's, which both of the others may be in.
    const found = await answering([
      name,
      ...links,
      ...(host?.destinations.map(({ addr }) => addr) ?? []),
    ]);
    return found.length > 0 ? [`${name} answers at ${found.join(", ")}`] : [];
  };
  const isHere = (id: string): boolean =>
    facts.resources.some(
      (each) => each.id === id && each.instances.some(({ node }) => !names.includes(node)),
    );
  const ofServices = facts.services.flatMap(({ name, addresses }) =>
    addresses.map(async ({ id, ip }) =>
      ip && !isHere(id) && (await answering([ip])).length > 0
        ? [`some machine has ${ip}, the address of ${name}`]
        : [],
    ),
  );
  const arbitrator =
    facts.ring?.device?.connected && !facts.quorate
      ? ["the arbitrator answers, and has given its vote to another node"]
      : [];
  // A sandbox's addresses are all this machine's.
  const asked = rootPrefix() === "" ? await Promise.all([...names.map(ofNode), ...ofServices]) : [];
  return [...asked.flat(), ...arbitrator];
}

function presentNodes({ facts }: Snapshot): string[] {
  const unseen = unseenNodes(facts);
  return facts.nodes.flatMap(({ name, type }) =>
    type === "member" && !unseen.includes(name) ? name : [],
  );
}

/** Only a node that hears no other voter can keep its record safe. */
function goesOnAlone(now: Snapshot, names: string[]): boolean {
  const unseen = unseenNodes(now.facts);
  const isLast = presentNodes(now).length === 1 && unseen.every((name) => names.includes(name));
  return isLast && unseen.length > 0 && now.facts.ring?.device?.connected !== true;
}

function planOf(now: Snapshot, names: string[]): string[] {
  const { cib, facts } = now;
  const here = presentNodes(now).join(", ");
  const lines = [`${names.join(", ")} will count as off, and the services will run on ${here}.`];
  if (!facts.quorate)
    lines.push(
      `This configuration was last changed on ${cib.get("cib-last-written") ?? "an unknown day"}. It lacks whatever the others have changed since.`,
    );
  for (const { clone, waitsByItself } of replicatedServices(facts))
    lines.push(
      waitsByItself
        ? `${clone} may lack writes here. Unless its agent can rule that out, it waits for your order.`
        : `${clone} may lack writes here, so it will not be promoted without your order.`,
    );
  if (goesOnAlone(now, names))
    lines.push("This holds through a reboot, until another node or the arbitrator is heard.");
  else if (!facts.quorate)
    lines.push(
      `This holds until the cluster has stopped on all of ${here}; then repeat this command.`,
    );
  return lines;
}

/** Null, or why it has failed. The bans come first, since the scheduler acts as soon as there is quorum. */
async function carryOut(now: Snapshot, names: string[]): Promise<string | null> {
  const withheld = replicatedServices(now.facts).filter(({ waitsByItself }) => !waitsByItself);
  const ban = (cib: Snapshot["cib"]): boolean => {
    for (const { clone } of withheld)
      for (const node of presentNodes(now)) withholdPromotion(cib, clone, node);
    return true;
  };
  if (withheld.length > 0 && !(await edit(ban)))
    return "the promotions could not be banned, so nothing else was changed";
  const socket = underRoot(Paths.ringSocket);
  const asked = goesOnAlone(now, names)
    ? await askRing(socket, "go-on-alone", {})
    : now.facts.quorate
      ? null
      : await askRing(socket, "expected-votes", { votes: now.facts.ring!.votes.total });
  if (asked?.ok === false) return `corosync has refused: ${asked.message}`;
  const lacks = ({ facts }: Snapshot): string | null =>
    facts.quorate ? null : "this node still has no quorum; see 'pcs quorum status'";
  const quorate = await until({ ...CLOCK, look }, lacks, { withinMs: QUORUM_MS, isStrict: true });
  if (!quorate.ok)
    return `${quorate.error}. What this command has changed so far stays, and you can repeat it`;
  for (const node of names) {
    const confirmed = await callEngine("fenceConfirm", { node });
    if (!confirmed.ok) return `${node} could not be confirmed as off: ${confirmed.error.message}`;
  }
  return null;
}

/** A replicated service may be waiting for the order that this command has announced. */
async function tellOutcome(): Promise<number> {
  const facts = (await look(SERVICES_MS))?.facts;
  if (facts === undefined) say("The cluster no longer answers on this node; see 'muster status'.");
  for (const { name, state } of facts?.services.filter((each) => each.state !== "stopped") ?? [])
    say(
      state === "running"
        ? `${name} serves.`
        : `${name} does NOT serve yet; 'muster status' says what it needs.`,
    );
  say(
    "Bring the machines back one at a time, with their network connected, and while this node runs. Two that return without reaching this node can form a cluster of their own.",
  );
  say("For a machine that is installed anew, run 'muster node restore NODE --start' here.");
  const isDown = facts?.services.some(
    ({ state, kind }) => state === "down" && kind !== "replicated",
  );
  // Any other service may depend on one that waits.
  return facts === undefined || (isDown && replicatedServices(facts).length === 0) ? 1 : 0;
}
