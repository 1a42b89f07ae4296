/** The ring as a program: its flags, what it keeps over a restart, and the tools that watch it. */
import { afterAll, expect, test } from "bun:test";
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { musterBinary } from "../harness/sandbox-fixture.ts";
import { until } from "../lab/harness/machines.ts";
import { Rings } from "./rings.ts";

const LIMIT_S = 120;
const rings = new Rings({
  net: 90,
  count: 2,
  transport: "knet",
  totem: "knet_compression_model: none\ntoken: 5000",
  quorum: "expected_votes: 1\nexpected_votes_tracking: 1",
});
const pidFile = join(rings.root(1), "run/corosync.pid");
const pid = (): number => Number(readFileSync(pidFile, "utf8"));

afterAll(async () => {
  if (existsSync(pidFile)) process.kill(pid(), "SIGKILL");
  await rings.stopAll();
});

test("a file that only Corosync refuses fails -t, and starts in the background with a warning", async () => {
  expect(rings.tool(1, "corosync", "-ft")).toContain("Invalid compression model");
  expect(rings.tool(1, "corosync")).toBe("");
  expect(rings.tool(1, "corosync", "-f")).toContain("already running");
  await until("the warning", () => rings.log(1).includes("Corosync would refuse"), LIMIT_S);
}, 600_000);

test("corosync-notifyd tells of a node that joins", async () => {
  const told = join(rings.dir, "told");
  await using _ = Bun.spawn([musterBinary, "corosync-notifyd", "-fo"], {
    env: { ...process.env, MUSTER_ROOT: rings.root(1) },
    stdout: Bun.file(told),
  });
  const tells = (line: string) =>
    until(line, () => readFileSync(told, "utf8").includes(line), LIMIT_S);
  await tells("node1[1] is now quorate");
  rings.start(2);
  await tells(`node2[2] ip:${rings.address(2)} joined`);
  await tells("node1[1] link 0 to node 2 is now operational");
}, 600_000);

test("links and services are counted, and the blackbox has what the log leaves out", () => {
  const stats = rings.tool(1, "corosync-cmapctl", "-m", "stats", "stats.knet.node2.link0");
  for (const key of [
    "rx_data_bytes",
    "tx_ping_packets",
    "tx_total_packets",
    "latency_max",
    "up_count",
  ]) {
    expect(stats).toMatch(new RegExp(`${key} \\S+ = [1-9]`));
  }
  expect(rings.tool(1, "corosync-cmapctl", "runtime.services")).toMatch(
    /votequorum.0.rx \S+ = [1-9]/,
  );
  expect(rings.tool(1, "corosync-blackbox")).toContain("entering GATHER");
  expect(rings.log(1)).not.toContain("entering GATHER");
}, 600_000);

test("the maps tell of totem's packets, of votes and of a pause", async () => {
  process.kill(pid(), "SIGSTOP");
  await Bun.sleep(2_200);
  process.kill(pid(), "SIGCONT");
  const maps = ["icmap", "stats"].map((map) => rings.tool(1, "corosync-cmapctl", "-m", map));
  for (const key of [
    "votequorum.ev_barrier",
    "votequorum.ev_tracking_barrier",
    "srp.orf_token_tx",
    "srp.memb_join_rx",
    "srp.memb_commit_token_rx",
    "srp.memb_commit_token_tx",
    "schedmiss.0.delay",
  ]) {
    expect(maps.join("")).toMatch(new RegExp(`${key} \\S+ = [1-9]`));
  }
}, 600_000);

test("totem's counters can be cleared", () => {
  const stats = (...words: string[]): string =>
    rings.tool(1, "corosync-cmapctl", "-m", "stats", ...words);
  const formed = (): number => Number(stats("-qg", "stats.srp.operational_entered"));
  const before = formed();
  expect(stats("-s", "stats.clear.totem", "u32", "1")).toBe("");
  expect(formed()).toBeLessThan(before);
}, 600_000);

test("corosync-cfgtool takes long options", () => {
  expect(rings.tool(1, "corosync-cfgtool", "--status", "--brief")).toContain("status\t= n");
}, 600_000);

test("tracked expected votes outlast a restart", async () => {
  await rings.kill(2);
  process.kill(pid());
  await until("corosync has exited", () => !existsSync(pidFile), LIMIT_S);
  rings.tool(1, "corosync");
  expect(rings.tool(1, "corosync-quorumtool", "-s")).toMatch(/Quorate: +No.*Expected votes: +2/s);
}, 600_000);
