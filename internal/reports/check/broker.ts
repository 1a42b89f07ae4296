/** Whether RabbitMQ keeps its users. The agent rabbitmq-cluster erases the broker's data at each start. */
import { z } from "zod";
import { shell } from "../../foundations/base/mod.ts";
import { nameList, say } from "../../foundations/messages/mod.ts";
import type { Primitive } from "./primitives.ts";
import type { StorageFacts } from "./storage-settings.ts";
import type { Check } from "./types.ts";

export interface BrokerFacts extends StorageFacts {
  /** What `rabbitmqctl export_definitions` prints on this node. */
  running: string;
}

/** RabbitMQ's tools can write only to its own folder. */
const USUAL_FILE = "/var/lib/rabbitmq/definitions.json";
const SETTINGS = "/etc/rabbitmq/rabbitmq.conf";

const Definitions = z.object({
  users: z.array(z.object({ name: z.string(), password_hash: z.string().nullish() })).default([]),
  permissions: z.array(z.object({ user: z.string(), vhost: z.string() })).default([]),
});
type Definitions = z.infer<typeof Definitions>;

export function isErasedBroker({ agent, wanted }: Primitive): boolean {
  return wanted && agent === "ocf:heartbeat:rabbitmq-cluster";
}

export const BROKER_CHECKS: readonly Check<BrokerFacts>[] = [
  {
    id: "broker-loses-users",
    title: "a user of RabbitMQ that would be lost when all its nodes stop",
    basis: "observed",
    severity: "warning",
    *find({ primitives, read, running }) {
      const id = primitives.find(isErasedBroker)?.id;
      const live = parse(running);
      if (id === undefined || live === null) return;
      const path = importedPath(read);
      const saved = read(path === undefined ? [] : [path]).flatMap(({ text }) => parse(text) ?? []);
      // A broker that imports nothing creates "guest" by itself.
      const lost = live.users.filter(
        (user) => (user.name !== "guest" || path !== undefined) && !isSaved(user, live, saved),
      );
      if (lost.length === 0) return;
      const file =
        path === undefined || path.endsWith(".json") ? (path ?? USUAL_FILE) : `${path}/users.json`;
      const save = shell`rabbitmqctl export_definitions ${USUAL_FILE}`;
      const copy = file === USUAL_FILE ? [] : shell`cp ${USUAL_FILE} ${file}`;
      const load = path === undefined ? `echo load_definitions = ${file} >> ${SETTINGS}` : [];
      yield {
        subject: id,
        resources: [id],
        text: say("broker-loses-users.text", { id, users: nameList(lost.map(({ name }) => name)) }),
        fix: [save, copy, load].flat().join(" && "),
      };
    },
  },
];

/** The file or folder that the broker imports at its start. Of several settings, the last one counts. */
function importedPath(read: StorageFacts["read"]): string | undefined {
  const settings = read([SETTINGS, "/etc/rabbitmq/conf.d"]).map(({ text }) => text);
  const setting =
    /^\s*(?:(?:management\.)?load_definitions|definitions\.local\.path)\s*=\s*["']?([^\s"']+)/gm;
  return [...settings.join("\n").matchAll(setting)].at(-1)?.[1];
}

/** With the present password, and with its right to each virtual host. A password in plain text cannot be compared. */
function isSaved(
  user: Definitions["users"][number],
  live: Definitions,
  saved: Definitions[],
): boolean {
  const rights = saved.flatMap(({ permissions }) => permissions);
  return (
    saved
      .flatMap(({ users }) => users)
      .some(
        ({ name, password_hash: hash }) =>
          name === user.name && (hash ?? user.password_hash) === user.password_hash,
      ) &&
    live.permissions
      .filter((each) => each.user === user.name)
      .every(({ vhost }) => rights.some((each) => each.user === user.name && each.vhost === vhost))
  );
}

function parse(text: string): Definitions | null {
  try {
    return Definitions.parse(JSON.parse(text));
  } catch {
    return null;
  }
}
