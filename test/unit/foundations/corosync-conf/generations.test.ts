/** Files as older guides and vendors write them. */
import { expect, test } from "bun:test";
import {
  addressNames,
  confWarnings,
  findLocalNode,
  parseConf,
} from "../../../../internal/foundations/corosync-conf/mod.ts";
import { Lateness } from "../../../../internal/host/ring-daemon/lateness.ts";
import { resolveAll } from "../../../../internal/host/ring-daemon/resolve.ts";
import { tokenAdviceMs } from "../../../../internal/host/ring-daemon/token-advice.ts";
import { interpret, type RingConfig } from "../../../../internal/ring/member/mod.ts";

const node = (id: number): string =>
  `nodeid: ${id}\nname: n${id}\nring0_addr: 10.0.0.${id}\nring1_addr: 10.0.1.${id}`;

async function read(
  totem: string,
  rest = "",
  nodes = [1, 2].map(node),
): Promise<Omit<RingConfig, "me">> {
  const list = nodes.map((text) => `node {\n${text}\n}\n`).join("");
  const quorum = rest.includes("quorum") ? "" : "quorum {\nprovider: corosync_votequorum\n}\n";
  const tree = parseConf(
    `totem {\nversion: 2\n${totem}\n}\nnodelist {\n${list}}\n${quorum}${rest}`,
  );
  const config = tree.ok
    ? interpret("file", tree.value, await resolveAll(addressNames(tree.value)))
    : tree;
  if (!config.ok) throw new Error(config.error.message);
  return config.value;
}

test.each([
  ["192.168.0.1", "no", 0xc0a80001],
  ["192.168.0.1", "yes", 0x40a80001],
  ["localhost", "no", 0x7f000001],
])("the node id of %s with clear_node_high_bit: %s", async (address, clear, nodeId) => {
  const config = await read(`transport: udpu\nclear_node_high_bit: ${clear}`, "", [
    `ring0_addr: ${address}`,
  ]);
  expect(config.settings.nodes[0]!.nodeId).toBe(nodeId);
});

test("an IPv6 address may be written out", async () => {
  const config = await read("", "", ["nodeid: 1\nring0_addr: FD00:0000:0:0:0:0:0:000A"]);
  expect(config.addresses.get(1)!.get(0)).toBe("fd00::a");
});

test("three nodes may have auto_tie_breaker and last_man_standing if they wait for all", async () => {
  const waiting = (on: number): ReturnType<typeof read> =>
    read(
      "",
      `quorum {\nprovider: corosync_votequorum\nauto_tie_breaker: 1\nlast_man_standing: 1\nwait_for_all: ${on}\n}`,
      [1, 2, 3].map(node),
    );
  expect((await waiting(1)).settings.quorum).toMatchObject({
    autoTieBreaker: true,
    lastManStanding: true,
  });
  await expect(waiting(0)).rejects.toThrow("not available in odd sized cluster");
});

test("sections with a ringnumber are all for link 0", async () => {
  const config = await read(
    "interface {\nringnumber: 0\nmcastport: 5405\n}\ninterface {\nringnumber: 1\nmcastport: 5407\n}",
  );
  expect(config.settings.links.map((link) => link.port)).toEqual([5407, 5406]);
});

test("secauth encrypts only when it is on", async () => {
  expect((await read("secauth: on")).settings).toMatchObject({
    crypto: { cipher: "aes256" },
    warnings: [],
  });
  expect((await read("secauth: yes")).settings.crypto.cipher).toBe("none");
});

test("a hold of 14 ms is the least, and a knet_pmtud_interval of 0 is the default", async () => {
  expect((await read("hold: 14\nknet_pmtud_interval: 0")).settings.knetPmtudIntervalS).toBe(30);
  await expect(read("hold: 13")).rejects.toThrow("may not be less than (14 ms)");
});

test.each([
  ["resources {\nwatchdog_device: /dev/watchdog\n}", "resources.watchdog_device"],
  ["nozzle {\nname: n0\n}", "nozzle"],
  ["totem {\nsecauth: yes\n}", "totem.secauth"],
  ["totem {\nnodeid: 7\n}", "totem.nodeid"],
  ["totem {\nrrp_mode: active\n}", "totem.rrp_mode"],
  ["totem {\nknet_mtu: 150\n}", "totem.knet_mtu"],
  ["totem {\nknet_mtu: 90000\n}", "totem.knet_mtu"],
  ["totem {\nnetmtu: 90\n}", "totem.netmtu"],
  ["totem {\nknet_compression_model: zlib\n}", "totem.knet_compression_model"],
  ["totem {\ninterface {\nmember {\nmemberaddr: 10.0.0.9\n}\n}\n}", "totem.interface.member"],
  ["logging {\nfileline: on\n}", "logging.fileline"],
  ["logging {\nfunction_name: on\n}", "logging.function_name"],
  ["logging {\nto_logfile: yes\n}", "logging.to_logfile"],
  ["quorum {\nprovider: corosync_votequorum\nvotes: 2\n}", "quorum.votes"],
  ["quorum {\nprovider: corosync_votequorum\nauto_tie_breaker_node: 2\n}", "auto_tie_breaker_node"],
  ["system {\nsched_rr: no\npriority: high\n}", "system.priority"],
])("what is not in effect is named: %p", async (text, key) => {
  expect((await read("", text)).settings.warnings).toEqual([
    expect.stringContaining(`${key} is not in effect`),
  ]);
});

