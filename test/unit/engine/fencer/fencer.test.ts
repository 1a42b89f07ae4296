import { describe, expect, test } from "bun:test";
import { parseXml } from "../../../../internal/foundations/xml/mod.ts";
import { bad, Cluster, cib, device, HOSTS, INFO, ok } from "./stage.ts";

describe("one device", () => {
  test("a request ends with a reply, and all nodes hear it in their history", () => {
    const cluster = new Cluster(cib(device("ipmi", HOSTS)));
    cluster.fence("n1");
    expect(cluster.runs).toHaveLength(1);
    const run = cluster.answer(ok);
    expect(run).toMatchObject({ node: "n1", agent: "fence_test", timeoutMs: 60_000 });
    expect(run.stdin).toBe("action=reboot\nnodename=n3\nplug=n3\nip=10.0.0.1\n");
    expect(cluster.replies).toMatchObject([{ exitStatus: 0, delegate: "n1", requestId: "r0" }]);
    expect(cluster.notices.map(({ node, byUs }) => [node, byUs])).toEqual([
      ["n1", true],
      ["n2", false],
      ["n3", false],
    ]);
    for (const fencer of cluster.fencers.values()) {
      expect(fencer.history(null)).toMatchObject([{ target: "n3", state: "done", origin: "n1" }]);
    }
    // Only the regular check of each node's neighbour is left.
    expect([...cluster.timers.values()].map(({ id }) => id)).toEqual(
      Array(3).fill("f:power-check"),
    );
  });

  test("a parameter under a date rule has the value of the moment, on every node", () => {
    const later = `<instance_attributes id="later" score="9">
      <rule id="r"><date_expression id="d" operation="gt" start="1970-01-02"/></rule>
      <nvpair id="later-ip" name="ip" value="10.0.0.2"/></instance_attributes></primitive>`;
    const cluster = new Cluster(cib(device("ipmi", HOSTS).replace("</primitive>", later)));
    cluster.fence("n3");
    expect(cluster.answer(ok).stdin).toContain("ip=10.0.0.1");
    cluster.now += 2 * 86_400_000;
    cluster.fence("n3");
    expect(cluster.answer(ok).stdin).toContain("ip=10.0.0.2");
  });

  test("the target does not fence itself while others can", () => {
    const cluster = new Cluster(cib(device("ipmi", HOSTS)));
    cluster.fence("n3");
    expect(cluster.answer(ok).node).toBe("n1");
  });

  test("who asks to be fenced does not live to hear of it: another node leads", () => {
    const cluster = new Cluster(cib(device("ipmi", HOSTS)));
    cluster.fence("n3", { delayMs: 4000 });
    cluster.fire(/delay/);
    cluster.membership(["n1", "n2"]);
    cluster.answer(ok);
    for (const name of ["n1", "n2"]) {
      const history = cluster.fencers.get(name)!.history(null);
      expect(history).toMatchObject([{ target: "n3", state: "done", origin: "n1" }]);
    }
  });

  test("alone, it leads its own fencing", () => {
    const cluster = new Cluster(cib(device("ipmi", HOSTS)), ["n3"]);
    cluster.fence("n3");
    expect(cluster.answer(ok).node).toBe("n3");
    expect(cluster.replies).toMatchObject([{ exitStatus: 0, delegate: "n3" }]);
  });

  test("parameters: host map, argument, action, timeout, retries", () => {
    const parameters = {
      pcmk_host_map: "n1:17;n3:19",
      pcmk_host_argument: "port",
      pcmk_reboot_action: "off",
      pcmk_reboot_timeout: "90s",
      pcmk_reboot_retries: "3",
    };
    const cluster = new Cluster(cib(device("ipmi", parameters)), ["n1"]);
    cluster.fence("n1");
    for (let i = 0; i < 3; i++) {
      const run = cluster.answer(bad);
      expect(run.stdin).toBe("action=off\nnodename=n3\nport=19\n");
      expect(run.timeoutMs).toBe(90_000 - 1_010 * i);
    }
    expect(cluster.runs).toEqual([]);
    expect(cluster.replies).toMatchObject([{ exitStatus: 1, reason: "Unable to connect" }]);
    expect(cluster.fencers.get("n1")!.history("n3")).toMatchObject([{ state: "failed" }]);
  });

  test("no device: said as such", () => {
    const cluster = new Cluster(cib(device("ipmi", { pcmk_host_list: "other" })));
    cluster.fence("n1");
    expect(cluster.replies).toMatchObject([{ exitStatus: 105, status: 10 }]);
  });

  test("another node tries when one fails, or leaves while it tries", () => {
    const cluster = new Cluster(cib(device("ipmi", { ...HOSTS, pcmk_reboot_retries: "1" })));
    cluster.fence("n1");
    expect(cluster.answer(bad).node).toBe("n1");
    expect(cluster.runs[0]!.node).toBe("n2");
    cluster.membership(["n1", "n3"]);
    expect(cluster.replies).toMatchObject([{ exitStatus: 1 }]);
  });

  test("an agent without reboot turns off, and not on again", () => {
    const cluster = new Cluster(cib(device("pdu", HOSTS)), ["n1"]);
    cluster.info = { ...INFO, actions: ["on", "off", "monitor"] };
    cluster.fence("n1");
    expect(cluster.answer(ok).stdin).toContain("action=off\n");
    expect(cluster.runs).toEqual([]);
    expect(cluster.replies).toMatchObject([{ exitStatus: 0 }]);
  });

  test("delays: base, random part, what was asked for; -1 turns them off", () => {
    const parameters = { ...HOSTS, pcmk_delay_base: "n3:5s;n2:1s", pcmk_delay_max: "10s" };
    const cluster = new Cluster(cib(device("ipmi", parameters)), ["n1"]);
    cluster.fence("n1", { delayMs: 1000 });
    expect(cluster.runs).toEqual([]);
    const delay = [...cluster.timers.values()].find((timer) => timer.id.startsWith("f:delay"));
    expect(delay?.delayMs).toBe(1000 + 5000 + (2500 % 5001));
    cluster.fire(/delay/);
    cluster.answer(ok);
    cluster.fence("n1", { delayMs: -1 });
    expect(cluster.runs).toHaveLength(1);
  });
});

