/** own-application.md on three machines, by its own commands. See harness/checks.ts for its use; own-storage.ts has NFS and DRBD. */
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { shownFiles } from "../../harness/guide.ts";
import { type Check, ensure, runChecks } from "../harness/checks.ts";
import { install, LAB, lab, labAsync, must, on, STATE, until } from "../harness/machines.ts";
import { allOnline, holderOf, rest } from "../harness/services.ts";
import { shareDisk } from "../harness/shared-disk.ts";
import { everywhere, init, NET, NODES } from "../harness/web-service/site.ts";
import { PODMAN_SETTINGS } from "../remotes/parts/images.ts";
import { commandsOf, SHOP } from "./own-application/guide.ts";

const PACKAGES =
  "resource-agents mariadb-server nginx podman crun netavark nftables busybox-static e2fsprogs psmisc curl python3";
const LIMIT_S = 300;
const FINDING = "data-stays-behind";
let root = "";

const at = (host: number): string => `${NET}.0.1${host}`;
const here = (command: string): string =>
  command.replaceAll("192.0.2.1", `${NET}.0.11`).replaceAll("198.51.100.1", `${NET}.1.11`);
const run = (command: string, node = "node1"): string => must(node, `cd; ${here(command)}`);
const where = (id: string): string => holderOf(id, "node1") ?? "";
const next = (node: string): string => NODES[(NODES.indexOf(node) + 1) % NODES.length]!;
const get = (url: string): string => lab("net", "curl", "-fsm3", "--noproxy", "*", url).out.trim();

function unit(name: string, text: string): void {
  install(NODES, `/etc/systemd/system/${name}`, text);
  everywhere(`chmod 644 /etc/systemd/system/${name}; systemctl daemon-reload`);
}

/** The check has no warning. */
function ensureWell(): void {
  const { ok, out } = on(
    "node1",
    "pcs resource cleanup; crm_resource --wait; muster check --timeout 120",
  );
  ensure(ok, out);
}

function removeServices(): void {
  run("printf 'scope: services\\nresources: {}\\n' | muster apply - --prune --yes --wait");
}

/** The node of the resource is fenced, and comes back. */
async function strike(id: string, how: "kill" | "cut" | "freeze"): Promise<void> {
  const node = where(id);
  lab(how, node);
  const hasMoved = (): boolean => ![node, undefined, null].includes(holderOf(id, next(node)));
  await until(`${id} has left ${node}`, hasMoved, LIMIT_S, 2_000);
  lab("heal", node);
  await until("all nodes are back", () => allOnline(next(node), NODES.length), LIMIT_S, 2_000);
  await rest("node1");
}

async function staysBehind(): Promise<string> {
  install(NODES, "/opt/shop.py", SHOP.program);
  unit("shop.service", SHOP.unit);
  const services = [
    ["unit=shop data=none address=192.0.2.11", "shop", "/var/lib/shop"],
    ["unit=mariadb address=192.0.2.12", "mariadb", "/var/lib/mysql"],
  ];
  for (const [words, id, folder] of services) {
    const said = run(`muster example service ${words} >a.yaml && muster apply a.yaml --yes --wait`);
    ensure(said.includes(`${id} keeps data in ${folder} on`), said);
    for (const job of ["drill --yes", "rolling restart --yes"]) {
      const { ok, out } = on("node1", `timeout 200 muster ${job}`);
      ensure(!ok && out.includes(folder!), `muster ${job}: ${out}`);
    }
    run(`muster check --acknowledge ${FINDING}:${id} --reason test && muster drill --dry-run`);
    run(`muster check --unacknowledge ${FINDING}:${id}`);
    removeServices();
  }
  return "a StateDirectory and MariaDB's open files are named, and hold up a drill and a rolling run";
}

async function withoutData(): Promise<void> {
  for (const command of commandsOf("No data")) run(command);
  for (const address of [at(10), `${NET}.1.110`])
    ensure(get(`http://${address}/`) !== "", `${address} does not answer`);
  run(commandsOf("Deploy a new version")[1]!);
  ensure(!run("crm_mon -1f").includes("fail-count"), "the restart has counted as a failure");
  ensureWell();
  removeServices();
}

