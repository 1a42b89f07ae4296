import { carryMatchingDigests } from "../../../engine/scheduler/mod.ts";
import { transientPairsOf, upgradeCib } from "../../../foundations/cib/mod.ts";
import type { Element } from "../../../foundations/xml/mod.ts";
import { checkAddRemove } from "../checks/mod.ts";
import { findElement } from "../cib/find.ts";
import { IdProvider } from "../cib/ids.ts";
import { arrangeFirstNvset, nvsetValue } from "../cib/nvset.ts";
import { resourcesOf } from "../cib/sections.ts";
import { type ArgumentGroups, groupByKeywords } from "../frame/arguments.ts";
import type { PcsContext } from "../frame/context.ts";
import type { Options } from "../frame/options.ts";
import { CommandLineError, LibraryError } from "../frame/report.ts";
import { byCodePoint, formatList } from "../frame/text.ts";
import { isStonithElement } from "../resource/tree.ts";
import { unfenceNewDisks } from "./scsi-unfence.ts";

const AGENTS = ["fence_mpath", "fence_scsi"];
const CHANGES = ["add", "remove", "delete"];
const UNFENCED_BY = ["#digests-all", "#digests-secure"];

/**
 * `stonith update-scsi-devices ID set DEV... | [add DEV...] [delete DEV...]`. A changed definition
 * makes the cluster unfence every node again, which restarts all resources. So the nodes register on
 * the new disks first, and the history is changed with the definition, as if it had always been so.
 */
export async function updateScsiVerb(
  context: PcsContext,
  argv: string[],
  options: Options,
): Promise<void> {
  options.allowOnly(["--request-timeout", "--skip-offline"]);
  const [id, ...words] = argv;
  if (id === undefined || words.length === 0) throw new CommandLineError();
  const wanted = parseChange(words);
  const { device, disks } = await scsiDevice(context, id);
  const updated = updatedDisks(context, id, disks, wanted);
  if (context.cibIsInEffect && updated.some((disk) => !disks.includes(disk))) {
    const both = { original_devices: disks, updated_devices: updated };
    await unfenceNewDisks(context, device, both, options.has("--skip-offline"));
    // That took time, and the history has gone on meanwhile.
    context.forgetCib();
  }
  const cib = await context.cib();
  const before = cib.clone();
  const current = (await scsiDevice(context, id)).device;
  const value = new Map([["devices", updated.join(",")]]);
  arrangeFirstNvset(current, "instance_attributes", value, new IdProvider(cib));
  carryHistory(context, before, cib);
  const changed = unfencingDigests(cib).filter(
    ({ id: pair, value: digests }) => before.byId(pair)?.get("value") !== digests,
  );
  await context.pushCib();
  if (context.cibIsInEffect) await tellAttributeManager(context, changed);
}

function parseChange(words: readonly string[]): ArgumentGroups {
  const groups = groupByKeywords(words, ["set", ...CHANGES]);
  groups.repeatOnly();
  const both = groups.has("set") && CHANGES.some((word) => groups.has(word));
  if (!both && !["set", ...CHANGES].some((word) => groups.isEmptyKeyword(word))) return groups;
  throw new CommandLineError(
    null,
    "You must specify either list of set devices or at least one device for add or delete/remove " +
      "devices",
    true,
  );
}

async function scsiDevice(
  context: PcsContext,
  id: string,
): Promise<{ device: Element; disks: string[] }> {
  const { element, reports } = findElement(resourcesOf(await context.cib()), ["primitive"], id);
  if (element === null) throw new LibraryError(reports);
  const type = element.get("type") ?? "";
  if (!isStonithElement(element) || !AGENTS.includes(type)) {
    context.die(
      `Resource '${id}' is not a stonith resource or its type '${type}' is not supported for ` +
        `devices update. Supported types: ${formatList(AGENTS)}`,
    );
  }
  const disks = nvsetValue(element, "instance_attributes", "devices") ?? "";
  if (disks === "") {
    context.die(
      "Unable to perform restartless update of scsi devices: no devices option configured for " +
        `stonith device '${id}'`,
    );
  }
  return { device: element, disks: disks.split(",").map((disk) => disk.trim()) };
}

function updatedDisks(
  context: PcsContext,
  id: string,
  current: readonly string[],
  wanted: ArgumentGroups,
): string[] {
  const [add, remove] = [wanted.flat("add"), [...wanted.flat("remove"), ...wanted.flat("delete")]];
  const disks = wanted.has("set")
    ? wanted.flat("set")
    : [...current, ...add].filter((disk) => !remove.includes(disk));
  if (!wanted.has("set")) {
    const change = { add, remove, current, container: "stonith resource", item: "device", id };
    context.report.all(checkAddRemove(change));
  }
  for (const disk of disks.filter((each) => each === "" || each.includes(","))) {
    context.report.error(`'${disk}' is not the path of one device: separate devices by spaces`);
  }
  context.report.stopOnErrors();
  return [...new Set(disks)].sort(byCodePoint);
}

/** The scheduler reads only the newest schema; an upgrade leaves the history as it is. */
function carryHistory(context: PcsContext, before: Element, after: Element): void {
  const [from, to] = [before, after].map((cib) => {
    const upgraded = upgradeCib(cib.clone());
    return upgraded.ok ? upgraded.value : context.die(upgraded.error.message);
  });
  const { nowMs } = context.env;
  carryMatchingDigests(from!, to!, nowMs, context.env.offsetAt(Math.floor(nowMs / 1000)));
  after.first("status")?.replaceWith(to!.first("status")!.clone());
}

interface NodeAttribute {
  id: string;
  node: string;
  name: string;
  value: string;
}

function unfencingDigests(cib: Element): NodeAttribute[] {
  return (cib.first("status")?.elements("node_state") ?? []).flatMap((state) =>
    transientPairsOf(state)
      .map((pair) => ({
        id: pair.id,
        node: state.get("uname") ?? "",
        name: pair.get("name") ?? "",
        value: pair.get("value") ?? "",
      }))
      .filter(({ name }) => UNFENCED_BY.includes(name)),
  );
}

/** It would write the old digests into the CIB again when a node joins, and so restart everything. */
async function tellAttributeManager(
  context: PcsContext,
  attributes: readonly NodeAttribute[],
): Promise<void> {
  for (const { node, name, value } of attributes) {
    const words = ["--node", node, "--name", name, "--update", value];
    const run = await context.env.tool(["attrd_updater", ...words]);
    if (run.code === 0) continue;
    context.report.warning(
      `Unable to set '${name}' of ${node}, so its resources may be restarted when a node joins: ` +
        run.stderr.trim(),
    );
  }
}