describe("delays", () => {
  const delayOf = (cluster: Cluster): number | undefined =>
    [...cluster.timers.values()].find((timer) => timer.id.startsWith("f:delay"))?.delayMs;

  test("a base above the maximum counts as the maximum", () => {
    const parameters = { ...HOSTS, pcmk_delay_base: "10s", pcmk_delay_max: "4s" };
    const cluster = new Cluster(cib(device("ipmi", parameters)), ["n1"]);
    cluster.fence("n1");
    expect(delayOf(cluster)).toBe(4000);
  });

  test("what was asked for delays the first device alone; each has its own delays", () => {
    const devices =
      device("a", HOSTS) + device("b", { ...HOSTS, pcmk_delay_base: "2s" }, "fence_other");
    const topology =
      '<fencing-topology><fencing-level id="l1" target="n3" index="1" devices="a"/>' +
      '<fencing-level id="l2" target="n3" index="2" devices="b"/></fencing-topology>';
    for (const [asked, first, second] of [
      [5000, 5000, 2000],
      [-1, undefined, undefined],
    ] as const) {
      const cluster = new Cluster(cib(devices, topology), ["n1"]);
      cluster.fence("n1", { delayMs: asked });
      expect(delayOf(cluster)).toBe(first as number);
      if (first !== undefined) cluster.fire(/delay/);
      cluster.answer(bad);
      cluster.answer(bad);
      expect(delayOf(cluster)).toBe(second as number);
    }
  });
});

