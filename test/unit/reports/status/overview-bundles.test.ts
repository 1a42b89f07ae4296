import { expect, test } from "bun:test";
import { unpackStatus } from "../../../../internal/engine/scheduler/mod.ts";
import { factsOf } from "../../../../internal/reports/status/mod.ts";
import { meta, paperCluster, service, TIME } from "../../../harness/paper-cluster.ts";

test.each(["Stopped", "Unpromoted"])(
  "a bundle that is kept %s is what has to be enabled",
  (role) => {
    const resources = `<bundle id="k"><podman image="i" promoted-max="1"/><network control-port="3122"/>${meta(`target-role=${role}`)}${service("a")}</bundle>`;
    const facts = factsOf(unpackStatus(paperCluster({ resources }), TIME), "node1");
    expect(facts.resources.find(({ id }) => id === "a")?.disabledBy).toBe("k");
  },
);
