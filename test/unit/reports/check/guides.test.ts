/** The clusters that the guides build have no findings, as far as their CIBs show. */
import { expect, test } from "bun:test";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import {
  checkCluster,
  checkFailures,
  clusterOf,
  startedCluster,
} from "../../../../internal/reports/check/mod.ts";
import { judge } from "../../../../internal/reports/status/mod.ts";
import { EMPTY_CIB, MemoryCluster } from "../../../harness/config-file.ts";
import { TIME } from "../../../harness/paper-cluster.ts";

const example = (name: string) =>
  readFileSync(join(import.meta.dir, `../../../../packaging/docs/examples/${name}.yaml`), "utf8");

/** The stickiness and the alert of install.md. */
const INSTALL = `
properties: {independent-recovery: true}
resource-defaults: {resource-stickiness: 100}
alerts: {notify: {path: "muster:incidents"}}`;
const MONITOR = "operations: [{name: monitor, interval: 30s}]";
const WEB = `web: {agent: "ocf:pacemaker:Dummy"}`;
const FENCE = `fence: {agent: "stonith:fence_sandbox", parameters: {pcmk_host_list: "node1,node2,node3,far1"}}`;
/** As the agent publishes it. */
const READERS = `nodes: {${["node1", "node2", "node3"].map((node) => `${node}: {attributes: {postgres-reader: standby}}`)}}`;
const SECRETS = {
  variables: { IPMI_PASSWORD: "a" },
  files: { "secrets/pdu-community": "c" },
};

test.each([
  ["haproxy", example("haproxy").replace("resources:", `$&\n  ${FENCE}`)],
  ["pgsql", example("database")],
  ["database", example("postgresql").replace("resources:", `${READERS}\n$&\n  ${FENCE}`)],
  ["file-server", example("nfs").replace("resources:", `$&\n  ${FENCE}`)],
  ["galera", example("galera").replace("resources:", `$&\n  ${FENCE}`)],
  ["openstack", example("openstack")],
  [
    "sbd",
    `resources: {${WEB}, sbd: {agent: "stonith:fence_sbd", parameters: {devices: /dev/a}, ${MONITOR}}}`,
  ],
  [
    "remote-nodes",
    `resources: {${WEB}, ${FENCE}, far1: {agent: "ocf:pacemaker:remote", ${MONITOR}}}
constraints: {location: [{resource: web, node: far1, score: INFINITY}]}`,
  ],
  [
    "guest-nodes",
    `resources: {${WEB}, ${FENCE}, vm1: {agent: "ocf:pacemaker:Dummy", meta: {remote-node: guest1}}}
constraints: {location: [{resource: web, node: guest1, score: INFINITY}]}`,
  ],
])("%s.md", async (guide, text) => {
  const memory = new MemoryCluster(EMPTY_CIB.replace("</nodes>", '<node id="3" uname="node3"/>$&'));
  await memory.apply(INSTALL, { force: true });
  await memory.apply(text, { ...SECRETS, force: true });
  const cluster = clusterOf({ cib: startedCluster(memory.cib, TIME), conf: null, options: TIME });
  const { findings, failures } = checkFailures(cluster);
  const found = judge(cluster.state, [...findings, ...checkCluster(cluster)]).findings;
  // That example has only the servers' own management boards.
  const expected = guide === "openstack" ? ["fence-device-dies-with-node"] : [];
  expect<string[]>(found.map(({ kind }) => kind)).toEqual(expected);
  expect(failures.some(({ interrupted }) => interrupted.length > 0)).toBe(true);
});
