/** With `independent-recovery`, a slow operation delays only what is tied to it. */
import { describe, expect, test } from "bun:test";
import { schedule, unpackStatus } from "../../../../internal/engine/scheduler/mod.ts";
import { explainResource } from "../../../../internal/reports/explain/mod.ts";
import { factsOf, judge, withDueStarts } from "../../../../internal/reports/status/mod.ts";
import { Checkers } from "../../world/checkers.ts";
import type { SimulatedCluster } from "../../world/mod.ts";
import { Site } from "../../world/remote/site.ts";
import {
  cibOf,
  connectionTo,
  fenced,
  machines,
  pairs,
  type Setting,
  service,
  setMeta,
  settle,
  status,
} from "../clusters.ts";

const SLOW_MS = 300_000;
const PATIENT = ["start", "stop", "promote", "migrate_to"].map(
  (name) => `name="${name}" interval="0" timeout="10min"`,
);
const MONITOR = 'name="monitor" interval="1s"';
const ON = { "independent-recovery": "true" };
const STOPPED = pairs("meta_attributes", "late-set", { "target-role": "Stopped" });

function on(resource: string, node: string): string {
  return `<rsc_location id="${resource}-${node}" rsc="${resource}" node="${node}" score="50"/>`;
}

const WEB = service("web", [MONITOR]);
const LATE = service("late", PATIENT, STOPPED);
const DB =
  `<clone id="db-clone">${pairs("meta_attributes", "db-m", { promotable: "true", notify: "true" })}` +
  `${service("db", PATIENT).replace("Dummy", "Stateful")}</clone>`;

/** node1 is the DC and the home of `late`, and `web` runs on node3. */
function site(setting: Partial<Setting> = {}) {
  const cluster = machines({
    resources: WEB + LATE + DB,
    ...setting,
    constraints: on("web", "node3") + on("late", "node1") + (setting.constraints ?? ""),
    properties: { ...ON, ...setting.properties },
  });
  cluster.world.clones.add("db");
  const checkers = new Checkers(cluster);
  cluster.powerOn();
  settle(cluster);
  expect(cluster.machine("node1").node!.dcName).toBe("node1");
  const begun: string[] = [];
  cluster.world.listeners.push(({ action, resource, node, rc, meta }) => {
    const notice = ["type", "operation", "stop_uname"].map((name) => meta(`notify_${name}`));
    const what = action === "notify" ? `notify ${notice.join(" ").trim()}` : action;
    if (rc === null && !/monitor|meta-data/.test(action))
      begun.push(`${resource} ${what} on ${node}`);
  });
  const end = (): void => {
    settle(cluster, 3 * SLOW_MS);
    cluster.run(10_000);
    expect(checkers.all).toEqual([]);
  };
  return { cluster, begun, end };
}

function slowly(cluster: SimulatedCluster, key: string): void {
  cluster.world.script(`*/${key}`, { takesMs: SLOW_MS });
}

const SLOW = {
  start(cluster: SimulatedCluster): void {
    slowly(cluster, "late/start");
    setMeta(cluster, "late", { "target-role": "Started" }, 2_000);
  },
  stop(cluster: SimulatedCluster): void {
    setMeta(cluster, "late", { "target-role": "Started" });
    slowly(cluster, "late/stop");
    setMeta(cluster, "late", { "target-role": "Stopped" }, 2_000);
  },
  promotion(cluster: SimulatedCluster): void {
    slowly(cluster, "db/promote");
    cluster.call("node1", "attributeUpdate", { name: "master-db", value: "10", node: "node1" });
    cluster.run(2_000);
  },
};

const FAULTS = {
  "its failure": (cluster: SimulatedCluster) => cluster.world.kill("node3", "web"),
  "the loss of its node": (cluster: SimulatedCluster) => cluster.machine("node3").powerOff(),
};

function outageMs(cluster: SimulatedCluster, fault = FAULTS["its failure"]): number {
  const fromMs = cluster.elapsedMs;
  fault(cluster);
  expect(cluster.runUntil(() => cluster.world.where("web").length > 0, 2 * SLOW_MS)).toBe(true);
  return cluster.elapsedMs - fromMs;
}