async function database(): Promise<string> {
  await shareDisk(NODES, "/dev/disk/by-id/scsi-db");
  const commands = commandsOf("A shared disk");
  for (const command of commands.slice(0, 2)) everywhere(command);
  // The guide's disk has no file system yet.
  run("wipefs -qa /dev/disk/by-id/scsi-db");
  for (const command of commands.slice(2)) run(command);
  must(
    where("mariadb"),
    `mariadb -e "create database shop; create table shop.orders (n int primary key); create user shop; grant all on shop.* to shop"`,
  );
  ensureWell();
  const client = [
    "net",
    "chroot",
    root,
    "mariadb",
    "--skip-ssl",
    "--connect-timeout=3",
    "-h",
    at(12),
    "-u",
    "shop",
    "-N",
    "shop",
    "-e",
  ];
  const file = join(STATE, "acknowledged");
  writeFileSync(file, "");
  const loop = `for n in $(seq 20000); do timeout 5 "$@" "insert into orders values ($n)" && echo $n >>${file}; sleep 0.3; done`;
  const writer = Bun.spawn(["sh", "-c", loop, "sh", LAB, ...client], {
    env: process.env,
    stderr: "ignore",
  });
  const acknowledged = (): string[] => readFileSync(file, "utf8").match(/\d+/g) ?? [];
  const events: [string, () => unknown][] = [
    ["move", () => run(`muster move mariadb-group ${next(where("mariadb"))}`)],
    ["power cut", () => strike("mariadb", "kill")],
    ["cut", () => strike("mariadb", "cut")],
    ["rolling", rollingRestart],
  ];
  try {
    for (const [name, event] of events) {
      await event();
      const count = acknowledged().length;
      await until(
        `the client writes after the ${name}`,
        () => acknowledged().length > count + 5,
        LIMIT_S,
      );
      const promised = acknowledged();
      const stored = new Set(lab(...client, "select n from orders").out.split("\n"));
      const lost = promised.filter((n) => !stored.has(n));
      ensure(lost.length === 0, `after the ${name}, these acknowledged rows are lost: ${lost}`);
      console.log(`        ${name}: 0 of ${promised.length} acknowledged rows lost`);
    }
  } finally {
    writer.kill();
  }
  ensureWell();
  removeServices();
  return "no acknowledged row was lost";
}

async function rollingRestart(): Promise<void> {
  ensureWell();
  const begun = await labAsync("exec", "node1", "muster rolling restart --yes");
  ensure(begun.ok, begun.out);
}

/** An image whose busybox serves the volume. */
const IMAGE = `set -e; mkdir -p /tmp/image/bin; cp /usr/bin/busybox /tmp/image/bin
tar -C /tmp/image -c . | podman import -q --change 'CMD ["/bin/busybox", "httpd", "-f", "-h", "/data"]' - registry.example.com/wiki:1.0`;

async function container(): Promise<string> {
  await shareDisk(NODES, "/dev/disk/by-id/scsi-wiki");
  const [{ path, text }] = shownFiles("own-application") as [{ path: string; text: string }];
  install(NODES, path, text);
  const [, reload, example, apply] = commandsOf("A container");
  everywhere(`mkdir -p /lab/images /srv/wiki\n${PODMAN_SETTINGS}\n${IMAGE}; ${reload}`);
  const said = run("muster example service unit=wiki data=none | muster apply - --yes --wait");
  ensure(said.includes("wiki keeps data in /srv/wiki on"), said);
  removeServices();
  run("mount /dev/disk/by-id/scsi-wiki /mnt && echo first >/mnt/index.html && umount /mnt");
  run(`${example} && ${apply}`);
  ensureWell();
  const events: [string, () => unknown][] = [
    ["move", () => run(`muster move wiki-group ${next(where("wiki"))}`)],
    ["new version", () => run(commandsOf("Deploy a new version")[0]!)],
    ["crash", () => must(where("wiki"), "podman kill systemd-wiki")],
    ["power cut", () => strike("wiki", "kill")],
  ];
  for (const [name, event] of events) {
    ensure(
      name !== "crash" || !run("crm_mon -1f").includes("fail-count"),
      "planned work has counted as a failure",
    );
    must(
      where("wiki"),
      `podman exec systemd-wiki /bin/busybox sh -c 'echo ${name} >/data/index.html'`,
    );
    await event();
    await until(
      `the page is served after the ${name}`,
      () => get(`http://${at(14)}:8080/`) === name,
      LIMIT_S,
      1_000,
    );
    await rest("node1");
  }
  ensureWell();
  removeServices();
  return `its page survived: ${events.map(([name]) => name).join(", ")}`;
}