describe("watchdogs", () => {
  const property = (value: string): string =>
    '<crm_config><cluster_property_set id="o"><nvpair id="o-w" name="stonith-watchdog-timeout" ' +
    `value="${value}"/></cluster_property_set></crm_config>`;
  const withWatchdog = (value: string, resources = "", rest = "") => {
    const parsed = parseXml(
      `<cib><configuration>${property(value)}<nodes/><resources>${resources}</resources>${rest}` +
        "</configuration></cib>",
    );
    if (!parsed.ok) throw new Error(parsed.error.message);
    return parsed.value;
  };

  test("without a device the target is waited for, and told to let itself be reset", () => {
    const cluster = new Cluster(withWatchdog("10s"), ["n1", "n2", "n3"], 5000);
    cluster.fence("n1");
    expect(cluster.out).toEqual([{ node: "n3", effect: "self-fence" }]);
    expect(cluster.replies).toEqual([]);
    expect([...cluster.timers.values()].find(({ id }) => id.includes("watchdog"))?.delayMs).toBe(
      10_000,
    );
    cluster.fire(/watchdog/);
    expect(cluster.replies).toMatchObject([{ exitStatus: 0, delegate: null }]);
  });

  test("a negative timeout is twice the device's; 0 turns it off", () => {
    const automatic = new Cluster(withWatchdog("-1"), ["n1", "n2", "n3"], 5000);
    automatic.fence("n1");
    expect([...automatic.timers.values()].some(({ delayMs }) => delayMs === 10_000)).toBe(true);
    const off = new Cluster(withWatchdog("0"), ["n1", "n2", "n3"], 5000);
    off.fence("n1");
    expect(off.replies).toMatchObject([{ exitStatus: 105 }]);
  });

  test("a node without a watchdog, or with one that is too slow, must not take part", () => {
    expect(new Cluster(withWatchdog("10s"), ["n1"]).out).toEqual([{ node: "n1", effect: "unfit" }]);
    expect(new Cluster(withWatchdog("10s"), ["n1"], 15_000).out).toHaveLength(1);
    expect(new Cluster(withWatchdog("10s"), ["n1"], 10_000).out).toEqual([]);
  });

  test("a device that works is preferred; after one that fails the topology still ends there", () => {
    const topology =
      '<fencing-topology><fencing-level id="l1" target="n3" index="1" devices="ipmi"/></fencing-topology>';
    const document = withWatchdog("10s", device("ipmi", HOSTS), topology);
    const works = new Cluster(document, ["n1"], 5000);
    works.fence("n1");
    works.answer(ok);
    expect(works.replies).toMatchObject([{ exitStatus: 0, delegate: "n1" }]);
    const broken = new Cluster(document, ["n1"], 5000);
    broken.fence("n1");
    broken.answer(bad);
    broken.answer(bad);
    broken.fire(/watchdog/);
    expect(broken.replies).toMatchObject([{ exitStatus: 0, delegate: null }]);
  });

  test("without a topology too, it follows a device that fails", () => {
    const cluster = new Cluster(withWatchdog("10s", device("ipmi", HOSTS)), ["n1"], 5000);
    cluster.fence("n1");
    cluster.answer(bad);
    cluster.answer(bad);
    expect(cluster.replies).toEqual([]);
    cluster.fire(/watchdog/);
    expect(cluster.replies).toMatchObject([{ exitStatus: 0, delegate: null }]);
  });

  test("fence_watchdog says who fences itself, and can stand in a level", () => {
    const watchdog = device("watchdog", { pcmk_host_list: "n2" }, "fence_watchdog");
    const topology =
      '<fencing-topology><fencing-level id="l1" target="n2" index="1" devices="watchdog"/></fencing-topology>';
    const cluster = new Cluster(withWatchdog("10s", watchdog, topology), ["n1", "n2", "n3"], 5000);
    expect(cluster.fencers.get("n1")!.devices("n2")).toEqual(["watchdog"]);
    cluster.fence("n1");
    expect(cluster.replies).toMatchObject([{ exitStatus: 105 }]);
    cluster.fence("n1", { target: "n2" });
    cluster.fire(/watchdog/);
    expect(cluster.replies.at(-1)).toMatchObject([{ exitStatus: 0 }][0]!);
  });

  test("a node that fence_watchdog leaves out needs no watchdog", () => {
    const watchdog = device("watchdog", { pcmk_host_list: "n2" }, "fence_watchdog");
    const cluster = new Cluster(withWatchdog("10s", watchdog), ["n1", "n2"]);
    expect(cluster.out).toEqual([{ node: "n2", effect: "unfit" }]);
  });

  test("an empty list of fence_watchdog leaves nobody out", () => {
    const watchdog = device("watchdog", { pcmk_host_list: "" }, "fence_watchdog");
    const cluster = new Cluster(withWatchdog("10s", watchdog), ["n1"], 5000);
    expect(cluster.fencers.get("n1")!.devices("n3")).toEqual(["watchdog"]);
  });

  test.each([
    ["watchdog", 0],
    ["wd", 1],
  ])("the start of a fence_watchdog named %s gives %d", (id, code) => {
    const agent = "fence_watchdog";
    const cluster = new Cluster(withWatchdog("10s", device(id, {}, agent)), ["n1"], 5000);
    const start = { run: "x1", device: id, agent, parameters: {}, timeoutMs: 20_000 };
    cluster.send("n1", { type: "device", operation: "register", ...start });
    expect(cluster.done).toMatchObject([{ outcome: { code } }]);
  });

  test("a level with the watchdog unfences by its other devices", () => {
    const topology =
      '<fencing-topology><fencing-level id="l1" target="n3" index="1" devices="disk,watchdog"/></fencing-topology>';
    const cluster = new Cluster(withWatchdog("10s", device("disk", HOSTS), topology), ["n1"], 5000);
    cluster.fence("n1", { action: "on" });
    expect(cluster.answer(ok).stdin).toContain("action=on\n");
    expect(cluster.replies).toMatchObject([{ exitStatus: 0 }]);
  });

  test("nothing is waited for to turn a node on", () => {
    const cluster = new Cluster(withWatchdog("10s"), ["n1", "n2", "n3"], 5000);
    cluster.fence("n1", { action: "on" });
    expect(cluster.replies).toMatchObject([{ exitStatus: 105 }]);
  });
});

