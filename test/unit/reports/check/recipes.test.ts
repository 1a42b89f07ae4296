/** No false alarms: clusters that follow their vendors' guides get no critical finding, and only defended warnings. */
import { expect, test } from "bun:test";
import { readFileSync } from "node:fs";
import { parse } from "yaml";
import { ok } from "../../../../internal/foundations/base/mod.ts";
import {
  checkCluster,
  checkFailures,
  clusterOf,
  startedCluster,
} from "../../../../internal/reports/check/mod.ts";
import { judge } from "../../../../internal/reports/status/mod.ts";
import { EMPTY_CIB, MemoryCluster } from "../../../harness/config-file.ts";
import { TIME } from "../../../harness/paper-cluster.ts";

const text = readFileSync(`${import.meta.dir}/recipes.yaml`, "utf8").replace(
  /agent: ([\w-]+)/g,
  'agent: "ocf:heartbeat:$1"',
);
const recipes: Record<string, { size?: number; sbd?: boolean; warnings?: string[] }> = parse(text, {
  merge: true,
  maxAliasCount: -1,
});

const PROMOTABLE = /:(SAPHana|drbd|pgsqlms|ag|galera|redis)$/;
const metadata = async (name: string) =>
  ok(`<resource-agent name="any"><parameters/><actions><action name="monitor" interval="30s" timeout="60s"/>
  ${PROMOTABLE.test(name) ? '<action name="monitor" role="Promoted" interval="29s" timeout="60s"/>' : ""}</actions></resource-agent>`);
const WATCHDOG =
  '<crm_config><cluster_property_set id="p"><nvpair id="w" name="have-watchdog" value="true"/></cluster_property_set></crm_config>';

test.each(Object.entries(recipes))(
  "%s",
  async (_name, { size = 2, sbd, warnings = [], ...file }) => {
    const ids = Array.from({ length: size }, (_, at) => at + 1);
    const nodes = ids.slice(2).map((id) => `<node id="${id}" uname="node${id}"/>`);
    const memory = new MemoryCluster(
      EMPTY_CIB.replace("</nodes>", `${nodes.join("")}$&`).replace(
        "<crm_config/>",
        sbd ? WATCHDOG : "$&",
      ),
    );
    memory.env.agents.metadata = metadata;
    const devices = sbd
      ? ['sbd: {agent: "stonith:external/sbd", parameters: {pcmk_delay_max: 15}}']
      : ids.map(
          (id) =>
            `board${id}: {agent: "stonith:fence_ipmilan", parameters: {ip: 198.51.100.${id}, pcmk_host_list: node${id}, pcmk_delay_max: 15}}`,
        );
    await memory.apply(`resources: {${devices.join(", ")}}`, { force: true });
    await memory.apply(
      JSON.stringify({ "resource-defaults": { "resource-stickiness": 1000 }, ...file }),
      { force: true },
    );
    const cluster = clusterOf({ cib: startedCluster(memory.cib, TIME), conf: null, options: TIME });
    const { findings } = judge(cluster.state, [
      ...checkFailures(cluster).findings,
      ...checkCluster(cluster),
    ]);
    const grave = findings.filter(({ severity }) => severity !== "notice");
    expect(grave.map(({ severity, id }) => `${severity} ${id}`)).toEqual(
      warnings.map((id) => `warning ${id}`),
    );
  },
);