function edit(
  cluster: SimulatedCluster,
  operation: "modify" | "delete",
  scope: string,
  input: string,
): void {
  cluster.cib("node1", { operation, scope, input });
  cluster.run(1_000);
}

describe.each(Object.entries(FAULTS))("the outage of a service after %s", (_, fault) => {
  test.each(Object.entries(SLOW))("is at most 1 s longer beside a slow %s", (__, slow) => {
    const alone = outageMs(site().cluster, fault);
    const { cluster, end } = site();
    slow(cluster);
    expect(outageMs(cluster, fault)).toBeLessThan(alone + 1_000);
    expect(cluster.settled()).toBe(false);
    end();
  });

  test("lasts as long as the slow start without the property", () => {
    const { cluster, end } = site({ properties: { "independent-recovery": "false" } });
    SLOW.start(cluster);
    expect(outageMs(cluster, fault)).toBeGreaterThan(SLOW_MS - 5_000);
    end();
  });
});

test("the slow start is made once, and what follows it comes when it has ended", () => {
  const { cluster, begun, end } = site({
    resources: WEB + LATE + service("next"),
    constraints: `<rsc_order id="o" first="late" then="next"/>${on("next", "node2")}`,
  });
  SLOW.start(cluster);
  outageMs(cluster);
  cluster.run(SLOW_MS - 10_000);
  expect(begun).toEqual(["late start on node1", "web stop on node3", "web start on node3"]);
  cluster.run(10_000);
  expect(begun.slice(3)).toEqual(["next start on node2"]);
  end();
});

test("an operation that ends while the scheduler runs is not repeated", () => {
  const { cluster, begun, end } = site();
  SLOW.start(cluster);
  cluster.machine("node1").schedulerLagMs = 10_000;
  cluster.run(SLOW_MS - 8_000);
  // One change only: a second one, such as a fail count, would have the decision taken again.
  setMeta(cluster, "web", { "target-role": "Stopped" }, 30_000);
  end();
  expect(begun).toEqual(["late start on node1", "web stop on node3"]);
});

describe("the wait is explained", () => {
  const ties =
    '<rsc_colocation id="near" rsc="web" with-rsc="between" score="1"/>' +
    '<rsc_order id="first" first="between" then="late"/>';
  const FIRST = "the start of late on node1 has to end first, because";
  test.each<[Partial<Setting>, string]>([
    [
      { resources: WEB + LATE + service("between"), constraints: ties },
      `${FIRST} of the colocation near, the order first`,
    ],
    [{ properties: { "independent-recovery": "false" } }, `${FIRST} independent-recovery is off`],
  ])("%#", (setting, why) => {
    const { cluster } = site(setting);
    SLOW.start(cluster);
    cluster.world.kill("node3", "web");
    cluster.run(10_000);
    const { node, clockMs: nowMs } = cluster.machine("node1");
    const working = unpackStatus(node!.cib, { nowMs });
    const facts = withDueStarts(factsOf(working, "node1"), working);
    expect(judge(facts).findings.find(({ subject }) => subject === "web")?.detail).toContain(why);
    const decided = schedule(node!.cib, { nowMs, explain: true }).working;
    expect(explainResource(decided, "web", null)[0]!.remarks).toContain(`It has to wait: ${why}.`);
    expect(explainResource(decided, "late", null)[0]!.remarks.join()).not.toContain("end first");
  });

  test("also after a node has joined during a stop", () => {
    const { cluster } = site({ resources: WEB + LATE + service("between"), constraints: ties });
    setMeta(cluster, "late", { "target-role": "Started" });
    cluster.machine("node2").powerOff();
    settle(cluster);
    SLOW.stop(cluster);
    cluster.powerOn();
    cluster.run(5_000);
    cluster.world.kill("node3", "web");
    cluster.run(10_000);
    const { node, clockMs: nowMs } = cluster.machine("node1");
    const decided = schedule(node!.cib, { nowMs, explain: true }).working;
    expect(explainResource(decided, "web", null)[0]!.remarks.join()).toContain(
      "the stop of late on node1 has to end first",
    );
  });
});

