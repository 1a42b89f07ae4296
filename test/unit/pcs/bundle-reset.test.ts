import { expect, test } from "bun:test";
import { ok } from "../../../internal/base/mod.ts";
import { paperCluster, service } from "../../harness/paper-cluster.ts";
import { pcsInWorld } from "../../harness/pcs-world.ts";

test.each([
  ["", true],
  [" network control-port=3122", false],
])("a reset%s warns that the service in the bundle is out of reach: %p", async (network, warns) => {
  const cib = paperCluster({
    resources: `<bundle id="box"><podman image="a"/><network control-port="3121"/>${service("db")}</bundle>`,
  });
  const line = `resource bundle reset box container image=b${network}`;
  const { code, stderr } = await pcsInWorld(line, false, (env) => ({
    ...env,
    cib: { ...env.cib, read: async () => ok(cib.clone()) },
  }));
  expect([code, stderr.includes("Warning: Resource 'db' will not be accessible")]).toEqual([
    0,
    warns,
  ]);
});
