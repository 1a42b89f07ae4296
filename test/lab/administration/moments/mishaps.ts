/** Moments that begin with a failure, or with a command that goes too far. */
import { ensure } from "../../harness/checks.ts";
import { must, on, until } from "../../harness/machines.ts";
import { allOnline } from "../../harness/services.ts";
import { trace } from "./agent.ts";
import {
  admin,
  DELETE,
  idle,
  MOVE_AWAY,
  type Moment,
  pairs,
  primitive,
  promotable,
  setMeta,
  start,
  TRACED,
} from "./stage.ts";

const operation = (text: string): string => `<operations><op id="app-op" ${text}/></operations>`;
const BLOCKING = primitive(operation('name="stop" interval="0" on-fail="block"'));
const LOSES_ON_FAIL = "the original forgets on-fail with the resource";

async function failing(action: string, cause: string): Promise<void> {
  must("node2", `touch /lab/fail-node2-${action}; ${cause}`);
  await until("a failure", () => trace().includes(`node2 ${action} end 1`), 60);
  await idle();
}

async function notified(action: string, from: string, to: string): Promise<void> {
  await start(promotable({ notify: "true", "target-role": from }));
  await failing(action, setMeta("target-role", to));
  const after = trace().slice(trace().indexOf(`node2 ${action} end 1`));
  const next = after.find((line) => line.startsWith("node3 notify"));
  ensure(next === `node3 notify-post-${action} begin`, `next after the failure: ${next}`);
}

async function monitorFails(): Promise<void> {
  await start(primitive(operation('name="monitor" interval="3s"')));
  await failing("monitor", "true");
}

async function stopFails(): Promise<void> {
  await start(primitive());
  await failing("stop", MOVE_AWAY);
}

async function changeParameter(): Promise<string> {
  await start(primitive(pairs("instance", { text: "old" })));
  admin(": >/lab/stopped-with; crm_resource -r app -p text -v new");
  await idle();
  admin(DELETE);
  await idle();
  const given = admin("paste -sd, /lab/stopped-with").trim();
  ensure(given === "old,new", `stopped with '${given}'`);
  return `stopped with ${given}`;
}

async function deleteBlocked(): Promise<void> {
  await start(BLOCKING);
  await failing("stop", MOVE_AWAY);
  admin("crm_resource -D -r app -t primitive");
}

async function deleteBlocking(): Promise<void> {
  await start(BLOCKING);
  await failing("stop", DELETE);
}

async function cleanupWhileLeaving(): Promise<void> {
  await start(BLOCKING);
  await failing("stop", "systemctl stop --no-block pacemaker");
  admin("crm_resource -r app --cleanup");
  const gone = (): boolean =>
    on("node2", "systemctl is-active pacemaker").out.trim() === "inactive";
  await until("node2 leaves", gone, 90);
}

/** Gives a service so many parameters; whether that was refused. */
function longParameters(count: number, bytes: number): { ok: boolean; out: string } {
  return on(
    "node1",
    `v=$(head -c ${bytes} /dev/zero | tr '\\0' v)
    { echo '<primitive id="app" ${TRACED}><instance_attributes id="a">'
      for i in $(seq ${count}); do echo "<nvpair id='a$i' name='text$i' value='$v'/>"; done
      echo '</instance_attributes></primitive>'; } | cibadmin -C -o resources -p`,
  );
}

function oneLongParameter(): string {
  const { ok, out } = longParameters(1, 131_060);
  ensure(!ok && out.includes("'text1'"), `not refused by name: ${out.slice(0, 200)}`);
  return "refused by name";
}

/** Each fits, all together do not. */
async function manyLongParameters(): Promise<void> {
  longParameters(20, 120_000);
  await until("a failure shows", () => admin("crm_mon -1").includes("Failed Resource"), 60);
}

async function confirmLiving(): Promise<void> {
  admin("stonith_admin --confirm node3");
  const votes = (): boolean => /Total votes: +2/.test(on("node1", "corosync-quorumtool -s").out);
  await until("node3 has no vote", votes, 30);
  await Bun.sleep(5_000);
  ensure(votes(), "node3 votes again");
  ensure(!on("node3", "systemctl is-active corosync pacemaker").ok, "a daemon runs on node3");
}

async function erase(): Promise<void> {
  await start(primitive());
  admin("cibadmin --erase --force");
  await until("the nodes are back", () => allOnline("node1", 3), 60);
  admin("crm_attribute -n stonith-enabled -v false");
  await start(primitive());
  must("node2", "timeout 60 systemctl stop pacemaker");
}

export const MISHAPS: Moment[] = [
  {
    name: "notified-of-failed-promote",
    play: () => notified("promote", "Unpromoted", "Started"),
    endsOn: "node3",
    clone: true,
  },
  {
    name: "notified-of-failed-demote",
    play: () => notified("demote", "Started", "Unpromoted"),
    endsOn: "",
    clone: true,
  },
  { name: "monitor-fails", play: monitorFails, endsOn: "node2" },
  { name: "change-parameter", play: changeParameter, endsOn: "" },
  { name: "stop-fails", play: stopFails, endsOn: "node3", fences: "node2" },
  { name: "delete-blocked", play: deleteBlocked, endsOn: "node2", differs: LOSES_ON_FAIL },
  { name: "delete-blocking", play: deleteBlocking, endsOn: "node2", differs: LOSES_ON_FAIL },
  { name: "cleanup-while-leaving", play: cleanupWhileLeaving, endsOn: "node3", cleansUp: true },
  { name: "confirm-living-node", play: confirmLiving, endsOn: "" },
  { name: "erase", play: erase, endsOn: "node3", spoils: true },
];

/** Not compared: the original has no such limit, and did not come to rest with the second. */
export const TOO_LONG: Moment[] = [
  { name: "one-long-parameter", play: oneLongParameter, endsOn: "" },
  { name: "many-long-parameters", play: manyLongParameters, endsOn: "" },
];
