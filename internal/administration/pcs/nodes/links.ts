import type { ConfSection } from "../../../foundations/corosync-conf/mod.ts";
import type { Pairs } from "../checks/mod.ts";
import { addressTypes, checkLinkAddresses } from "../corosync/check-nodes.ts";
import { checkLinkKnet, checkLinkUpdate } from "../corosync/check-options.ts";
import { readCorosyncConf, writeCorosyncConf } from "../corosync/file.ts";
import {
  linkOptions,
  linkSections,
  linksOf,
  nodesOf,
  removeLink,
  setLink,
  setLinkAddresses,
  usesUdp,
} from "../corosync/model.ts";
import { LINKS_MAX } from "../corosync/tables.ts";
import { groupByKeywords, keyValues } from "../frame/arguments.ts";
import type { PcsContext } from "../frame/context.ts";
import type { Options } from "../frame/options.ts";
import { CommandLineError } from "../frame/report.ts";
import { formatList, plural } from "../frame/text.ts";
import { remoteAndGuestNodes } from "./check-cib.ts";
import { allNamesIn } from "./members.ts";
import { requireStopped } from "./stopped.ts";

const SPREADING = ["--request-timeout", "--skip-offline"];

/** Only nodes of the cluster are named; with `all`, each of them. */
function checkNames(context: PcsContext, conf: ConfSection, addresses: Pairs, all: boolean): void {
  const names = allNamesIn(context, conf);
  const missing = names.filter((name) => !addresses.has(name)).sort();
  if (all && missing.length > 0) {
    context.report.error(
      `${plural(missing, "Node")} ${formatList(missing)} ${plural(missing, "is")} not specified, ` +
        "all nodes must be specified",
    );
  }
  const unknown = [...addresses.keys()].filter((name) => !names.includes(name)).sort();
  for (const name of unknown) {
    context.report.error(`Node '${name}' does not appear to exist in configuration`);
  }
}

/** Puts the addresses into `conf`, and reports those that cannot be used. */
async function takeAddresses(
  context: PcsContext,
  conf: ConfSection,
  link: number,
  addresses: Pairs,
): Promise<void> {
  if (addresses.size === 0) return;
  const staying = nodesOf(conf).flatMap((node) =>
    node.addresses.filter((one) => one.link !== link || !addresses.has(node.name ?? "")),
  );
  const remote = await remoteAndGuestNodes(context);
  const used = new Set([...staying.map(({ address }) => address), ...remote.addresses]);
  const again = [...addresses.values()].filter((address) => used.has(address)).sort();
  if (again.length > 0) {
    context.report.error(
      `Node addresses ${formatList(again)} are already used by existing nodes; please, use other ` +
        "addresses",
    );
  }
  setLinkAddresses(conf, link, addresses);
  const nodes = [...addresses].map(([name, address]) => ({ name, addresses: [address] }));
  const types = await addressTypes(nodes, (name) => context.env.resolves(name));
  context.report.all(checkLinkAddresses(conf, link, nodes, types, context.options.force));
}

/** `cluster link add NODE=ADDRESS... [options OPTION=VALUE...]`. */
export async function linkAdd(
  context: PcsContext,
  argv: string[],
  options: Options,
): Promise<void> {
  options.allowOnly(["--force", ...SPREADING]);
  if (argv.length === 0) throw new CommandLineError();
  const groups = groupByKeywords(argv, ["options"], "nodes");
  const addresses = keyValues(groups.flat("nodes"));
  const settings = keyValues(groups.flat("options"));
  const conf = await readCorosyncConf(context);
  if (usesUdp(conf)) {
    context.report.error(
      "Cluster is using udp/udpu transport which does not support more than one link",
    );
    context.report.stopOnErrors();
  }
  const links = linksOf(conf);
  if (links.length >= LINKS_MAX) {
    context.report.error(
      `Cannot add ${links.length + 1} links, at most ${LINKS_MAX} are supported`,
    );
  }
  const asked = settings.get("linknumber");
  let link = Number(asked) || 0;
  while (links.includes(link)) link += 1;
  checkNames(context, conf, addresses, true);
  await takeAddresses(context, conf, link, addresses);
  context.report.all(checkLinkKnet(settings));
  if (asked !== undefined && links.includes(Number(asked))) {
    context.report.error(`Cannot create link '${asked}', it already exists`);
  }
  context.report.stopOnErrors();
  const rest = new Map(settings);
  rest.delete("linknumber");
  if (rest.size > 0) setLink(conf, rest, linkSections(conf, link), String(link));
  await writeCorosyncConf(context, conf, options.has("--skip-offline"));
}

/** `cluster link remove LINK...`. */
export async function linkRemove(
  context: PcsContext,
  argv: string[],
  options: Options,
): Promise<void> {
  options.allowOnly(SPREADING);
  if (argv.length === 0) throw new CommandLineError();
  const conf = await readCorosyncConf(context);
  const links = linksOf(conf);
  const existing = formatList(links.map(String));
  if (usesUdp(conf)) {
    context.report.error(
      "Cluster is using udp/udpu transport which does not support more than one link",
    );
  }
  const twice = argv.filter((word, at) => argv.indexOf(word) !== at);
  if (twice.length > 0) {
    context.report.error(
      `Link numbers must be unique, duplicate link numbers: ${formatList(twice)}`,
    );
  }
  const unknown = argv.filter((word) => !links.map(String).includes(word));
  if (unknown.length > 0) {
    context.report.error(
      `Cannot remove non-existent ${plural(unknown, "link")} ${formatList(unknown)}, existing ` +
        `links: ${existing}`,
    );
  }
  if (unknown.length === 0 && new Set(argv).size >= links.length) {
    context.report.error(`Cannot remove all links from the cluster, at least one must be left`);
  }
  context.report.stopOnErrors();
  for (const word of argv) removeLink(conf, Number(word));
  await writeCorosyncConf(context, conf, options.has("--skip-offline"));
}

/** `cluster link update LINK [NODE=ADDRESS...] [options OPTION=VALUE...]`: the cluster is stopped. */
export async function linkUpdate(
  context: PcsContext,
  argv: string[],
  options: Options,
): Promise<void> {
  options.allowOnly(["--force", ...SPREADING]);
  const [number, ...words] = argv;
  if (number === undefined || words.length === 0) throw new CommandLineError();
  const groups = groupByKeywords(words, ["options"], "nodes");
  const addresses = keyValues(groups.flat("nodes"));
  const settings = keyValues(groups.flat("options"));
  const conf = await readCorosyncConf(context);
  const links = linksOf(conf);
  if (!links.map(String).includes(number)) {
    context.report.error(
      `Cannot set options for non-existent link '${number}', existing links: ` +
        formatList(links.map(String)),
    );
    context.report.stopOnErrors();
  }
  context.report.all(checkLinkUpdate(settings, usesUdp(conf), linkOptions(conf).get(number)));
  checkNames(context, conf, addresses, false);
  await takeAddresses(context, conf, Number(number), addresses);
  context.report.stopOnErrors();
  await requireStopped(context, options.has("--skip-offline"));
  setLink(conf, settings, linkSections(conf, Number(number)), number);
  await writeCorosyncConf(context, conf, options.has("--skip-offline"));
}