describe("what a device can fence", () => {
  test("names of hosts are compared without regard to case", () => {
    const parameters = { pcmk_host_map: "N3:Plug7;n2:8", ip: "10.0.0.1" };
    const cluster = new Cluster(cib(device("ipmi", parameters)), ["n1"]);
    cluster.fence("n1");
    expect(cluster.answer(ok).stdin).toContain("plug=Plug7\n");
  });

  test("a device whose list never worked is asked for the target's status", () => {
    const cluster = new Cluster(cib(device("pdu", { ip: "10.0.0.1" })), ["n1"]);
    cluster.fence("n1");
    cluster.answer(bad);
    expect(cluster.answer(bad).stdin).toContain("action=list\n");
    expect(cluster.replies).toMatchObject([{ exitStatus: 105 }]);
    cluster.fence("n1");
    expect(cluster.answer({ ...ok, code: 2 }).stdin).toContain("action=status\n");
    cluster.answer({ ...ok, code: 2 });
    expect(cluster.answer(ok).stdin).toContain("action=reboot\n");
    expect(cluster.replies.at(-1)).toMatchObject({ exitStatus: 0 });
  });

  test("a list that failed before the agent's meta-data was known decides nothing", () => {
    const cluster = new Cluster(cib(device("kdump", {}, "fence_kdump")), ["n1"]);
    cluster.info = null;
    cluster.fence("n1");
    cluster.answer(bad);
    cluster.answer(bad);
    cluster.info = { ...INFO, actions: ["off", "monitor", "metadata"] };
    cluster.fence("n1");
    expect(cluster.answer(ok).stdin).toContain("action=off\n");
  });

  test("dynamic lists are asked for and believed for a while", () => {
    const cluster = new Cluster(cib(device("virt", {})), ["n1"]);
    cluster.fence("n1");
    expect(cluster.runs[0]!.stdin).toBe("action=list\n");
    cluster.answer({ ...ok, stdout: "n2,\nn3,on\n" });
    expect(cluster.answer(ok).stdin).toContain("action=reboot");
    cluster.fence("n1", { target: "n9" });
    expect(cluster.replies.at(-1)).toMatchObject({ exitStatus: 105 });
    cluster.now += 61_000;
    cluster.fence("n1");
    expect(cluster.runs[0]!.stdin).toBe("action=list\n");
  });

  test("banned, disabled and foreign devices are not used", () => {
    const location =
      '<constraints><rsc_location id="l" rsc="a" node="n1" score="-INFINITY"/></constraints>';
    const disabled = device("b", HOSTS).replace(
      "</primitive>",
      '<meta_attributes id="m"><nvpair id="mt" name="target-role" value="Stopped"/>' +
        "</meta_attributes></primitive>",
    );
    const dummy = '<primitive id="c" class="ocf" provider="pacemaker" type="Dummy"/>';
    const cluster = new Cluster(cib(device("a", HOSTS) + disabled + dummy, location), ["n1", "n2"]);
    expect(cluster.fencers.get("n1")!.devices(null)).toEqual([]);
    expect(cluster.fencers.get("n2")!.devices("n1")).toEqual(["a"]);
  });
});

