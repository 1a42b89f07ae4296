/**
 * Debian's unchanged corosync-quorumtool, -cmapctl, -cpgtool and -cfgtool against both stacks: the same
 * commands on three nodes of each, and their output compared.
 *
 *   MUSTER_DEBIAN_ROOT=/a/root/with/corosync bun test/lab/ring/libraries/tools.ts [--verbose]
 */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { Nodes, requireCorosync, type Stack, until } from "./nodes.ts";

const NOBODY = "setpriv --reuid 65534 --regid 65534 --clear-groups";
const SET = "corosync-cmapctl -s";

const WHOLE = [
  // Once before the reload, and once after it.
  "corosync-cmapctl totem.",
  ...["-s", "-l", "-s -i", "-s -H", "-s -a", "-s -p", "-l -o n", "-f", "-e 0", "-v 1 -n 9"].map(
    (options) => `corosync-quorumtool ${options}`,
  ),
  ...["", "-n", "-d ,", "-e -n"].map((options) => `corosync-cpgtool ${options}`),
  ...["-s", "-s -b", "-s -i 10.66.0.1", "-n", "-a 2", "-a 9", "-k 9", "-L", "-R"].map(
    (options) => `corosync-cfgtool ${options}`,
  ),
  ...["nodelist.", "quorum.", "logging.", "totem.", "runtime.config.", "runtime.members."].map(
    (prefix) => `corosync-cmapctl ${prefix}`,
  ),
  "corosync-cmapctl -g totem.cluster_name",
  "corosync-cmapctl -g no.such.key",
  "corosync-cmapctl -m stats -g stats.knet.node2.link0.connected",
  `${SET} my.text str 'a b'; ${SET} my.small i8 -- -5; ${SET} my.real dbl 1.5; ${SET} my.short flt 0.25`,
  `${SET} my.large u64 18446744073709551615; printf 'a\\0\\377' | ${SET} my.bytes bin -`,
  "corosync-cmapctl -b my.",
  "corosync-cmapctl -d my.text; corosync-cmapctl -d my.text; corosync-cmapctl -D my.; corosync-cmapctl my.",
  `${SET} runtime.config.totem.token u32 1`,
  `(sleep 2; ${SET} my.n u8 1; ${SET} my.n u8 2; corosync-cmapctl -d my.n; sleep 1; echo q) | corosync-cmapctl -T my.`,
  "corosync-quorumtool -e 5; sleep 1; corosync-quorumtool -s; corosync-quorumtool -e 3; sleep 1",
  `${NOBODY} corosync-cmapctl -g totem.cluster_name`,
  `${SET} uidgid.uid.65534 u8 1; ${NOBODY} corosync-cmapctl -g totem.cluster_name`,
  "corosync-cmapctl",
];
/** After node 3 was put out. */
const WITHOUT_ONE = [
  "corosync-quorumtool -s",
  "corosync-cpgtool",
  "corosync-cfgtool -s",
  "corosync-cfgtool -n",
  "corosync-cmapctl runtime.members.",
  "corosync-cfgtool -H",
];

/**
 * Keys of Corosync's services that muster does not have, and three that muster's map always has:
 * Corosync drops `bindnetaddr` at a reload, has `wait_for_all_status` only with that option, and the port of a link only since 3.1.10.
 */
const OTHER_KEYS = new RegExp(
  "^(internal_configuration.service.[467].|resources.|runtime.services.(mon|pload|wd).|" +
    "runtime.votequorum.wait_for_all_status|totem.interface.0.bindnetaddr|" +
    "runtime.config.totem.interface.0.mcastport).*\\n",
  "gm",
);

/** What differs between any two runs of one stack. */
function steady(text: string, pids: number[]): string {
  return pids
    .reduce((all, pid) => all.replaceAll(new RegExp(` *\\b${pid}\\b`, "g"), " PID"), text)
    .replace(/^(Date:|Ring ID:) .*$/gm, "$1")
    .replace(/(\.[rt]x \(u64\) = )\d+/g, "$1N");
}

async function transcript(stack: Stack): Promise<string[]> {
  const nodes = new Nodes(3, "token: 5000", "system {\nsched_rr: no\n}");
  try {
    await nodes.create();
    nodes.compile(join(import.meta.dir, "cpg-record.c"));
    for (const id of nodes.ids) nodes.start(id, stack);
    await nodes.formed();
    const pids: number[] = [];
    for (const [id, group] of [...nodes.ids.map((id) => [id, "all"]), [2, "zwö"], [3, "b"]]) {
      const log = `member${pids.length}`;
      pids.push(nodes.spawn(Number(id), `/mnt/cpg-record ${group} 0`, log).pid);
      await until("a client has joined", async () =>
        (await nodes.run(1, `cat /mnt/${log}`)).includes("\nI "),
      );
    }
    const links = (): Promise<string> => nodes.run(1, "corosync-cfgtool -n");
    await until("the paths are measured", async () => /(mtu: \d{4}.*){2}/s.test(await links()));
    const texts: string[] = [];
    for (const line of WHOLE) texts.push(await nodes.run(1, line));
    await nodes.run(1, "corosync-cfgtool -k 3");
    await nodes.rings.get(3)!.exited;
    await nodes.formed([1, 2]);
    await until("the link is down", async () => !(await links()).includes("nodeid: 3"));
    for (const line of WITHOUT_ONE) texts.push(await nodes.run(1, line));
    await nodes.rings.get(1)!.exited;
    return texts.map((text) => steady(text, pids));
  } catch (error) {
    console.log(readFileSync(join(nodes.folder, "ring1.log"), "utf8"));
    throw error;
  } finally {
    await nodes.close();
  }
}

requireCorosync();
const theirs = await transcript("corosync");
const ours = await transcript("muster");
const commands = [...WHOLE, ...WITHOUT_ONE];
const exact = commands.filter((_, index) => theirs[index] === ours[index]).length;
const known = (text: string | undefined): string => text!.replace(OTHER_KEYS, "");
if (process.argv.includes("--verbose"))
  for (const [index, line] of commands.entries()) console.log(`# ${line}\n${ours[index]}`);
const different = [...commands.keys()].filter(
  (index) => known(theirs[index]) !== known(ours[index]),
);
for (const [index, command] of commands.entries()) {
  if (theirs[index] === ours[index]) continue;
  const [a, b] = [theirs[index]!.split("\n"), ours[index]!.split("\n")];
  console.log(`$ ${command}${different.includes(index) ? "" : " (only the known keys)"}`);
  for (const line of a) if (!b.includes(line)) console.log(`  corosync: ${line}`);
  for (const line of b) if (!a.includes(line)) console.log(`  muster:   ${line}`);
}
console.log(
  `${exact} of ${commands.length} commands print the same, ` +
    `and ${commands.length - different.length - exact} more but for the keys that only one stack has`,
);
process.exit(different.length === 0 ? 0 : 1);