describe("a tie makes the recovery wait", () => {
  const load = (id: string): string => pairs("utilization", `${id}-load`, { cpu: "0" });
  const reads = (attribute: string): string =>
    '<rsc_location id="l" rsc="web"><rule id="r" score="1">' +
    `<expression id="e" attribute="${attribute}" operation="defined"/></rule></rsc_location>`;
  const unordered = pairs("meta_attributes", "g-m", { ordered: "false", collocated: "false" });
  const between = service("between");
  test.each<[string, Partial<Setting>]>([
    ["group", { resources: `<group id="g">${unordered}${WEB}${LATE}</group>` }],
    [
      "colocation",
      { constraints: '<rsc_colocation id="c" rsc="web" with-rsc="late" score="-1"/>' },
    ],
    ["mandatory order", { constraints: '<rsc_order id="o" first="web" then="late"/>' }],
    [
      "serializing order",
      { constraints: '<rsc_order id="o" first="web" then="late" kind="Serialize"/>' },
    ],
    [
      "optional order",
      {
        constraints:
          '<rsc_order id="o" first="late" first-action="stop" then="web" then-action="start" kind="Optional" symmetrical="false"/>',
      },
    ],
    [
      "chain",
      {
        resources: WEB + LATE + between,
        constraints:
          '<rsc_colocation id="c" rsc="web" with-rsc="between" score="-1"/>' +
          '<rsc_colocation id="d" rsc="late" with-rsc="between" score="-1"/>',
      },
    ],
    [
      "utilization",
      {
        resources:
          service("web", [MONITOR], load("web")) + service("late", PATIENT, STOPPED + load("late")),
        properties: { "placement-strategy": "utilization" },
      },
    ],
    ["attribute", { constraints: reads("opa-late") }],
  ])("%s", (_, setting) => {
    const { cluster, begun, end } = site(setting);
    SLOW.start(cluster);
    cluster.world.kill("node3", "web");
    cluster.run(60_000);
    expect(begun).toEqual(["late start on node1"]);
    cluster.world.clearScripts();
    end();
    expect(cluster.world.where("web")).toEqual(["node3"]);
  });

  test("removed constraint", () => {
    const tie = '<rsc_colocation id="c" rsc="web" with-rsc="late" score="-1"/>';
    const { cluster, end } = site({ constraints: tie });
    SLOW.start(cluster);
    edit(cluster, "delete", "constraints", tie);
    expect(outageMs(cluster)).toBeGreaterThan(SLOW_MS - 10_000);
    end();
  });

  test("deleted resource, which may be the same service as a new one", () => {
    const { cluster, begun, end } = site({ resources: WEB + LATE });
    SLOW.stop(cluster);
    edit(cluster, "delete", "constraints", on("late", "node1"));
    edit(cluster, "delete", "resources", '<primitive id="late"/>');
    edit(cluster, "modify", "resources", `<resources>${service("renamed")}</resources>`);
    cluster.run(60_000);
    expect(begun.at(-1)).toBe("late stop on node1");
    end();
    expect(cluster.world.where("renamed")).toHaveLength(1);
  });

  test("but not the later side of an optional order, or an attribute that the slow agent does not write", () => {
    const order = '<rsc_order id="o" first="web" then="late" kind="Optional" symmetrical="false"/>';
    const { cluster, end } = site({ constraints: order + reads("role") });
    SLOW.start(cluster);
    expect(outageMs(cluster)).toBeLessThan(3_000);
    end();
  });
});

