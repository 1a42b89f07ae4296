/** The tables of messages, the event store, and the history of files. */
import { expect, test } from "bun:test";
import {
  type ClusterEvent,
  parseEvents,
  record,
  recorded,
} from "../../../../internal/foundations/events/mod.ts";
import { CHINESE } from "../../../../internal/foundations/messages/chinese.ts";
import { ENGLISH } from "../../../../internal/foundations/messages/english.ts";
import { chinese, english, say } from "../../../../internal/foundations/messages/mod.ts";
import { eventLine } from "../../../../internal/host/daemon/event-store.ts";
import { openLog } from "../../../../internal/host/daemon/mod.ts";
import { toolShell } from "../../../harness/tool-shell.ts";
import { absences, BEGIN_MS, records, timeline } from "../../reports/timeline/records.ts";

const lost = (node: string): ClusterEvent => ({ kind: "node-lost", node });

test("both languages have the same places for values", () => {
  const places = (table: object) =>
    Object.entries(table).map(([code, text]) => [
      code,
      new Set(text.match(/(?<=[{[])\w+(?=[}\]])/g)),
    ]);
  expect(Object.fromEntries(places(CHINESE))).toEqual(Object.fromEntries(places(ENGLISH)));
});

test("a user's text is never read as a place, and no sentence is half translated", () => {
  const odd = say("ring-lost", { reason: "{reason} [task] $&" });
  for (const text of [english(odd), chinese(odd)]) expect(text).toEndWith("{reason} [task] $&");
  const mixed = say("decided", { actions: say("english", { text: "something new" }) });
  expect(chinese(mixed)).toBe(english(mixed));
});

test("a torn line and an unknown kind cost no other event", () => {
  const file =
    eventLine(lost("a")).slice(0, -9) +
    eventLine(lost("b")) +
    eventLine({ kind: "later" } as never);
  expect(parseEvents(file.split("\n")).map(({ event }) => event)).toEqual([lost("b")]);
});

test.each(["hangs", "is full"])(
  "nobody waits for a disk that %s, and dropped events leave a gap",
  async (how) => {
    const repaired = Promise.withResolvers<void>();
    let [file, isFull] = ["", how === "is full"];
    const log = openLog({
      program: "test",
      file: null,
      fileLevel: "info",
      errorLevel: null,
      async events(bytes) {
        if (isFull) throw new Error("ENOSPC");
        await repaired.promise;
        file += Buffer.from(bytes);
        return bytes.length;
      },
    });
    for (let i = 0; i < 600; i++) {
      record(log, lost("n".repeat(10_000)));
      await Promise.resolve();
    }
    isFull = false;
    repaired.resolve();
    await log.flush();
    expect(file.length / 2 ** 20).toBeCloseTo(4, 1);
    expect(parseEvents(file.split("\n")).at(-1)?.event).toEqual({ kind: "gap" });
  },
);

test("the log counts only for the times without stored events", () => {
  const said = ["old", "both", "unstored"].map((node, i): [number, string] => [
    20 * i,
    recorded(lost(node)).message,
  ]);
  const events = [{ atMs: BEGIN_MS + 20_000, upMs: 0, pid: 9, event: lost("both") }];
  expect(timeline({ ...records("a", said), events }).events.map(({ text }) => text)).toEqual(
    said.map(([, text]) => text),
  );
});

test("changes of corosync.conf and of the key are listed with author and checkpoint", () => {
  const said =
    toolShell(`export MUSTER_ROOT=$PWD SUDO_USER=operator; mkdir -p etc/corosync var/lib/pacemaker/events
key() { corosync-keygen -k $PWD/etc/corosync/authkey >/dev/null; }
echo '# one' >etc/corosync/corosync.conf; key; echo '# two' >etc/corosync/corosync.conf; key
muster incident changes | cut -c22-; cat var/lib/pacemaker/events/corosync.conf.1`);
  expect(said.trimEnd().split("\n")).toEqual([
    "operator changed /etc/corosync/authkey",
    "/etc/corosync/corosync.conf was changed without pcs, so the author is not known [before: checkpoint /var/lib/pacemaker/events/corosync.conf.1]",
    "operator changed /etc/corosync/authkey",
    "# one",
  ]);
}, 120_000);

test("a clock that is corrected after a boot does not move the events before that boot", () => {
  const at = (s: number, pid: number, upS: number, node: string) => ({
    atMs: BEGIN_MS + s * 1000,
    upMs: upS * 1000,
    pid,
    event: lost(node),
  });
  const events = [at(0, 1, 500, "x"), at(100 + 3600, 2, 0, "y"), at(130, 2, 30, "z")];
  expect(
    timeline({ ...records("a", []), events }).events.map(({ atMs }) => (atMs - BEGIN_MS) / 1000),
  ).toEqual([0, 100, 130]);
});

test("what a node finds running elsewhere after its boot is no outage, whatever happens to it later", () => {
  const start: ClusterEvent = {
    kind: "operation",
    resource: "web",
    task: "start",
    intervalMs: 0,
    node: "a",
    transition: "",
    phase: "ended",
    rc: 0,
    result: "OK",
    reason: "",
  };
  const story: [number, ClusterEvent][] = [
    [0, start],
    [100, { kind: "engine-started", node: "a", id: 1 }],
    [101, { kind: "quorum", quorate: true, members: 2, hasDevice: false }],
    [
      102,
      {
        kind: "snapshot",
        members: ["a", "b"],
        oldestMs: 900_000,
        instances: [{ resource: "web", node: "b", promoted: false }],
      },
    ],
    [400, { ...start, phase: "began" }],
    [401, start],
  ];
  const events = story.map(([s, event]) => ({
    atMs: BEGIN_MS + s * 1000,
    upMs: s * 1000,
    pid: 1,
    event,
  }));
  const cib =
    '<cib epoch="1"><configuration><resources><primitive id="web"/></resources></configuration></cib>';
  expect(absences(timeline({ ...records("a", []), cib, events }))).toEqual(["web 400-401"]);
});
