/** Two sites must not both promote. Pacemaker promotes a bundle whether it has the ticket or not. */
import { expect, test } from "bun:test";
import { PROMOTABLE } from "../../world/remote/configuration.ts";
import { Site } from "../../world/remote/site.ts";
import { cibOf, service } from "../clusters.ts";

const resources = `<bundle id="box"><podman image="box" replicas="2" promoted-max="1"/>
  <network ip-range-start="10.0.0.1"/>${service(PROMOTABLE).replace("Dummy", "Stateful")}</bundle>`;

function ticket(site: Site, state: string): string[] {
  const roles: string[] = [];
  site.world.listeners.push(({ action, rc }) => {
    if (rc !== null && ["promote", "demote"].includes(action)) roles.push(action);
  });
  const input = `<status><tickets><ticket_state id="T" ${state}/></tickets></status>`;
  site.cib("node1", { operation: "modify", scope: "status", input });
  site.run(60_000);
  return [...roles];
}

test.each([
  ["demote", 'granted="false"', ["demote"]],
  ["demote", 'standby="true"', ["demote"]],
  ["stop", 'granted="false"', ["demote"]],
  ["fence", 'granted="false"', []],
  ["fence", 'standby="true"', ["demote"]],
  ["freeze", 'granted="false"', []],
])(
  "with loss-policy=%s a bundle is promoted only by its ticket, until %s",
  (policy, loss, then) => {
    const constraints = `<rsc_ticket id="t" rsc="box" rsc-role="Promoted" ticket="T" loss-policy="${policy}"/>`;
    const site = new Site(1, cibOf({ resources, constraints }));
    site.run(10_000);
    expect(site.log.join("\n")).not.toContain("Initiating promote");
    expect(ticket(site, 'granted="true"')).toEqual(["promote"]);
    expect(ticket(site, loss)).toEqual(then);
  },
);