describe("what concerns a whole node", () => {
  test("a shutdown waits for the operations on its node, and for no others", () => {
    const { cluster, end } = site({ resources: WEB + LATE });
    SLOW.start(cluster);
    cluster.machine("node3").shutDown();
    cluster.run(10_000);
    expect([cluster.machine("node3").engine, cluster.world.where("web")]).toEqual([
      null,
      ["node2"],
    ]);
    end();
  });

  test("the DC's shutdown waits for everything", () => {
    const { cluster, end } = site({
      resources: WEB + LATE,
      constraints: on("late", "node2").replace("50", "90"),
    });
    SLOW.start(cluster);
    cluster.machine("node1").shutDown();
    cluster.run(60_000);
    expect(cluster.machine("node1").engine).not.toBeNull();
    end();
    expect(cluster.machine("node1").engine).toBeNull();
  });

  test("meanwhile, other services are still recovered", () => {
    const { cluster, end } = site({
      resources: WEB + LATE,
      constraints: on("late", "node2").replace("50", "90"),
    });
    SLOW.start(cluster);
    cluster.machine("node1").shutDown();
    cluster.run(5_000);
    expect(outageMs(cluster)).toBeLessThan(3_000);
    end();
  });

  test("the DC stops although two unrelated services fail in turns", () => {
    const { cluster } = site({
      resources: WEB + LATE + service("mail", [MONITOR]),
      constraints: on("mail", "node2"),
    });
    for (const [id, node] of [
      ["web", "node3"],
      ["mail", "node2"],
    ] as const) {
      cluster.world.script(`*/${id}/start`, { takesMs: 10_000, lies: true });
      cluster.world.kill(node, id);
      cluster.run(5_000);
    }
    cluster.machine("node1").shutDown();
    cluster.run(25_000);
    expect(cluster.machine("node1").engine).toBeNull();
  });

  test("a shutdown behind a slow stop does not delay what has become free", () => {
    const { cluster, end } = site({
      resources: WEB + LATE + service("next") + service("heavy", PATIENT),
      constraints: `<rsc_order id="o" first="late" then="next"/>${on("next", "node2")}${on("heavy", "node3")}`,
    });
    slowly(cluster, "heavy/stop");
    cluster.world.script("*/late/start", { takesMs: 5_000 });
    setMeta(cluster, "late", { "target-role": "Started" }, 1_000);
    cluster.machine("node3").shutDown();
    cluster.run(6_000);
    expect(cluster.world.where("next")).toEqual(["node2"]);
    end();
    expect(cluster.machine("node3").engine).toBeNull();
  });

  test("a node that lives is not fenced for a role that it is just giving up", () => {
    const ticket =
      '<rsc_ticket id="t" rsc="db-clone" rsc-role="Promoted" ticket="T" loss-policy="fence"/>';
    const { cluster, end } = site({ constraints: ticket });
    const grant = (granted: boolean): void => {
      const input = `<status><tickets><ticket_state id="T" granted="${granted}"/></tickets></status>`;
      cluster.cib("node1", { operation: "modify", scope: "status", allowCreate: true, input });
    };
    grant(true);
    cluster.call("node1", "attributeUpdate", { name: "master-db", value: "10", node: "node3" });
    settle(cluster);
    expect(cluster.world.isPromoted("node3", "db")).toBe(true);
    cluster.world.script("*/db/demote", { takesMs: 10_000 });
    setMeta(cluster, "db", { "target-role": "Unpromoted" }, 2_000);
    grant(false);
    end();
    expect(fenced(cluster)).toEqual([]);
  });

  test("a guest's recovery does not wait for a slow start that comes after it", () => {
    const machine = service(
      "vm",
      [MONITOR],
      pairs("meta_attributes", "m", { "remote-node": "guest" }),
    );
    const outside = ["late", "heavy"].map((id) => on(id, "guest").replace("50", "-INFINITY"));
    const constraints = [on("vm", "node3"), on("heavy", "node3"), on("late", "node2"), ...outside];
    const resources = machine + LATE + service("heavy", PATIENT);
    const cluster = new Site(
      1,
      cibOf({ resources, constraints: constraints.join(""), properties: ON }),
    );
    settle(cluster);
    slowly(cluster, "heavy/start");
    cluster.world.script("*/late/start", { takesMs: 15_000 });
    setMeta(cluster, "late", { "target-role": "Started" }, 1_000);
    cluster.machine("node3").powerOff();
    cluster.run(10_000);
    const { node, clockMs: nowMs } = cluster.machine("node1");
    const [explained] = explainResource(
      schedule(node!.cib, { nowMs, explain: true }).working,
      "vm",
      null,
    );
    expect(explained!.remarks.join()).toContain("the start of late on node2 has to end first");
    cluster.run(10_000);
    expect(cluster.world.where("vm")).toHaveLength(1);
  });

  test("a fencing waits for a migration to its node", () => {
    const migrant = service(
      "late",
      PATIENT,
      pairs("meta_attributes", "m", { "allow-migrate": "true" }),
    );
    const { cluster, end } = site({ resources: WEB + migrant });
    slowly(cluster, "late/migrate_to");
    edit(
      cluster,
      "modify",
      "constraints",
      `<constraints>${on("late", "node3").replace("50", "90")}</constraints>`,
    );
    cluster.machine("node3").powerOff();
    cluster.run(60_000);
    expect(fenced(cluster)).toEqual([]);
    cluster.world.clearScripts();
    end();
    expect(fenced(cluster)).toEqual(["node3"]);
  });
});

