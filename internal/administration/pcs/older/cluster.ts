import { GetoptError } from "../frame/getopt.ts";
import { isPair, lastWord, type OlderForms, renamed, section } from "./form.ts";
import { type OptionList, QUORUM_OPTIONS, TOTEM_OPTIONS } from "./options.ts";

/** What `cluster setup --local` wrote. */
const LOCAL_COROSYNC_CONF = "/etc/corosync/corosync.conf";

/** `NODE,ALT` named a node's addresses on two rings; the first was its name too. */
function nodeWithAddresses(word: string): string[] {
  const addresses = word.split(",");
  if (addresses.length === 1 || isPair(word)) return [word];
  return [addresses[0]!, ...addresses.filter((each) => each !== "").map((each) => `addr=${each}`)];
}

/** `cluster auth NODE[:PORT]...`. Today's command always logs in anew, as `--force` asked. */
function auth(nodes: string[], options: OptionList): string[] | null {
  options.take("--force");
  options.take("--local");
  if (nodes.length === 0) return null;
  const hosts = nodes.flatMap((node) => {
    const withPort = /^(?:\[(.+)\]|([^:]+)):\d+$/.exec(node);
    return withPort === null ? [node] : [withPort[1] ?? withPort[2]!, `addr=${node}`];
  });
  return ["host", "auth", ...hosts];
}

/** `cluster setup --name NAME NODE[,ALT]... [--transport udpu] [--token MS] ...`. */
function setup(args: string[], options: OptionList): string[] | null {
  const named = options.take("--name");
  const [name, ...nodes] = named === null ? args : [named, ...args];
  if (name === undefined) return null;
  options.take("--async");
  const local = options.takeFlag("--local");
  if (local && (options.has("--start") || options.has("--enable"))) {
    throw new GetoptError(
      "--local cannot be used with --start or --enable",
      "leave them out, and then run 'pcs cluster start' and 'pcs cluster enable'",
    );
  }
  if (local) {
    options.add("--corosync_conf", LOCAL_COROSYNC_CONF);
    if (options.has("--force")) options.add("--overwrite");
  }
  const twoRings = nodes.some((node) => nodeWithAddresses(node).length > 2);
  return [
    "cluster",
    "setup",
    name,
    ...nodes.flatMap(nodeWithAddresses),
    ...transport(options, twoRings, local),
    ...section("totem", options.takeAsPairs(...TOTEM_OPTIONS)),
    ...section("quorum", options.takeAsPairs(...QUORUM_OPTIONS)),
  ];
}

/**
 * Corosync 3 has a second link and encryption only with knet, so a cluster that asks for either gets
 * knet. `--local` makes no key, so it encrypts only when asked to.
 */
function transport(options: OptionList, twoRings: boolean, local: boolean): string[] {
  if (options.has("--addr1")) {
    throw new GetoptError(
      "--addr1 cannot be used: Corosync 3 needs each node's address on the second link",
      "write each node as NODE,SECOND-ADDRESS, and leave out --transport, --addr0 and --addr1",
    );
  }
  const asked = options.take("--transport") ?? (local ? "udpu" : null);
  const encryption = options.take("--encryption") ?? (local ? "0" : null);
  const mode = options.take("--rrpmode");
  const family = options.takeFlag("--ipv6") ? ["ip_version=ipv6"] : [];
  if (asked !== null && asked !== "knet" && !twoRings && encryption !== "1") {
    const link = asked === "udp" ? multicastLink(options) : [];
    return ["transport", asked, ...family, ...options.takeAsPairs("netmtu"), ...link];
  }
  const words = [
    ...family,
    ...(mode === null ? [] : [`link_mode=${mode}`]),
    ...(encryption === "0" ? ["crypto", "cipher=none", "hash=none"] : []),
  ];
  return asked === null && words.length === 0 ? [] : ["transport", "knet", ...words];
}

function multicastLink(options: OptionList): string[] {
  const names = { addr0: "bindnetaddr", mcast0: "mcastaddr", mcastport0: "mcastport", ttl0: "ttl" };
  const words = Object.entries(names).flatMap(([older, today]) =>
    options.takeAll(`--${older}`).map((value) => `${today}=${value}`),
  );
  return section("link", options.takeFlag("--broadcast0") ? [...words, "broadcast=1"] : words);
}

/** `cluster remote-node add HOST RESOURCE` set meta attributes, and did not contact the guest. */
function addGuest([host, resource, ...pairs]: string[], options: OptionList): string[] | null {
  if (host === undefined || resource === undefined) return null;
  options.add("--force");
  return ["resource", "meta", resource, `remote-node=${host}`, ...pairs];
}

/** `cluster verify [-V] [FILE]`. */
function verify(args: string[], options: OptionList, name: string[]): string[] | null {
  options.rename("-V", "--full");
  if (args.length !== 1 || options.has("-f")) return null;
  options.add("-f", args[0]);
  return name;
}

/** `pcsd clear-auth --local | --remote`. Both at once are two commands today. */
function clearAuth(args: string[], options: OptionList): string[] | null {
  if (args.length > 0 || options.has("--local") === options.has("--remote")) return null;
  if (options.takeFlag("--local")) return ["host", "deauth"];
  options.take("--remote");
  return ["pcsd", "deauth"];
}

export const CLUSTER_FORMS: OlderForms = [
  ["cluster auth", auth],
  ["cluster setup", setup],
  [
    "cluster node add",
    (args, options, name) => [
      ...name,
      ...args.flatMap(nodeWithAddresses),
      ...options.takeAsPairs("watchdog", "device"),
    ],
  ],
  ["cluster standby", renamed("node standby")],
  ["cluster unstandby", renamed("node unstandby")],
  ["cluster pcsd-status", renamed("pcsd status")],
  ["cluster certkey", renamed("pcsd certkey")],
  ["cluster quorum unblock", renamed("quorum unblock")],
  ["cluster push cib", renamed("cluster cib-push")],
  ["cluster uidgid rm", lastWord("delete")],
  ["cluster remote-node add", addGuest],
  ["cluster remote-node remove|delete", renamed("cluster node remove-guest")],
  ["cluster verify", verify],
  ["pcsd clear-auth", clearAuth],
];
