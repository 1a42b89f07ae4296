import { expect, test } from "bun:test";
import { printXml } from "../../../../internal/foundations/xml/mod.ts";
import { meta, paperCluster, service } from "../../../harness/paper-cluster.ts";
import { absences, BEGIN_MS, operation, records, type Said, stored, timeline } from "./records.ts";

const started = [operation(1, "db_start_0", "b"), operation(2, "web_start_0", "a")];
const lost: Said[] = [
  [13, "[TOTEM ] Token has not been received in 2500 ms"],
  [19, "[TOTEM ] A new membership (1.9) was formed. Members left: 2"],
  [19.1, "Lost b: node is gone"],
];
const recovered: Said[] = [
  [20, "reboot of b by a for pacemaker-controld.9 succeeded"],
  operation(22, "db_start_0", "a"),
];

test("a service is away from when its node fell silent", () => {
  const told = timeline(records("a", [...started, ...lost, ...recovered]));
  expect(absences(told)).toEqual(["db 11-22"]);
  expect(told.outages[0]?.cause).toStartWith("b stopped answering");
  expect(told.outages[0]?.response).toEqual(["fencing (reboot) of b succeeded"]);
});

test("so it is when another member has learnt early that the node has no power", () => {
  const early: Said = [19, "b has been silent for 2000 ms and has no power, according to ipmi"];
  const a = records("a", [...started, ...lost.slice(1), ...recovered]);
  const told = timeline(a, records("c", [early]));
  expect(absences(told)).toEqual(["db 17-22"]);
  expect(told.outages[0]?.cause).toContain("its fence device reported it as powered off");
});

test.each(["Quorum lost (1 members)", "Designated Controller is b"])(
  "what the losing side of a split misses is no outage: %s",
  (more) => {
    const b = records("b", [...started, [19, "Lost a: node is gone"], [19, more]]);
    const told = timeline(b, records("a", [...started, ...lost, ...recovered]));
    expect(absences(told)).toEqual(["db 11-22"]);
    expect(told.outages[0]?.cause).toStartWith("b was cut off");
  },
);

test.each([[recovered], [recovered.slice(1)]])(
  "after a split with no quorum on either side, a service is away from its stop",
  (end) => {
    const alone: Said = [19, "Quorum lost (1 members)"];
    const start = operation(1, "db_start_0", "a");
    const stop = [operation(19.5, "db_stop_0", "a", "began"), operation(19.6, "db_stop_0", "a")];
    const told = timeline(
      records("a", [start, ...lost, alone, ...stop, ...end]),
      records("b", [start, [19, "Lost a: node is gone"], alone]),
    );
    expect(absences(told)).toEqual(["db 19.5-22"]);
    expect(told.outages[0]?.cause).not.toContain("a was cut off");
    expect(told.outages[0]?.remedy.join()).not.toContain("cluster start a");
  },
);

test("a fencing that fails leaves the outage open, and says what to do", () => {
  const told = timeline(
    records("a", [...started, ...lost, [20, "reboot of b for c.9 failed: no device"]]),
  );
  expect(absences(told)).toEqual(["db 11-"]);
  expect(told.outages[0]?.remedy[0]).toContain("pcs stonith confirm b");
});

test("an unfencing that fails is named", () => {
  const failed: Said = [7, "on of b for pacemaker-controld.9 failed"];
  const told = timeline(records("a", [...started, operation(6, "db_stop_0", "b"), failed]));
  expect(told.outages[0]?.response).toEqual(["unfencing of b failed"]);
});

test("a clone is away only without any instance, its promoted role apart", () => {
  const promoted = [operation(3, "db_start_0", "a"), operation(4, "db_promote_0", "b")];
  const said = [...started, ...promoted, ...lost, operation(21, "db_promote_0", "a")];
  expect(absences(timeline(records("a", said)))).toEqual(["db (promoted) 11-21"]);
});