test("a remote node whose connection host is lost is connected again beside a slow start", () => {
  const cib = cibOf({
    resources: connectionTo("far1", ['name="monitor" interval="30s"']) + WEB + LATE,
    constraints: on("far1", "node3") + on("web", "node3") + on("late", "node1"),
    properties: ON,
  });
  const cluster = new Site(1, cib);
  settle(cluster);
  SLOW.start(cluster);
  expect(outageMs(cluster, FAULTS["the loss of its node"])).toBeLessThan(15_000);
  cluster.run(5_000);
  expect(status(cluster)).toMatch(/<node_state id="far1"[^>]* in_ccm="true"/);
  expect([fenced(cluster), cluster.world.violations]).toEqual([["node3"], []]);
});

describe("the limits count for all transitions", () => {
  test.each(["batch-limit", "node-action-limit"])("%s", (limit) => {
    const { cluster, begun, end } = site({
      resources: WEB + LATE,
      constraints: on("late", "node3").replace("50", "90"),
      properties: { [limit]: "1" },
    });
    SLOW.start(cluster);
    setMeta(cluster, "web", { "target-role": "Stopped" }, 60_000);
    expect(cluster.log.filter((line) => line.includes("Initiating stop"))).toEqual([]);
    end();
    expect(begun).toEqual(["late start on node3", "web stop on node3"]);
  });
});