describe("topology", () => {
  const topology = (levels: string) => `<fencing-topology>${levels}</fencing-topology>`;
  const two = device("a", HOSTS) + device("b", HOSTS) + device("c", HOSTS);

  test("all devices of a level: off each, then on each; the next level when one fails", () => {
    const levels =
      '<fencing-level id="1" target="n3" index="2" devices="c"/>' +
      '<fencing-level id="2" target="n3" index="1" devices="a,b"/>';
    const cluster = new Cluster(cib(two, topology(levels)), ["n1"]);
    cluster.fence("n1");
    const actions = () => cluster.answer(ok).stdin.split("\n")[0];
    expect([actions(), actions(), actions(), actions()]).toEqual([
      "action=off",
      "action=off",
      "action=on",
      "action=on",
    ]);
    expect(cluster.replies).toMatchObject([{ exitStatus: 0 }]);
    cluster.fence("n1");
    cluster.answer(ok);
    cluster.answer(bad);
    cluster.answer(bad);
    expect(cluster.answer(ok).stdin).toContain("action=reboot");
    expect(cluster.replies.at(-1)).toMatchObject({ exitStatus: 0 });
  });

  test("levels by pattern and by attribute", () => {
    const nodes =
      '<nodes><node id="3" uname="n3"><instance_attributes id="x">' +
      '<nvpair id="y" name="rack" value="1"/></instance_attributes></node></nodes>';
    const levels =
      '<fencing-level id="1" target-attribute="rack" target-value="1" index="1" devices="b"/>' +
      '<fencing-level id="2" target-pattern="^n[12]$" index="1" devices="c"/>';
    const document = cib(two, nodes + topology(levels));
    document.first("configuration")!.first("nodes")!.remove();
    const cluster = new Cluster(document, ["n1"]);
    cluster.fence("n1", { target: "n2" });
    cluster.answer(ok);
    cluster.fence("n1");
    cluster.answer(ok);
    expect(cluster.replies.map((reply) => reply.exitStatus)).toEqual([0, 0]);
  });
});

describe("unfencing", () => {
  test("every device that unfences by itself is needed, on the target where it says so", () => {
    const devices = device("ipmi", HOSTS) + device("scsi", HOSTS) + device("san", HOSTS);
    const cluster = new Cluster(cib(devices));
    cluster.info = { ...INFO, automaticUnfence: true, onTarget: true };
    cluster.fence("n1", { action: "on" });
    expect(cluster.answer(ok)).toMatchObject({ node: "n3" });
    expect(cluster.answer(ok)).toMatchObject({ node: "n3" });
    expect(cluster.replies).toEqual([]);
    expect(cluster.answer(ok)).toMatchObject({ node: "n3" });
    expect(cluster.replies).toMatchObject([{ exitStatus: 0 }]);
  });

  test("every device with provides=unfencing is needed, and no other", () => {
    const fabric = (id: string) =>
      device(id, { ...HOSTS, ip: id }).replace(
        "</primitive>",
        `<meta_attributes id="${id}-m"><nvpair id="${id}-p" name="provides" value="unfencing"/>
        </meta_attributes></primitive>`,
      );
    const cluster = new Cluster(cib(device("ipmi", HOSTS) + fabric("san1") + fabric("san2")));
    cluster.fence("n1", { action: "on" });
    expect(cluster.answer(ok).stdin).toContain("ip=san1");
    expect(cluster.answer(ok).stdin).toContain("ip=san2");
    expect(cluster.replies).toMatchObject([{ exitStatus: 0 }]);
  });

  test("an agent that is not known yet is waited for", () => {
    const cluster = new Cluster(cib(device("scsi", HOSTS)), ["n1", "n3"]);
    cluster.info = null;
    cluster.fence("n1", { action: "on" });
    expect(cluster.runs).toEqual([]);
    cluster.info = { ...INFO, automaticUnfence: true, onTarget: true };
    cluster.fire(/f:info/);
    cluster.fire(/f:info/);
    expect(cluster.answer(ok)).toMatchObject({ node: "n3" });
    expect(cluster.replies).toMatchObject([{ exitStatus: 0 }]);
  });

  test("one of the others will do when no device unfences by itself", () => {
    const cluster = new Cluster(cib(device("a", HOSTS) + device("b", HOSTS)));
    cluster.fence("n1", { action: "on" });
    cluster.answer(ok);
    expect(cluster.runs).toEqual([]);
    expect(cluster.replies).toMatchObject([{ exitStatus: 0 }]);
  });
});