test("what runs in a guest is away when the guest's host dies", () => {
  const cib = paperCluster({
    resources: service("vm", meta("remote-node=guest")) + service("db"),
    constraints: `<rsc_location id="l" rsc="db" node="guest" score="100"/>
      <rsc_location id="m" rsc="vm" node="node2" score="100"/>`,
  });
  const told = timeline({
    ...records("node1", [
      [10, "Lost node2: node is gone"],
      operation(20, "vm_start_0", "node1"),
      operation(21, "guest_start_0", "node1"),
      operation(90, "db_start_0", "guest"),
    ]),
    inputs: [{ file: "pe-input-1.zst", savedMs: BEGIN_MS, xml: printXml(cib) }],
  });
  expect(absences(told).sort()).toEqual(["db 10-90", "guest 10-21", "vm 10-20"]);
  expect(told.outages).toHaveLength(1);
});

test("a live migration and a restart of the engine are no outage", () => {
  const moved = [operation(5, "db_migrate_from_0", "a"), operation(6, "db_stop_0", "b")];
  expect(
    absences(timeline(records("b", [...started, ...moved, [7, "Lost a: engine is gone"]]))),
  ).toEqual([]);
});

test("failures in a row are one outage with the agent's reason, though the log lacks the first start", () => {
  const said = [10, 20].flatMap((s) => [
    operation(s, "my_db_monitor_5000", "b", "failed: Error occurred, reason: disk full"),
    operation(s + 1, "my_db_start_0", "b"),
  ]);
  expect(timeline(records("a", said)).outages).toMatchObject([
    { cause: expect.stringContaining("disk full"), absences: [{ service: "my_db", times: 2 }] },
  ]);
});

test("all nodes lose power: what no probe finds after the boot was away", () => {
  const booted: Said[] = [
    operation(3, "ip_start_0", "a"),
    [50, "Engine of node a (1) started"],
    operation(51, "ip_monitor_0", "a"),
    operation(52, "ip_start_0", "b"),
    operation(55, "web_start_0", "b"),
  ];
  const told = timeline(records("a", [...started, ...booted]));
  expect(absences(told)).toEqual(["web 50-55"]);
  expect(told.outages[0]?.cause).toContain("a power cut?");
});

test("the log of the first release", () => {
  const said: Said[] = [
    [4, "db_monitor_5000 error output [ ocf-exit-reason:disk full ]"],
    [5, "Result of db_monitor_5000 on a: 1 (expected 0), not awaited"],
    [6, "Initiating start operation db_start_0 on a"],
    [8, "Initiating monitor operation db_monitor_5000 on a"],
  ];
  const told = timeline(records("a", said));
  expect(absences(told)).toEqual(["db 5-8"]);
  expect(told.outages[0]?.cause).toContain("disk full");
});

test("who banned a group, and how to take it back; a damaged input costs only itself", () => {
  const cib = (epoch: number, constraint: string): string =>
    `<cib admin_epoch="0" epoch="${epoch}"><configuration><resources><group id="shop"><primitive id="db"/></group>
    </resources><constraints>${constraint}</constraints></configuration></cib>`;
  const told = timeline({
    ...records("a", [
      ...started,
      [5, "Configuration 0.2.0 by night on b"],
      operation(6, "db_stop_0", "b", "began"),
    ]),
    history: [{ file: "cib-1.raw", savedMs: BEGIN_MS, xml: cib(1, "") }],
    cib: cib(2, '<rsc_location id="cli-ban-shop-on-b" rsc="shop" node="b" score="-INFINITY"/>'),
    inputs: [{ file: "pe-input-3.zst", savedMs: BEGIN_MS, xml: "<cib" }],
  });
  expect(absences(told)).toEqual(["shop 6-"]);
  expect(told.outages[0]?.cause).toContain("night on b banned shop from b");
  expect(told.outages[0]?.remedy[0]).toContain("'pcs resource clear shop b'");
  expect(told.remarks.join()).toContain("pe-input-3.zst of a is damaged");
});

