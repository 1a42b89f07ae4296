/** Versions of the CIB share elements, so whoever keeps an old version keeps all later ones too. */
import { expect, test } from "bun:test";
import { running, service } from "../clusters.ts";

const BY_DATE = `<rsc_location id="dated" rsc="s"><rule id="rule" score="1">
  <date_expression id="date" operation="gt" start="2000-01-01"/></rule></rsc_location>`;
const ALERT = '<configuration><alerts><alert id="mail" path="/bin/true"/></alerts></configuration>';

test.each(["changes", "failures"])("the engines keep no old CIBs after %s", async (work) => {
  const cluster = running({
    resources: service("s", ['name="monitor" interval="1s"']),
    constraints: BY_DATE,
  });
  cluster.cib("node1", { operation: "modify", scope: "configuration", input: ALERT });
  const versions: WeakRef<object>[] = [];
  for (let round = 0; round < 60; round++) {
    const operation = round % 2 === 0 ? "create" : "delete";
    if (work === "changes")
      cluster.cib("node1", { operation, scope: "resources", input: service(`job${round >> 1}`) });
    cluster.world.kill("node2", "s");
    cluster.run(2_000);
    versions.push(...cluster.machines.map(({ node }) => new WeakRef(node!.cib)));
  }
  await Bun.sleep(1);
  Bun.gc(true);
  expect(versions.filter((version) => version.deref() !== undefined).length).toBeLessThan(30);
  expect(cluster.world.where("s")).toEqual(["node2"]);
});
