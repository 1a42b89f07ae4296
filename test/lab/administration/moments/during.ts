/** Each ordinary command while systemd starts or stops a unit. The simulator has the other operations. */
import { peek, until } from "../../harness/machines.ts";
import {
  admin,
  create,
  DELETE,
  MOVE_AWAY,
  type Moment,
  primitive,
  setMeta,
  start,
} from "./stage.ts";

const COMMANDS = {
  refresh: "crm_resource -r app --refresh",
  disable: setMeta("target-role", "Stopped"),
  standby: "crm_attribute -N node2 -n standby -v on",
  unmanage: setMeta("is-managed", "false"),
  delete: DELETE,
};
type Command = keyof typeof COMMANDS;

/** Something that node2 does. */
interface Operation {
  action: string;
  /** What sets it going once the resource runs; absent: making the resource does. */
  cause?: string;
  /** Where the service ends when nobody interferes, and when nothing follows the operation. */
  endsOn: string;
  leavesOn: string;
}

const HAPROXY = primitive("", 'class="systemd" type="haproxy"');
const OPERATIONS: Operation[] = [
  { action: "start", endsOn: "node2", leavesOn: "node2" },
  { action: "stop", cause: MOVE_AWAY, endsOn: "node3", leavesOn: "" },
];

function endOf(operation: Operation, command: Command): string {
  if (command === "disable" || command === "delete") return "";
  if (command === "standby") return "node3";
  return command === "unmanage" ? operation.leavesOn : operation.endsOn;
}

async function interfere({ action, cause }: Operation, line: string): Promise<void> {
  if (cause !== undefined) await start(HAPROXY);
  const hold = `/lab/hold-node2-${action}`;
  admin(`touch ${hold}; ${cause ?? create(HAPROXY)}`);
  await until(`the ${action} begins`, () => Boolean(peek("node1", `root${hold}`)), 60);
  // Some commands return only when the operation has ended.
  admin(`(${line}) & timeout 10 tail -s 0.2 --pid=$! -f /dev/null; sleep 1; rm ${hold}; wait $!`);
}

export const DURING: Moment[] = OPERATIONS.flatMap((operation) =>
  (Object.keys(COMMANDS) as Command[]).map((command) => ({
    name: `${command}-during-unit-${operation.action}`,
    play: () => interfere(operation, COMMANDS[command]),
    endsOn: endOf(operation, command),
  })),
);
