/** With two_node, a node that feeds a watchdog is reset when it is without its peer. */
import { expect, test } from "bun:test";
import { err, ok } from "../../../internal/base/mod.ts";
import { parseXml } from "../../../internal/xml/mod.ts";
import { CIB, pcsInWorld } from "../../harness/pcs-world.ts";

const ADD = "cluster node add node2 addr=192.0.2.2";
const REMOVE = "cluster node remove node3";
const WARNING = "its watchdog resets";

/** `watchdog`: what the running cluster says of have-watchdog; null when it is stopped. */
function run(line: string, count: number, watchdog: boolean | null, quorum = "") {
  const nodes = [1, 2, 3]
    .slice(0, count)
    .map((n) => `node {\nring0_addr: 192.0.2.${n}\nname: node${n}\nnodeid: ${n}\n}\n`);
  const conf =
    `totem {\nversion: 2\ncluster_name: test\n}\nnodelist {\n${nodes.join("")}}\n` +
    `quorum {\nprovider: corosync_votequorum\n${quorum}\n}\n`;
  const pair = `<nvpair id="hw" name="have-watchdog" value="${watchdog}"/>`;
  const cib = parseXml(CIB.replace('<nvpair id="nq"', `${pair}$&`));
  return pcsInWorld(line, false, (env) => ({
    ...env,
    corosyncConf: { ...env.corosyncConf, read: async () => ok(conf) },
    cib: { ...env.cib, read: async () => (watchdog !== null && cib.ok ? cib : err("stopped")) },
  }));
}

test.each([
  [ADD, 1],
  [REMOVE, 3],
])("%s makes no pair of a running cluster with watchdogs, unless forced", async (line, count) => {
  const refusal = { code: 1, changes: [], stderr: expect.stringContaining(WARNING) };
  expect(await run(line, count, true)).toMatchObject(refusal);
  const forced = await run(`${line} --force`, count, true);
  expect(forced.stderr).toContain(WARNING);
  expect(forced.changes).not.toEqual([]);
});

test.each<[string, Parameters<typeof run>]>([
  ["without watchdogs", [REMOVE, 3, false]],
  ["while the cluster is stopped", [REMOVE, 3, null]],
  ["with a tie breaker", [REMOVE, 3, true, "auto_tie_breaker: 1\nwait_for_all: 1"]],
  ["for a third node", ["cluster node add node3 addr=192.0.2.3", 2, true, "two_node: 1"]],
])("nothing is in the way %s", async (_, asked) => {
  const { stderr, changes } = await run(...asked);
  expect(stderr).not.toContain(WARNING);
  expect(changes).not.toEqual([]);
});
