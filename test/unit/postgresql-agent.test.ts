/** The decisions of ocf:muster:postgresql that need no server. test/lab/database-faults.ts tries the rest. */
import { afterAll, expect, test } from "bun:test";
import { mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

const scratch = mkdtempSync(join(tmpdir(), "postgresql-agent-"));
afterAll(() => rmSync(scratch, { recursive: true }));

const PARTS = ["server", "cluster", "election", "rejoin"]
  .map((name) => `. ${join(import.meta.dir, `../../agents/muster/postgresql/${name}.sh`)}`)
  .join("\n");

function shell(lines: string): string {
  const { stdout, stderr } = Bun.spawnSync(["sh", "-c", `${PARTS}\n${lines}`]);
  return `${stdout}${stderr}`.trim();
}

/** The verdict of node a. A position is "NODE KIND SYSTEM TIMELINE LSN NEWEST_HISTORY". */
function verdict(
  record: string,
  positions: string[],
  { lag = "", ended = "", ordered = false, current = true } = {},
): string {
  return shell(`node=a kind=${positions[0]!.split(" ")[1]} system=${positions[0]!.split(" ")[2]} OCF_RESKEY_CRM_meta_clone_max=3
    record() { echo '${record}'; }
    published() { case $1 in *-lag) echo 'a ${lag}' ;; *) echo 'a ${ended}' ;; esac; }
    is_record_current() { ${current}; }
    is_ordered() { ${ordered}; }
    read_record
    elect '${positions.join("\n")}'
    case $verdict in other) echo "other $best" ;; waiting) echo "waiting $needed" ;; *) echo $verdict ;; esac`);
}

const THREE = "7 4 c 2 sync a,b,c";
const PAIR = "7 4 b 2 async a,b";

test.each<[string, string, string[], string]>([
  ["two of three", THREE, ["a used 7 4 90 4", "b used 7 4 80 4"], "proven"],
  ["a tie", THREE, ["a used 7 4 90 4", "b used 7 4 90 4"], "proven"],
  ["a shorter log", THREE, ["a used 7 4 90 4", "b used 7 4 100 4"], "other b"],
  ["a longer log on an old timeline", THREE, ["a used 7 3 900 3", "b used 7 4 80 4"], "other b"],
  ["the second node is empty", THREE, ["a used 7 4 90 4", "b empty 0 0 0 1"], "waiting b,c"],
  ["it still replays", THREE, ["a used 7 4 90 4", "b starting 0 0 0 4"], "waiting b,c"],
  ["it has another database", THREE, ["a used 7 4 90 4", "b used 8 9 99 9"], "waiting b,c"],
  ["it held no commits", "7 4 c 2 sync a,c", ["a used 7 4 90 4", "b empty 0 0 0 1"], "proven"],
  ["no holder is here", "7 4 c 2 sync b,c", ["a used 7 4 90 4"], "waiting b,c"],
  ["the last primary alone", "7 4 a 2 sync a,b,c", ["a used 7 4 90 4"], "proven"],
  ["that node with older data", "7 4 a 2 sync a,b,c", ["a used 7 3 90 3"], "waiting b,c"],
  [
    "three of five",
    "7 4 e 2 sync a,b,c,d,e",
    ["a used 7 4 90 4", "b used 7 4 90 4", "c used 7 4 90 4"],
    "waiting d,e",
  ],
  [
    "a failed promotion",
    "7 5 c 2 sync a,b,c",
    ["a used 7 4 90 4", "b used 7 4 80 4", "c used 7 4 99 4"],
    "proven",
  ],
  ["that node is needed", "7 5 c 2 sync a,b,c", ["a used 7 4 90 4", "c used 7 4 99 4"], "other c"],
  [
    "a node that is not the best of those that wait",
    "7 4 e 2 sync a,b,c,d,e",
    ["a used 7 4 80 4", "b used 7 4 90 4"],
    "behind",
  ],
  ["a record older than the data", THREE, ["a used 7 6 90 6", "b used 7 6 90 6"], "waiting"],
  ["an asynchronous standby after a boot", PAIR, ["a used 7 4 90 4"], "waiting b"],
  ["a new cluster, in part", "", ["a unused 1 1 9 1", "b unused 2 1 9 1"], "waiting"],
  ["a new cluster", "", ["a unused 1 1 9 1", "b unused 2 1 99 1", "c empty 0 0 0 1"], "unproven"],
  [
    "one database in use",
    "",
    ["a unused 1 1 99 1", "b used 2 1 9 1", "c empty 0 0 0 1"],
    "other b",
  ],
  ["two in use", "", ["a used 1 1 9 1", "b used 2 1 9 1", "c empty 0 0 0 1"], "several"],
  ["none at all", "", ["a empty 0 0 0 1", "b empty 0 0 0 1", "c empty 0 0 0 1"], "create"],
  ["all data lost", THREE, ["a empty 0 0 0 1", "b empty 0 0 0 1", "c unused 1 1 9 1"], "missing"],
])("%s", (_, record, positions, expected) => {
  expect(verdict(record, positions)).toBe(expected);
});

test("an asynchronous standby takes over only if it was in sync, and the primary is not about to return", () => {
  const alone = ["a used 7 4 90 4"];
  expect(verdict(PAIR, alone, { lag: "in-sync 0" })).toBe("unproven");
  expect(verdict(PAIR, alone, { lag: "behind 1048576" })).toBe("waiting b");
  expect(verdict(PAIR, [...alone, "b starting 0 0 0 4"], { lag: "in-sync 0" })).toBe("waiting b");
});

test("a standby with the last checkpoint of a primary that has left has all commits", () => {
  const told = (ended: string) => verdict(PAIR, ["a used 7 4 90 4"], { ended });
  expect(["4 80", "4 90", "3 80"].map(told)).toEqual(["proven", "waiting b", "waiting b"]);
});

test("a former primary that boots alone beside an arbitrator does not trust its own record", () => {
  const [record, own] = ["7 4 a 2 async a,b", "a used 7 4 90 4"];
  expect(verdict(record, [own], { current: false })).toBe("waiting b");
  expect(verdict(record, [own, "b used 7 4 80 4"], { current: false })).toBe("proven");
  expect(verdict(record, [own])).toBe("proven");
});

test("an order creates no empty database while a node may still have the data", () => {
  const empty = ["a", "b", "c"].map((node) => `${node} empty 0 0 0 1`);
  expect(verdict(THREE, empty.slice(0, 2), { ordered: true })).toBe("behind");
  expect(verdict(THREE, empty, { ordered: true })).toBe("create");
});

test("an order ends the wait, but does not pass over a node with more data", () => {
  const record = "7 4 e 2 sync a,b,c,d,e";
  expect(verdict(record, ["a used 7 4 90 4"], { ordered: true })).toBe("unproven");
  expect(verdict(record, ["a used 7 4 90 4", "b used 7 4 99 4"], { ordered: true })).toBe("behind");
});

function withLog(name: string, history: Record<string, string>): string {
  mkdirSync(join(scratch, name, "pg_wal"), { recursive: true });
  for (const [file, text] of Object.entries(history))
    writeFileSync(join(scratch, name, "pg_wal", file), text);
  return join(scratch, name);
}

test.each([
  ["behind the fork", "1\t0/100\tx\n2\t0/300\tx", "0/200", "0/300"],
  ["at the fork", "1\t0/100\tx\n2\t0/300\tx", "0/300", "0/300"],
  ["beyond the fork", "1\t0/100\tx\n2\t0/300\tx", "1/0", "0/300"],
  ["on an abandoned timeline", "1\t0/180\tx", "0/200", "0/100"],
])("a log of timeline 2 that ends %s", (_, theirs, end, fork) => {
  const datadir = withLog("fork", { "00000002.history": "1\t0/100\tno recovery target\n" });
  const printed = shell(`datadir=${datadir} timeline=2 last_timeline=3 primary_lsn=2/0
    query() { echo 00000003.history; echo '${theirs}'; }
    replayed=$(lsn_number ${end}); find_fork; lsn_text $fork`);
  expect(printed).toBe(fork);
});

test("a promotion passes over the timelines that an absent node may have begun", () => {
  const datadir = withLog("skip", { "00000002.history": "1\t0/100\tx\n" });
  const lines = `datadir=${datadir}; as_owner() { "$@"; }; skip_timelines 5; newest_history`;
  expect(shell(`${lines}; cut -f1 "$(history_file 2)"`)).toBe("4\n1");
  expect(readdirSync(join(datadir, "pg_wal"))).toHaveLength(3);
});
