/** The users that RabbitMQ would lose. */
import { expect, test } from "bun:test";
import { BROKER_CHECKS, clusterOf, runChecks } from "../../../../internal/reports/check/mod.ts";
import { inputOf, typed } from "./cases.ts";

const resources = typed("broker", "rabbitmq-cluster", "").replace('"test"', '"heartbeat"');
const { primitives } = clusterOf(inputOf({ resources }));

const definitions = (hashes: Record<string, string>, vhost = "/") =>
  JSON.stringify({
    users: Object.entries(hashes).map(([name, password_hash]) => ({ name, password_hash })),
    permissions: Object.keys(hashes).map((user) => ({ user, vhost })),
  });

const USERS = { guest: "a", openstack: "b" };
const FILE = "/var/lib/rabbitmq/definitions.json";
const SAVE = `rabbitmqctl export_definitions ${FILE}`;
const importing = (text: string, path = FILE) => ({
  "/etc/rabbitmq/rabbitmq.conf": `# load_definitions = /old.json\nload_definitions = ${path}`,
  [path]: text,
});

function lost(files: Record<string, string>, running = definitions(USERS)) {
  const read = (paths: string[]) =>
    Object.entries(files)
      .filter(([path]) => paths.some((each) => path.startsWith(each)))
      .map(([path, text]) => ({ path, text }));
  const [found] = runChecks(BROKER_CHECKS, { primitives, read, running });
  return found && [found.text.split(": ")[1], found.fix];
}

test("a broker that imports nothing loses all users but its own", () => {
  const load = `echo load_definitions = ${FILE} >> /etc/rabbitmq/rabbitmq.conf`;
  expect(lost({})).toEqual(["openstack", `${SAVE} && ${load}`]);
  expect(lost({}, definitions({ guest: "a" }))).toBeUndefined();
});

test.each([
  ["a new user", definitions({ guest: "a" }), "openstack"],
  ["a new password", definitions({ ...USERS, openstack: "old" }), "openstack"],
  ["a new virtual host", definitions(USERS, "other"), "guest and openstack"],
  ["a damaged file", "{", "guest and openstack"],
])("%s is named", (_, saved, names) => {
  expect(lost(importing(saved))).toEqual([names, SAVE]);
});

test("the fix writes to the file or folder that the broker reads", () => {
  const files = { "/etc/rabbitmq/conf.d/a.conf": "definitions.local.path = /etc/rabbitmq/saved" };
  expect(lost(files)?.[1]).toBe(`${SAVE} && cp ${FILE} /etc/rabbitmq/saved/users.json`);
  expect(lost({ ...files, "/etc/rabbitmq/saved/a.json": definitions(USERS) })).toBeUndefined();
});

test("saved users raise nothing, nor does a broker that gives no answer", () => {
  expect(lost(importing(definitions(USERS)))).toBeUndefined();
  const plain = definitions(USERS).replaceAll("password_hash", "password");
  expect(lost(importing(plain))).toBeUndefined();
  expect(lost({}, "Error: the node is starting")).toBeUndefined();
});
