/** The members are split for some seconds. What one of them began meanwhile is still under way when another is DC. */
import { expect, test } from "bun:test";
import { meta } from "../../world/configuration.ts";
import { PROMOTABLE, parameter, place } from "../../world/remote/configuration.ts";
import { Site } from "../../world/remote/site.ts";
import {
  cibOf,
  connectionTo,
  deeds,
  expectUnharmed,
  only,
  type Setting,
  service,
  status,
} from "../clusters.ts";

const MONITOR = ['name="monitor" interval="10s"'];
const SLOW = { takesMs: 15_000 };
/** With more happening there, the CIB of node1 wins. */
const BALLAST = Array.from({ length: 10 }, (_, at) => `w${at}`);

function siteOf(
  { resources, constraints, properties }: Setting,
  ballast: string[],
  scored = "",
): Site {
  const cib = cibOf({
    resources:
      connectionTo("far1", MONITOR) +
      resources +
      ballast.map((id) => service(id, MONITOR)).join(""),
    constraints:
      place("far1", "node2") + constraints + ballast.map((id) => only(id, "node1")).join(""),
    properties: properties ?? {},
  });
  const score = parameter("score", `master-${PROMOTABLE}`, "100");
  const site = new Site(
    1,
    scored === "far1"
      ? cib.replace(
          "</nodes>",
          `<node id="far1" uname="far1" type="remote">${score}</node></nodes>`,
        )
      : cib.replace(`uname="${scored}"/>`, `uname="${scored}">${score}</node>`),
  );
  site.run(40_000);
  return site;
}

/** The starts of `app` that began while `base` was not ready for them. */
function earlyStarts(site: Site, base: string, readyAfter: string): number {
  let [ready, early] = [true, 0];
  site.world.listeners.push(({ resource, action, rc }) => {
    if (resource === base && /stop|demote/.test(action)) ready = false;
    if (resource === base && action === readyAfter && rc === 0) ready = true;
    if (resource === "app" && action === "start" && rc === null && !ready) early += 1;
  });
  blip(site);
  site.run(120_000);
  expect(site.world.where("app")).toHaveLength(1);
  return early;
}

for (const [winner, ballast] of Object.entries({ "its own": [], another: BALLAST }))
  test.each([
    ["demote", "node2"],
    ["demote", "far1"],
    ["stop", "far1"],
  ])(`the role's follower waits for a %s on %s, in ${winner} CIB`, (slow, host) => {
    const inside = service(PROMOTABLE, [
      'name="monitor" interval="7s" role="Promoted"',
      'name="monitor" interval="8s" role="Unpromoted"',
    ]).replace("Dummy", "Stateful");
    const site = siteOf(
      {
        resources: `<clone id="box">${meta("box", { promotable: "true" })}${inside}</clone>
          ${service("app", MONITOR)}<group id="group">${service("first")}${service("other")}</group>`,
        constraints: `${only("box", host)}${only("app", host)}${only("group", host)}
          <rsc_order id="o" first="box" first-action="promote" then="app" then-action="start"/>`,
      },
      ballast,
      host,
    );
    site.world.script(`*/${PROMOTABLE}/${slow}`, SLOW);
    // Its result is newer than the demotion's, which is then not told again.
    site.world.script("*/other/stop", { takesMs: 1_000 });
    expect(earlyStarts(site, PROMOTABLE, "promote")).toBe(0);
  });

test("a group's next member waits for a stop on a remote node", () => {
  const resources = `<group id="group">${service("disk", MONITOR)}${service("app", MONITOR)}</group>`;
  const site = siteOf({ resources, constraints: only("group", "far1") }, BALLAST);
  site.world.script("*/disk/stop", SLOW);
  expect(earlyStarts(site, "disk", "start")).toBe(0);
});

test("what a frozen side is starting on a remote node is not started elsewhere", () => {
  const site = siteOf(
    {
      resources: service("app", MONITOR, meta("app", { "migration-threshold": "1" })),
      constraints: `${place("app", "node2")}<rsc_location id="next" rsc="app" node="node3" score="50"/>`,
      properties: { "no-quorum-policy": "freeze" },
    },
    BALLAST,
  );
  const { world } = site;
  world.script("far1/app/start", SLOW);
  site.ring.partition([[1], [2], [3]]);
  for (const id of BALLAST) world.kill("node1", id);
  world.kill("node2", "app");
  const begun = () => site.log.some((line) => /app_start_0 on far1 .* began/.test(line));
  expect(site.runUntil(begun, 12_000)).toBe(true);
  site.run(1_000);
  site.ring.heal();
  site.run(120_000);
  expect(world.violations).toEqual([]);
  expect(world.where("app")).toHaveLength(1);
});

function blip(site: Site): void {
  site.ring.partition([[1], [2], [3]]);
  site.run(3_000);
  site.ring.heal();
}

test("the same DC does not repeat a migration from a remote node", () => {
  const operations = [...MONITOR, 'name="migrate_to" interval="0" timeout="120s"'];
  const site = siteOf(
    {
      resources: service("app", operations, meta("app", { "allow-migrate": "true" })),
      constraints: place("app", "far1"),
      properties: { "no-quorum-policy": "freeze" },
    },
    [],
  );
  site.world.script("*/app/migrate_to", { takesMs: 40_000 });
  const move = { operation: "modify", scope: "constraints", input: place("app", "node3") };
  site.machine("node1").request("cib", move, () => {});
  site.run(5_000);
  const done = deeds(site);
  blip(site);
  site.run(200_000);
  expect(done.filter((deed) => deed.startsWith("migrate_to far1"))).toHaveLength(1);
  expect(site.world.where("app")).toEqual(["node3"]);
});