test("a node's health is named as the cause", () => {
  const input = (s: number, color: string) => {
    const cib = paperCluster({
      resources: service("db"),
      properties: "stonith-enabled=false node-health-strategy=migrate-on-red",
      event: (copy) => copy.setAttribute("node1", "#health-cpu", color),
    });
    return { file: `pe-input-${s}.zst`, savedMs: BEGIN_MS + s * 1000, xml: printXml(cib) };
  };
  const told = timeline({
    ...records("node1", [operation(101, "db_stop_0", "node1", "began")]),
    inputs: [input(1, "green"), input(100, "red")],
  });
  expect(told.outages[0]?.cause).toBe("#health-cpu on node1 went from green to red");
  expect(told.outages[0]?.remedy[0]).toContain(
    "set #health-cpu by hand, check what that attribute measures on node1",
  );
});

test("a move is not blamed on the promotion score of another resource", () => {
  const input = (s: number, standby: string) => {
    const cib = paperCluster({
      resources: service("web"),
      event: (copy) => copy.setAttribute("node1", "standby", standby),
    });
    return { file: `pe-input-${s}.zst`, savedMs: BEGIN_MS + s * 1000, xml: printXml(cib) };
  };
  const { events = [] } = stored("node1", [
    [20, { kind: "attribute-changed", node: "node1", name: "master-db", from: "1000", to: "-1" }],
  ]);
  const told = timeline({
    ...records("node1", [operation(22, "web_stop_0", "node1", "began")]),
    inputs: [input(1, "off"), input(21, "on")],
    events,
  });
  expect(told.outages[0]?.cause).toBe("standby on node1 went from off to on");
});

test.each(["box-podman-0", "box-0", "box-ip-10.0.0.1", "guest"])(
  "what the cluster adds to the configured resources is not taken for deleted: %s",
  (id) => {
    const told = timeline({
      ...records("a", [operation(5, `${id}_monitor_5000`, "a", "failed: Error occurred")]),
      cib: `<cib epoch="1"><configuration><resources><bundle id="box"/>
        ${service("vm", meta("remote-node=guest"))}</resources></configuration></cib>`,
    });
    expect(told.outages[0]?.remedy.at(-1)).toContain(`pcs resource explain ${id}`);
  },
);

test("the same fault much later is another outage, though a service has stayed away", () => {
  const dies = (s: number): Said[] => [
    operation(s, "db_start_0", "b"),
    operation(s + 1, "db_stop_0", "a"),
    [s + 10, "Lost b: node is gone"],
    operation(s + 12, "db_start_0", "a"),
  ];
  const said = [operation(1, "pinned_start_0", "b"), ...dies(10), ...dies(400)];
  expect(absences(timeline(records("a", said))).sort()).toEqual([
    "db 20-22",
    "db 410-412",
    "pinned 20-",
  ]);
});

test("a monitor of the stopped role is no sign that the service runs there", () => {
  const watched = operation(3, "db_monitor_11000", "c", "ended: Not running");
  const said = [...started, watched, ...lost, ...recovered];
  expect(absences(timeline(records("a", said)))).toEqual(["db 11-22"]);
});

test("a monitor that warns of the promoted instance has found it promoted", () => {
  const said = [
    ...started,
    operation(3, "db_start_0", "a"),
    operation(4, "db_monitor_0", "b", "ended: Service is promoted but might fail soon"),
    ...lost,
    operation(21, "db_promote_0", "a"),
  ];
  expect(absences(timeline(records("a", said)))).toEqual(["db (promoted) 11-21"]);
});

test("a disabled master of an old configuration has its remedy", () => {
  const history = ["Started", "Stopped"].map((role, epoch) => ({
    file: `cib-${epoch}.raw`,
    savedMs: BEGIN_MS + epoch * 10_000,
    xml: `<cib epoch="${epoch}"><configuration><resources><master id="ms"><primitive id="db"/>
      ${meta(`target-role=${role}`)}</master></resources></configuration></cib>`,
  }));
  const disabled: Said[] = [
    [10, "Configuration 0.1.0 by ann on a"],
    operation(11, "db_stop_0", "b"),
  ];
  const { outages } = timeline({ ...records("a", [...started, ...disabled]), history });
  expect(outages[0]?.remedy[0]).toContain("'pcs resource enable ms'");
});
