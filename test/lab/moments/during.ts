/** Each ordinary command in the midst of each operation. */
import { peek, until } from "../machines.ts";
import {
  admin,
  create,
  DELETE,
  MOVE_AWAY,
  type Moment,
  pairs,
  primitive,
  promotable,
  setMeta,
  start,
} from "./stage.ts";

const COMMANDS = {
  refresh: "crm_resource -r app --refresh",
  "refresh-all": "crm_resource --refresh",
  cleanup: "crm_resource -r app --cleanup",
  disable: setMeta("target-role", "Stopped"),
  standby: "crm_attribute -N node2 -n standby -v on",
  unmanage: setMeta("is-managed", "false"),
  delete: DELETE,
};
type Command = keyof typeof COMMANDS;

/** Something that node2 does. */
interface Operation {
  name: string;
  action: string;
  resource: string;
  /** What sets it going once the resource runs; absent: making the resource does. */
  cause?: string;
  /** Where the service ends when nobody interferes, and when nothing follows the operation. */
  endsOn: string;
  leavesOn: string;
  fails?: boolean;
  /** Absent: all. */
  commands?: Command[];
}

const START = { action: "start", endsOn: "node2", leavesOn: "node2" };
const STOP = { action: "stop", cause: MOVE_AWAY, endsOn: "node3", leavesOn: "" };
const FEW: Command[] = ["refresh", "disable", "standby", "unmanage", "delete"];
const HAPROXY = { resource: primitive("", 'class="systemd" type="haproxy"'), commands: FEW };

const OPERATIONS: Operation[] = [
  { ...START, name: "start", resource: primitive() },
  { ...STOP, name: "stop", resource: primitive() },
  { ...START, name: "monitor", action: "monitor", resource: primitive(), cause: COMMANDS.refresh },
  { ...START, ...HAPROXY, name: "unit-start" },
  { ...STOP, ...HAPROXY, name: "unit-stop" },
  { ...START, name: "promote", action: "promote", resource: promotable(), commands: FEW },
  {
    ...STOP,
    name: "migration",
    action: "migrate_to",
    resource: primitive(pairs("meta", { "allow-migrate": "true" })),
    commands: FEW,
  },
  {
    ...START,
    name: "failing-start",
    resource: primitive(),
    fails: true,
    endsOn: "node3",
    commands: ["cleanup", "disable", "standby"],
  },
];

function endOf(operation: Operation, command: Command): string {
  if (command === "disable" || command === "delete") return "";
  if (command === "standby") return "node3";
  return command === "unmanage" ? operation.leavesOn : operation.endsOn;
}

async function interfere(
  { action, resource, cause, fails }: Operation,
  line: string,
): Promise<void> {
  if (cause !== undefined) await start(resource);
  if (fails) admin(`touch /lab/fail-node2-${action}`);
  const hold = `/lab/hold-node2-${action}`;
  admin(`touch ${hold}; ${cause ?? create(resource)}`);
  await until(`the ${action} begins`, () => Boolean(peek("node1", `root${hold}`)), 60);
  // Some commands return only when the operation has ended.
  admin(`(${line}) & timeout 10 tail -s 0.2 --pid=$! -f /dev/null; sleep 1; rm ${hold}; wait $!`);
}

export const DURING: Moment[] = OPERATIONS.flatMap((operation) =>
  (operation.commands ?? (Object.keys(COMMANDS) as Command[])).map((command) => ({
    name: `${command}-during-${operation.name}`,
    play: () => interfere(operation, COMMANDS[command]),
    endsOn: endOf(operation, command),
    clone: operation.action === "promote",
  })),
);