describe("requests together", () => {
  test("a second request for the same joins the first, from whichever node", () => {
    const cluster = new Cluster(cib(device("ipmi", HOSTS)));
    cluster.fence("n1", { requestId: "a" });
    cluster.fence("n2", { requestId: "b" });
    expect(cluster.runs).toHaveLength(1);
    cluster.answer(ok);
    expect(cluster.replies.map((reply) => reply.requestId)).toEqual(["a", "b"]);
    expect(cluster.fencers.get("n2")!.history(null)).toHaveLength(1);
  });

  test("a node that has not heard of the first request keeps no operation for the second", () => {
    const cluster = new Cluster(cib(device("ipmi", HOSTS)));
    cluster.membership(["n1", "n2"]);
    cluster.fence("n1", { requestId: "a" });
    // The second request reaches n3 before the history does.
    cluster.members = ["n1", "n2", "n3"];
    cluster.fence("n2", { requestId: "b" });
    cluster.answer(ok);
    expect(cluster.fencers.get("n3")!.isFencing("n3")).toBe(false);
  });

  test("the leader's death is a failure for who joined it", () => {
    const cluster = new Cluster(cib(device("ipmi", HOSTS)));
    cluster.fence("n1", { requestId: "a" });
    cluster.fence("n2", { requestId: "b" });
    cluster.membership(["n2"]);
    expect(cluster.replies).toMatchObject([{ requestId: "b", exitStatus: 1 }]);
    cluster.fence("n2", { requestId: "c" });
    expect(cluster.runs.at(-1)!.node).toBe("n2");
  });

  test("a recent success counts within the tolerance", () => {
    const cluster = new Cluster(cib(device("ipmi", HOSTS)));
    cluster.fence("n1");
    cluster.answer(ok);
    cluster.now += 4000;
    cluster.fence("n2", { toleranceMs: 5000, requestId: "t" });
    expect(cluster.replies.at(-1)).toMatchObject({ requestId: "t", exitStatus: 0 });
    expect(cluster.runs).toEqual([]);
  });
});

describe("clocks", () => {
  test.each([
    ["the first node's clock is ahead", { n1: 3_600_000 }, {}],
    ["the first node's clock is behind", { n1: -600_000 }, {}],
    ["the own clock is set back", {}, { n2: -600_000 }],
    ["the own clock is set forward", {}, { n2: 600_000 }],
  ])("the tolerance is a duration when %s", (_, before, after) => {
    const cluster = new Cluster(cib(device("ipmi", HOSTS)));
    cluster.aheadMs = before;
    cluster.fence("n1");
    cluster.answer(ok);
    cluster.aheadMs = after;
    for (const runs of [0, 1]) {
      cluster.now += 4000;
      cluster.fence("n2", { toleranceMs: 5000 });
      expect(cluster.runs).toHaveLength(runs);
    }
  });

  test("a newcomer takes no fencing for recent by another node's date", () => {
    const document = cib(device("ipmi", HOSTS));
    const cluster = new Cluster(document, ["n1"]);
    cluster.aheadMs = { n1: 3_600_000 };
    cluster.fence("n1");
    cluster.answer(ok);
    cluster.now += 60_000;
    cluster.add("n2", document);
    cluster.membership(["n1", "n2"]);
    cluster.fence("n2", { toleranceMs: 5000 });
    expect(cluster.runs).toHaveLength(1);
  });

  test("a device's rules go by local time", () => {
    const rule =
      '<rule id="r"><date_expression id="e" operation="date_spec">' +
      '<date_spec id="s" hours="8"/></date_expression></rule>';
    const document = cib(device("ipmi", HOSTS).replace("<nvpair", `${rule}<nvpair`));
    const cluster = new Cluster(document, ["n1"]);
    expect(cluster.fencers.get("n1")!.devices("n3")).toEqual([]);
    cluster.offset = 8 * 3600;
    cluster.send("n1", { type: "cib", cib: document });
    expect(cluster.fencers.get("n1")!.devices("n3")).toEqual(["ipmi"]);
  });
});

