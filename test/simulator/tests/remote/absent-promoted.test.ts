/** The promoted role prefers a node that is down, and to which the cluster tries to connect. */
import { expect, test } from "bun:test";
import { Site } from "../../world/remote/site.ts";
import { cibOf, connectionTo, pairs, service, settle } from "../clusters.ts";

const LIMIT_MS = 60_000;

test.each([
  ["0", "1"],
  ["240s", "1"],
  ["240s", "2"],
])(
  "with reconnect_interval=%s and promoted-max=%s, nobody is demoted until it is back",
  (reconnect_interval, most) => {
    const far = connectionTo(
      "far1",
      ['name="monitor" interval="30s"'],
      pairs("instance_attributes", "i", { reconnect_interval }),
    );
    const meta = pairs("meta_attributes", "m", { promotable: "true", "promoted-max": most });
    const resources = `${far}<clone id="dbs">${meta}${service("db").replace("Dummy", "Stateful")}</clone>`;
    const constraints = Object.entries({ far1: 1000, node2: 20, node3: 10 })
      .map(
        ([node, score]) =>
          `<rsc_location id="on-${node}" rsc="dbs" role="Promoted" node="${node}" score="${score}"/>`,
      )
      .join("");
    const cluster = new Site(1, cibOf({ resources, constraints }));
    settle(cluster);
    const rolesAfter = (deed: () => void): string[] => {
      const before = cluster.world.trace.length;
      deed();
      cluster.run(400_000);
      const changes = cluster.world.trace
        .slice(before)
        .filter(({ action }) => action.endsWith("mote"));
      return changes.map(({ action, node }) => `${action} ${node}`);
    };
    const [remote, standIn] = [cluster.remotes[0]!, most === "1" ? "node2" : "node3"];
    expect(rolesAfter(() => remote.step({ type: "stop" }))).toEqual([
      "demote far1",
      `promote ${standIn}`,
    ]);
    expect(rolesAfter(() => remote.powerOn())).toEqual([`demote ${standIn}`, "promote far1"]);
  },
  LIMIT_MS,
);