test("one name for two nodes is warned of", async () => {
  const { settings } = await read("", "", [node(1), node(2).replace("n2", "n1")]);
  expect(settings.warnings).toEqual([expect.stringContaining("several nodes are named 'n1'")]);
});

test.each([4, 10])("the advised token is accepted with %d retransmits", async (retransmits) => {
  const totem = `token_retransmits_before_loss_const: ${retransmits}`;
  const advice = tokenAdviceMs(await read(totem), new Lateness());
  expect((await read(`${totem}\ntoken: ${advice}`)).settings.timers.token).toBe(advice);
  await expect(read(`${totem}\ntoken: ${advice - 50}`)).rejects.toThrow("token");
});

test("a logger_subsys inherits what it does not set", async () => {
  const text =
    "logging {\nto_stderr: no\nsyslog_facility: local4\nsyslog_priority: warning\nlogger_subsys {\nsubsys: QUORUM\ndebug: on\n}\n}";
  const { logging } = (await read("", text)).settings;
  expect(logging).toMatchObject({ toSyslog: true, syslogFacility: 20, syslogPriority: 4 });
  expect(logging.subsystems.get("QUORUM")).toMatchObject({ toStderr: false, syslogPriority: 7 });
});

test("the sections of a subsystem add up, and may name a facility", async () => {
  const loggers = ["syslog_facility: local4", "debug: on"].map(
    (line) => `logger_subsys {\nsubsys: QUORUM\n${line}\n}\n`,
  );
  const { logging } = (await read("", `logging {\n${loggers.join("")}}`)).settings;
  expect(logging.subsystems.get("QUORUM")).toMatchObject({ syslogFacility: 20, syslogPriority: 7 });
});

test("a quorum option that is set aside is among the warnings for pcs status", async () => {
  const quorum = "quorum {\nprovider: corosync_votequorum\ntwo_node: 1\n}";
  const { tree } = await read("", quorum, [1, 2, 3].map(node));
  expect(confWarnings(tree)).toEqual([expect.stringContaining("two_node")]);
});

test("a colon may follow the name of a section", async () => {
  const { settings } = await read("", "quorum: {\nprovider: corosync_votequorum\n}");
  expect(settings.quorum.enabled).toBe(true);
});

test("over udpu a nodeid of 0 is made from the address", async () => {
  const { settings } = await read("transport: udpu", "", ["nodeid: 0\nring0_addr: 10.0.0.1"]);
  expect(settings.nodes[0]!.nodeId).toBe(0x0a000001);
});

test.each([
  ["db.site2.example.org", 2],
  ["db", undefined],
])("of db.site1 and db.site2, the host %s is node %p", async (host, nodeId) => {
  const nodes = [1, 2].map((id) => node(id).replace("name: n", "name: db.site"));
  expect(findLocalNode((await read("", "", nodes)).settings.nodes, host)?.nodeId).toBe(nodeId);
});

test.each([
  [3, "expected_votes: 2", { autoTieBreaker: false }],
  [4, "expected_votes: 3\nlast_man_standing: 1", { autoTieBreaker: true }],
  [4, "auto_tie_breaker_node: 3 1 # the main site", { autoTieBreakerNode: [3, 1] }],
  [4, "auto_tie_breaker_node: 3, 1", { autoTieBreakerNode: [3] }],
  [4, "auto_tie_breaker_node: n3", { autoTieBreaker: false }],
  [4, "allow_downscale: 1", { expectedVotesTracking: true }],
])("auto_tie_breaker on %d nodes with %p", async (count, line, meaning) => {
  const quorum = `quorum {\nprovider: corosync_votequorum\nauto_tie_breaker: 1\n${line}\n}`;
  const { settings } = await read("", quorum, [1, 2, 3, 4].slice(0, count).map(node));
  expect(settings.quorum).toMatchObject(meaning);
});

test("a file without a quorum section is warned of", () => {
  const list = [1, 2].map((id) => `node {\n${node(id)}\n}\n`).join("");
  const tree = parseConf(`totem {\nversion: 2\n}\nnodelist {\n${list}}\n`);
  expect(tree.ok && confWarnings(tree.value)).toEqual([expect.stringContaining("counted as if")]);
});