describe.each(["true", "false"])(
  "with independent-recovery=%s, a fenced instance is announced",
  (value) => {
    const properties = { "independent-recovery": value };
    const told = (begun: string[]): string[] =>
      begun.filter((line) => line.includes("notify post stop node3")).toSorted();
    const BOTH = ["db notify post stop node3 on node1", "db notify post stop node3 on node2"];
    const fence = (cluster: SimulatedCluster): void => {
      cluster.world.condemned.add("node3");
      cluster.call("node1", "fence", { node: "node3", action: "reboot" });
    };

    test.each([
      ["a power loss", FAULTS["the loss of its node"]],
      ["a fencing by hand", fence],
    ])("after %s during a slow promotion", (_, fault) => {
      const { cluster, begun, end } = site({ properties });
      SLOW.promotion(cluster);
      fault(cluster);
      end();
      expect(told(begun)).toEqual(BOTH);
    });

    test("after a change has aborted the transition that fences", () => {
      const { cluster, begun, end } = site({ properties });
      cluster.world.script("*/db/notify", { takesMs: 15_000 });
      cluster.machine("node3").powerOff();
      // The notification has to wait for this stop, which an abort calls off.
      const ban = on("db-clone", "node2").replace("50", "-INFINITY");
      edit(cluster, "modify", "constraints", `<constraints>${ban}</constraints>`);
      cluster.run(10_000);
      expect(fenced(cluster)).toEqual(["node3"]);
      setMeta(cluster, "late", { "target-role": "Started" }, 1_000);
      end();
      expect(begun).toContainEqual(expect.stringMatching(/notify post stop .*node3.* on node1/));
    });

    test("once after a power loss at rest", () => {
      const { cluster, begun, end } = site({ properties });
      cluster.machine("node3").powerOff();
      cluster.run(20_000);
      end();
      expect(told(begun)).toEqual(BOTH);
    });

    /** The primary is on node3, and node2 is the next choice. */
    function database(setting: Partial<Setting> = {}) {
      const { cluster, begun, end } = site({ ...setting, properties });
      for (const [node, score] of [
        ["node3", "20"],
        ["node2", "10"],
      ] as const)
        cluster.call("node1", "attributeUpdate", { name: "master-db", value: score, node });
      settle(cluster);
      begun.length = 0;
      const onNode2 = (): string[] =>
        begun
          .filter((line) => /^db .* on node2/.test(line))
          .map((line) => line.replace(/^db | node3| on node2/g, ""));
      return { cluster, end, onNode2 };
    }
    /** Whenever node2's agent hears of this, it gives a node attribute a new value. */
    function writesOn(cluster: SimulatedCluster, notice: string): void {
      cluster.world.script("*/db/notify", { takesMs: 1_000 });
      cluster.world.listeners.push(({ node, rc, atMs, meta }) => {
        const heard = `${meta("notify_type")} ${meta("notify_operation")}`;
        if (node !== "node2" || rc !== null || heard !== notice) return;
        const update = { name: "heard", value: String(atMs), node };
        cluster.queue.after(1, () =>
          cluster.machine(node).request("attributeUpdate", update, () => {}),
        );
      });
    }
    const FAILOVER = [
      "notify pre demote",
      "notify post demote",
      "notify pre stop",
      "notify post stop",
      "notify pre promote",
      "promote",
      "notify post promote",
    ];

    test("with its demotion, and before another one is promoted", () => {
      const { cluster, end, onNode2 } = database();
      fence(cluster);
      end();
      expect(onNode2()).toEqual(FAILOVER);
    });

    test("and the promotion follows, although each notification of it changes a node attribute", () => {
      const { cluster, onNode2 } = database();
      writesOn(cluster, "pre promote");
      cluster.machine("node3").powerOff();
      cluster.run(30_000);
      // The second one no longer lists the lost instance.
      expect(onNode2()).toEqual(FAILOVER.toSpliced(4, 0, "notify pre promote"));
    });

    test.each(["pre demote", "post demote", "pre stop", "post stop"])(
      "once, although each notification '%s' changes a node attribute",
      (notice) => {
        const { cluster, onNode2 } = database();
        writesOn(cluster, notice);
        cluster.machine("node3").powerOff();
        cluster.run(30_000);
        expect(onNode2()).toEqual(FAILOVER);
      },
    );

    test.each([2_000, 100])(
      "once, beside a program that writes an attribute every %d ms",
      (everyMs) => {
        const { cluster, onNode2 } = database();
        cluster.world.script("*/db/notify", { takesMs: 3_000 });
        const dc = cluster.machine("node1");
        dc.schedulerLagMs = 300;
        const write = (): void => {
          dc.request(
            "attributeUpdate",
            { name: "load", value: String(cluster.elapsedMs) },
            () => {},
          );
          cluster.queue.after(everyMs, write);
        };
        write();
        cluster.machine("node3").powerOff();
        cluster.run(45_000);
        expect(onNode2()).toEqual(FAILOVER);
      },
    );

    test("not again when an unrelated start of the same transition ends", () => {
      const { cluster, end, onNode2 } = database({
        resources: service("web", PATIENT) + LATE + DB,
      });
      writesOn(cluster, "post demote");
      cluster.world.script("*/web/start", { takesMs: 45_000 });
      cluster.machine("node3").powerOff();
      cluster.run(60_000);
      end();
      expect(onNode2()).toEqual(FAILOVER);
    });
  },
);

test("a failure expires while an unrelated operation is under way", () => {
  const limits = pairs("meta_attributes", "limits", {
    "migration-threshold": "1",
    "failure-timeout": "30s",
  });
  const { cluster, end } = site({ resources: service("web", [MONITOR], limits) + LATE });
  SLOW.start(cluster);
  outageMs(cluster);
  expect(cluster.world.where("web")).not.toEqual(["node3"]);
  cluster.run(40_000);
  expect(cluster.world.where("web")).toEqual(["node3"]);
  end();
});

test("each restart of an instance that keeps failing is announced anew", () => {
  const { cluster, begun } = site({
    resources: WEB + LATE + DB.replace("<operations>", `$&<op id="m" ${MONITOR}/>`),
  });
  cluster.world.script("node2/db/start", { lies: true });
  cluster.world.kill("node2", "db");
  const starts = (): string[] => begun.filter((line) => /(db|pre) start .*on node[12]/.test(line));
  cluster.runUntil(() => starts().length >= 8, 60_000);
  expect(starts().slice(0, 8)).toEqual(
    Array(4).fill(["db notify pre start node2 on node1", "db start on node2"]).flat(),
  );
});