// Each new DC may put its own operation behind those of the former ones, which share one entry of the history.
for (const host of ["node2", "far1"])
  test.each(["a split", "the loss of the DC"])(
    `no second promotion beside ${host}, after a split and %s`,
    (second) => {
      const slow = ["promote", "demote"].map((name) => `name="${name}" interval="0" timeout="90s"`);
      const inside = service(PROMOTABLE, slow).replace("Dummy", "Stateful");
      const prefer = (score: number) =>
        `<rsc_location id="role" rsc="box" role="Promoted" node="node3" score="${score}"/>`;
      const site = siteOf(
        {
          resources: `<clone id="box">${meta("box", { promotable: "true" })}${inside}</clone>`,
          constraints: prefer(1),
          properties: { "no-quorum-policy": "demote" },
        },
        [],
        host,
      );
      const change = (scope: string, input: string) =>
        site.machine("node3").request("cib", { operation: "modify", scope, input }, () => {});
      change("nodes", `<node id="3">${parameter("other", `master-${PROMOTABLE}`, "5")}</node>`);
      site.run(1_000);
      expect(site.world.isPromoted(host, PROMOTABLE)).toBe(true);
      site.world.script(`${host}/${PROMOTABLE}/demote`, SLOW);
      site.world.script(`${host}/${PROMOTABLE}/promote`, { takesMs: 30_000 });
      blip(site);
      site.run(17_000);
      change("constraints", prefer(1_000));
      site.run(500);
      if (second === "a split") blip(site);
      else site.machine("node1").powerOff();
      site.run(200_000);
      expect(site.world.violations).toEqual([]);
      expect(site.world.isPromoted("node3", PROMOTABLE)).toBe(true);
    },
  );

test("a result that falls into the split is told, though a newer operation's is on record", () => {
  const operations = [...MONITOR, 'name="migrate_to" interval="0" timeout="120s"'];
  const machine = (id: string) => service(id, operations, meta(id, { "allow-migrate": "true" }));
  const both = (node: string) => place("app", node) + place("quick", node);
  const resources = machine("app") + machine("quick") + service("local", MONITOR);
  const site = siteOf({ resources, constraints: both("far1") + only("local", "node2") }, BALLAST);
  site.world.script("*/app/migrate_to", { takesMs: 14_000 });
  // It keeps the driver from deciding anew during the split.
  site.world.script("*/local/stop", { takesMs: 6_000 });
  const move = {
    operation: "modify",
    scope: "constraints",
    input: `<constraints>${both("node3")}</constraints>`,
  };
  site.machine("node1").request("cib", move, () => {});
  site.run(12_000);
  blip(site);
  site.run(150_000);
  expect(site.world.where("app")).toEqual(["node3"]);
});

test("a start behind which a stop waits is not overlooked where nothing is probed", () => {
  const never =
    '<rsc_location id="blind" rsc="app" node="node2" score="50" resource-discovery="never"/>';
  const resources = service("app", [...MONITOR, 'name="start" interval="0" timeout="90s"']);
  const site = siteOf({ resources, constraints: place("app", "node3") + never }, []);
  site.world.script("node2/app/start", { takesMs: 30_000 });
  for (const score of [10, 100]) {
    const input = `<rsc_location id="place-app" score="${score}"/>`;
    site
      .machine("node1")
      .request("cib", { operation: "modify", scope: "constraints", input }, () => {});
    site.run(3_000);
  }
  blip(site);
  site.run(150_000);
  expect(site.world.violations).toEqual([]);
  expect(site.world.where("app")).toEqual(["node3"]);
});

// The others still hold its `shutdown`, and tell it when they are back.
test.each(["node1", "node2"])(
  "a remote node that %s let go during the split is connected again",
  (driver) => {
    const resources = connectionTo("far1", MONITOR) + service("app", MONITOR);
    const constraints = place("far1", driver) + only("app", "far1");
    const site = new Site(1, cibOf({ resources, constraints }));
    site.run(30_000);
    site.world.script("*/app/stop", { takesMs: 2_000 });
    const far1 = site.remotes[0]!;
    far1.step({ type: "stop" });
    site.run(1_000);
    blip(site);
    site.run(60_000);
    expect(site.world.where("app")).toEqual([]);
    far1.powerOn();
    site.run(60_000);
    expect(site.world.where("app")).toEqual(["far1"]);
    expectUnharmed(site);
  },
);

test.each(["stopped", "disabled", "stopped during a refresh"])(
  "a remote node that was %s and let go during the split is not fenced by the other side's CIB",
  (how) => {
    const ballast = BALLAST.map((id) => [service(id, MONITOR), only(id, "node3")]);
    const resources =
      connectionTo("far1", MONITOR) +
      service("app", MONITOR) +
      ballast.map(([xml]) => xml).join("");
    const constraints =
      place("far1", "node1") + only("app", "far1") + ballast.map(([, xml]) => xml).join("");
    const site = new Site(1, cibOf({ resources, constraints }));
    site.run(30_000);
    site.world.script("*/app/stop", { takesMs: 2_000 });
    if (how !== "disabled") site.remotes[0]!.step({ type: "stop" });
    else {
      const input = `<primitive id="far1">${meta("far1", { "target-role": "Stopped" })}</primitive>`;
      site.cib("node1", { operation: "modify", scope: "resources", input, allowCreate: true });
    }
    site.run(1_000);
    if (how.endsWith("refresh")) site.call("node1", "reprobe", {});
    site.run(100);
    blip(site);
    site.run(120_000);
    expect(site.log.join("\n")).not.toContain("will be fenced");
    expect(status(site)).toMatch(/<node_state[^>]*id="far1"[^>]*node_left="1"/);
    expect(site.world.violations).toEqual([]);
  },
);