describe("history", () => {
  test("a human's word, sync to newcomers, cleanup everywhere", () => {
    const document = cib(device("ipmi", HOSTS));
    const cluster = new Cluster(document, ["n1", "n2"]);
    cluster.send("n1", {
      type: "confirm",
      requestId: "h",
      target: "n3",
      client: "stonith_admin.7",
    });
    cluster.deliver();
    expect(cluster.replies).toMatchObject([{ requestId: "h", exitStatus: 0, delegate: "a human" }]);
    cluster.add("n3", document);
    cluster.membership(["n1", "n2", "n3"]);
    expect(cluster.fencers.get("n3")!.history(null)).toMatchObject([{ delegate: "a human" }]);
    cluster.send("n2", { type: "history-cleanup", target: null });
    cluster.deliver();
    for (const fencer of cluster.fencers.values()) expect(fencer.history(null)).toEqual([]);
  });
});

describe("devices as resources", () => {
  test("start registers and monitors; a monitored device is preferred", () => {
    const cluster = new Cluster(cib(device("a", HOSTS)));
    const event = {
      type: "device",
      device: "a",
      agent: "fence_test",
      parameters: HOSTS,
      timeoutMs: 20_000,
    } as const;
    cluster.send("n2", { ...event, run: "x1", operation: "register" });
    expect(cluster.answer(ok).stdin).toBe("action=monitor\nip=10.0.0.1\n");
    expect(cluster.done[0]).toMatchObject({ run: "x1", outcome: { outcome: "exited", code: 0 } });
    cluster.fence("n1");
    expect(cluster.answer(ok).node).toBe("n2");
    cluster.send("n2", { ...event, run: "x2", operation: "monitor" });
    cluster.answer(bad);
    cluster.answer(bad);
    expect(cluster.done[1]).toMatchObject({ outcome: { code: 1, error: "Unable to connect" } });
    cluster.send("n2", { ...event, device: "gone", run: "x3", operation: "monitor" });
    expect(cluster.done[2]).toMatchObject({ outcome: { outcome: "failed", errno: "ENODEVICE" } });
  });

  test("one action at a time, fencing before monitors", () => {
    const cluster = new Cluster(cib(device("a", HOSTS)), ["n1"]);
    const event = { type: "device", device: "a", agent: "", parameters: {} } as const;
    for (const run of ["x1", "x2"]) {
      cluster.send("n1", { ...event, run, operation: "monitor", timeoutMs: 20_000 });
    }
    cluster.fence("n1");
    expect(cluster.runs).toHaveLength(1);
    cluster.answer(ok);
    expect(cluster.answer(ok).stdin).toContain("action=reboot");
    expect(cluster.answer(ok).stdin).toContain("action=monitor");
  });
});

