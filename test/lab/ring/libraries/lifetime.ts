/**
 * The library server with Debian's libraries, on one node: when it starts and ends, a full /dev/shm,
 * and an executable that an upgrade has replaced.
 *
 *   MUSTER_DEBIAN_ROOT=/a/root/with/corosync bun test/lab/ring/libraries/lifetime.ts
 */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { ensure } from "../../harness/checks.ts";
import { Nodes, requireCorosync, until } from "./nodes.ts";

requireCorosync();
const nodes = new Nodes(1, "", "system {\nsched_rr: no\n}");
const log = (name: string): string => readFileSync(join(nodes.folder, name), "utf8");
const works = async (): Promise<boolean> =>
  (await nodes.run(1, "corosync-cpgtool")).startsWith("Group");

function server(): string {
  const { pid } = nodes.rings.get(1)!;
  return readFileSync(`/proc/${pid}/task/${pid}/children`, "utf8").trim();
}

try {
  await nodes.create();
  nodes.compile(join(import.meta.dir, "cpg-record.c"));
  nodes.start(1, "muster");
  await until("the ring stands", async () =>
    /ready/.test(await nodes.run(1, "cat /mnt/ring1.log")),
  );
  ensure(server() === "", "a server runs without a client");
  await nodes.run(1, "rm /mnt/muster && cp /bin/false /mnt/muster");
  ensure(await works(), "no server starts after an upgrade");
  const memory = /RssAnon:\s+(.*)/.exec(readFileSync(`/proc/${server()}/status`, "utf8"))?.[1];
  console.log(
    `ok      the first client starts the server, also after an upgrade (${memory} of its own)`,
  );

  const client = nodes.spawn(1, "/mnt/cpg-record g 100", "client");
  await until("it sends", async () => (await nodes.run(1, "cat /mnt/client")).includes("\nM "));
  await nodes.run(1, "mount -o remount,size=5M /dev/shm");
  ensure(!(await works()), "a connection was made without room for it");
  await until("the refusal is logged", () => /Refused.*no space left/.test(log("ring1.log")));
  const heard = log("client").length;
  await until("the older client goes on", () => log("client").length > heard);
  client.kill();
  await until("there is room again", works);
  console.log("ok      a full /dev/shm costs only the new connection");

  await until("the server ends", () => server() === "");
  ensure((await nodes.run(1, "ls /dev/shm")) === "", "files are left in /dev/shm");
  ensure(await works(), "no second server starts");
  console.log("ok      the server ends without clients, and starts again");
} finally {
  await nodes.close();
}
