/** With two_node, a node that feeds a watchdog is reset when it is without its peer. */
import { expect, test } from "bun:test";
import { err, ok } from "../../../../internal/foundations/base/mod.ts";
import { parseXml } from "../../../../internal/foundations/xml/mod.ts";
import { CIB, pcsInWorld } from "../../../harness/pcs-world.ts";

const ADD = "cluster node add node2 addr=192.0.2.2";
const REMOVE = "cluster node remove node3";
const WARNING = "its watchdog resets";

type Running = "everywhere" | "elsewhere" | "nowhere";

/** `watchdog`: what the CIB says of have-watchdog. */
function run(
  line: string,
  count: number,
  watchdog: boolean,
  quorum = "",
  running: Running = "everywhere",
) {
  const nodes = [1, 2, 3]
    .slice(0, count)
    .map((n) => `node {\nring0_addr: 192.0.2.${n}\nname: node${n}\nnodeid: ${n}\n}\n`);
  const conf =
    `totem {\nversion: 2\ncluster_name: test\n}\nnodelist {\n${nodes.join("")}}\n` +
    `quorum {\nprovider: corosync_votequorum\n${quorum}\n}\n`;
  const pair = `<nvpair id="hw" name="have-watchdog" value="${watchdog}"/>`;
  const stored = CIB.replace('<nvpair id="nq"', `${pair}$&`);
  const cib = parseXml(stored);
  const body = JSON.stringify({ services: { corosync: { running: true } } });
  return pcsInWorld(line, false, (env) => ({
    ...env,
    corosyncConf: { ...env.corosyncConf, read: async () => ok(conf) },
    cib: {
      ...env.cib,
      read: async () => (running === "everywhere" && cib.ok ? cib : err("stopped")),
    },
    systemFile: async (path) => (path.endsWith("/cib.xml") ? ok(stored) : env.systemFile(path)),
    nodes: {
      ...env.nodes,
      call: async (host, path, form) =>
        running === "elsewhere" && path === "remote/check_host"
          ? { ok: true, body }
          : env.nodes.call(host, path, form),
    },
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

test("nor does it on a stopped node of that cluster", async () => {
  const refusal = { code: 1, changes: [], stderr: expect.stringContaining(WARNING) };
  expect(await run(REMOVE, 3, true, "", "elsewhere")).toMatchObject(refusal);
});

test.each<[string, Parameters<typeof run>]>([
  ["without watchdogs", [REMOVE, 3, false]],
  ["while the cluster is stopped", [REMOVE, 3, true, "", "nowhere"]],
  ["on a stopped node without watchdogs", [REMOVE, 3, false, "", "elsewhere"]],
  ["with a tie breaker", [REMOVE, 3, true, "auto_tie_breaker: 1\nwait_for_all: 1"]],
  ["for a third node", ["cluster node add node3 addr=192.0.2.3", 2, true, "two_node: 1"]],
])("nothing is in the way %s", async (_, asked) => {
  const { stderr, changes } = await run(...asked);
  expect(stderr).not.toContain(WARNING);
  expect(changes).not.toEqual([]);
});