describe("a head start for the other side of a split", () => {
  const off = { ...ok, code: 2 };
  const of = (id: string, more = {}): string => device(id, { pcmk_host_list: "n3", ...more });

  function split(devices: string): Cluster {
    const cluster = new Cluster(cib(devices), ["n1"]);
    cluster.fence("n1", {}, true);
    return cluster;
  }

  /** The devices have said "on" while n3 was a member. */
  function splitAfterCheck(devices: string): Cluster {
    const cluster = new Cluster(cib(devices), ["n1", "n3"]);
    cluster.fire(/power-check/);
    while (cluster.runs.length > 0) cluster.answer(ok);
    cluster.membership(["n1"]);
    cluster.fence("n1", {}, true);
    return cluster;
  }

  test("ends when all devices say that it has no power", () => {
    const cluster = splitAfterCheck(of("left") + of("right"));
    cluster.answer(off);
    cluster.answer(ok);
    expect(cluster.runs).toEqual([]);
    cluster.fire(/:ask/);
    cluster.answer(off);
    expect(cluster.answer(off).stdin).toContain("action=status");
    expect(cluster.answer(ok).stdin).toContain("action=reboot");
  });

  test.each([
    ["has never said 'on'", () => split(of("board"))],
    ["the power check may not ask", () => splitAfterCheck(of("board", { missing_as_off: "1" }))],
  ])("is not ended by a device that %s", (_, make) => {
    const cluster = make();
    while (cluster.runs.length > 0) expect(cluster.answer(off).stdin).toContain("action=monitor");
    expect(cluster.replies).toEqual([]);
  });

  test("with SBD, the sender's wait does not count", () => {
    const disk = device("disk", { pcmk_host_list: "n3", pcmk_reboot_timeout: "60" }, "fence_sbd");
    const cluster = new Cluster(cib(disk), ["n1"]);
    cluster.fence("n1");
    cluster.answer({ ...ok, runMs: 10_500 });
    cluster.fence("n1", {}, true);
    expect([...cluster.timers.values()].map(({ delayMs }) => delayMs)).toEqual([8_000]);
  });

  test.each([
    [{}, 0, 20_000],
    [{}, 12_000, 41_000],
    [{ pcmk_reboot_timeout: "40s" }, 0, 45_000],
    [{ power_timeout: "900" }, 0, 120_000],
  ])("with %j and a status of %d ms it lasts %d ms", (more, runMs, lastsMs) => {
    const cluster = split(of("board", more));
    const began = cluster.now;
    cluster.answer({ ...ok, runMs });
    while (cluster.runs.length === 0) cluster.fire(/head-start:\d+$/);
    expect(cluster.now - began).toBe(lastsMs);
  });

  test("there is none where one device has a delay", () => {
    const cluster = split(of("board") + device("own", { pcmk_host_list: "n1", delay: "5" }));
    expect(cluster.answer(ok).stdin).toContain("action=reboot");
  });

  test("an administrator's word ends it", () => {
    const cluster = split(of("board"));
    cluster.send("n1", { type: "confirm", requestId: "word", target: "n3", client: "admin" });
    cluster.deliver();
    expect(cluster.replies.map(({ exitStatus }) => exitStatus)).toEqual([0, 0]);
    expect(cluster.timers.size).toBe(0);
  });
});

describe("a device's parameters", () => {
  function fencing(parameters: Record<string, string>): Cluster {
    const cluster = new Cluster(cib(device("board", { pcmk_host_list: "n3", ...parameters })));
    cluster.fence("n1");
    return cluster;
  }

  test.each([
    ["n2:a;n3:Web\\ Server\\ 3 n1:b", "Web Server 3"],
    ["n3=a\\;b\\:c", "a;b:c"],
    ["n3:fe80::1", "fe80::1"],
  ])("pcmk_host_map=%s", (pcmk_host_map, plug) => {
    expect(fencing({ pcmk_host_map }).answer(ok).stdin).toContain(`plug=${plug}\n`);
  });

  test("a second passes before the next try", () => {
    const cluster = fencing({});
    cluster.answer(bad, false);
    expect(cluster.runs).toEqual([]);
    const failedAt = cluster.now;
    cluster.fire(/retry/);
    expect([cluster.now - failedAt, cluster.runs[0]?.node]).toEqual([1_000, "n1"]);
  });

  test("no retries is one try", () => {
    const cluster = fencing({ pcmk_reboot_retries: "0" });
    cluster.answer(bad);
    expect(cluster.runs[0]?.node).toBe("n2");
  });
});

test("fencing that failed is not tried again on a node that has come back", () => {
  const cluster = new Cluster(cib(device("board", { pcmk_host_list: "n3" })));
  cluster.membership(["n1", "n2"]);
  cluster.fence("n1");
  cluster.answer(bad, false);
  cluster.membership(["n1", "n2", "n3"]);
  cluster.fire(/retry/);
  expect([cluster.runs, cluster.replies[0]?.exitStatus]).toEqual([[], 1]);
});

test("a request does not join an operation whose leader left before it was told of", () => {
  const document = cib(device("pdu", HOSTS));
  const before = new Cluster(document);
  before.fence("n2");
  const records = before.fencers.get("n1")!.history(null);
  const cluster = new Cluster(document, ["n1", "n4"]);
  cluster.send("n4", { type: "message", from: "n1", message: { kind: "history", records } });
  cluster.fence("n4");
  expect(cluster.runs.length).toBe(1);
});