/** It works for a minute, and notes five times a second that it does. */
const JOB = `#!/bin/sh
echo sending invoices
[ ! -e /lab/fail ] || exit 3
end=$(($(date +%s) + 60))
while [ "$(date +%s)" -lt $end ]; do echo "$(hostname) $INVOCATION_ID $(date +%s.%N)" >>/lab/job; sleep 0.2; done
echo "$INVOCATION_ID" >>/lab/finished
`;

function jobRuns(): { node: string; id: string; fromS: number; toS: number }[] {
  const file = join(STATE, "fence/job");
  const rows = existsSync(file)
    ? [...readFileSync(file, "utf8").matchAll(/^(\S+) (\S+) (\d+\.\d+)\n/gm)]
    : [];
  return [...Map.groupBy(rows, ([, , id]) => id!)].map(([id, all]) => ({
    id,
    node: all[0]![1]!,
    fromS: Number(all[0]![3]),
    toS: Number(all.at(-1)![3]),
  }));
}

async function timer(): Promise<string> {
  install(NODES, "/opt/billing", JOB);
  unit("billing.service", "[Service]\nType=oneshot\nExecStart=/opt/billing\n");
  unit("billing.timer", "[Timer]\nOnCalendar=*:*:0/5\nAccuracySec=1s\n");
  run("touch /lab/fail");
  for (const command of commandsOf("A timer")) run(command);
  const shows = (text: string) =>
    until(
      `the status has '${text}'`,
      () => on("node1", "muster status").out.includes(text),
      LIMIT_S,
      2_000,
    );
  await shows("The last job of billing has failed");
  ensure(run("muster logs billing").includes("sending invoices"), "the logs lack the job's output");
  run("rm /lab/fail");
  await shows("billing.service is running");
  const patient = (line: string) => async () => {
    const { id } = jobRuns().at(-1)!;
    const { ok, out } = await labAsync(
      "exec",
      next(where("billing")),
      line.replaceAll("NODE", where("billing")).replace("NEXT", next(where("billing"))),
    );
    ensure(ok, out);
    ensure(
      readFileSync(join(STATE, "fence/finished"), "utf8").includes(id),
      `'${line}' has not waited for the job`,
    );
  };
  const move = () => run(`muster move billing ${next(where("billing"))}`);
  const events = [
    patient("muster move billing NEXT"),
    patient("muster standby NODE && muster unstandby NODE"),
    // From here on, a move stops the job.
    () => [run("pcs resource update billing op stop timeout=20s"), move()],
    () => strike("billing", "kill"),
    move,
    () => strike("billing", "cut"),
    move,
    () => run(`pcs cluster stop ${where("billing")} && pcs cluster start --all --wait`),
    () => strike("billing", "freeze"),
    move,
  ];
  for (const event of events) {
    const node = where("billing");
    await until(
      `the job runs on ${node}`,
      () => jobRuns().some((each) => each.node === node && each.toS > Date.now() / 1000 - 1),
      LIMIT_S,
      500,
    );
    await event();
    await rest("node1");
    ensure(where("billing") !== node, `the timer has stayed on ${node}`);
  }
  await until(
    "the job runs again",
    () => jobRuns().at(-1)!.node === where("billing"),
    LIMIT_S,
    1_000,
  );
  const runs = jobRuns();
  const twice = runs.filter(({ fromS }, index) =>
    runs.slice(0, index).some(({ toS }) => toS > fromS),
  );
  ensure(twice.length === 0, `the job ran twice: ${JSON.stringify(runs)}`);
  ensureWell();
  removeServices();
  return `${runs.length} runs through ${events.length} moves and faults, and never two at once`;
}

const CHECKS: Check[] = [
  { name: "stays-behind", run: staysBehind },
  { name: "no-data", run: withoutData },
  { name: "container", run: container },
  { name: "database", run: database },
  { name: "timer", run: timer },
];

await runChecks(
  {
    nodes: NODES.length,
    bare: true,
    root() {
      const built = lab("rootfs", "own-application", ...PACKAGES.split(" "));
      ensure(built.ok, built.out);
      root = built.out.trim().split("\n").at(-1)!;
      return "own-application";
    },
    prepare() {
      everywhere("systemctl disable --now mariadb nginx");
      init();
    },
  },
  CHECKS,
);
