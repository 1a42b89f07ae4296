/** The file with `services:` of config-file.md, on a shared disk in place of NFS. See harness/checks.ts for its use. */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { $ } from "bun";
import { shownFile } from "../../harness/guide.ts";
import { releasedPackage } from "../../upgrade/packages.ts";
import { ensure, runChecks } from "../harness/checks.ts";
import { install, LAB, lab, must, on, STATE, until } from "../harness/machines.ts";
import { holderOf, rest } from "../harness/services.ts";
import { shareDisk } from "../harness/shared-disk.ts";
import { everywhere, holder, init, NET, NODES } from "../harness/web-service/site.ts";
import { ROOT } from "../together/build.ts";
import { PACKAGES } from "../together/services.ts";

const DISK = "/dev/shop";
const PSQL = "cd /; setpriv --reuid postgres /usr/lib/postgresql/17/bin/psql -XqAtc";
const at = (host: number): string => `${NET}.0.1${host}`;
const FILE = shownFile("config-file")
  .replace("data: nfs", "data: disk")
  .replace(/device: .*/, `device: ${DISK}`)
  .replaceAll("192.0.2.", `${NET}.0.1`);
/** The same services by the words of `muster example`. */
const EXAMPLES = [
  `service unit=haproxy data=none address=${at(10)} check=http://localhost/`,
  `service unit=php8.4-fpm,nginx data=disk device=${DISK} directory=/var/www/shop address=${at(11)}`,
  `postgresql address=${at(20)}`,
];

function apply(text: string, options = ""): { ok: boolean; out: string } {
  install(["node1"], "/root/services.yaml", text);
  return on("node1", `muster apply /root/services.yaml --yes --wait ${options}`);
}

function mustApply(text: string, options = ""): string {
  const { ok, out } = apply(text, options);
  ensure(ok, out);
  return out;
}

/** The processes of the services on all nodes. */
function processes(): string {
  const line =
    "systemctl show -p MainPID --value haproxy nginx php8.4-fpm; head -n 1 /var/lib/postgresql/17/main/postmaster.pid";
  return NODES.map((node) => on(node, line).out).join();
}

const serves = (address: string): boolean =>
  lab("net", "curl", "-fsm3", "--noproxy", "*", `http://${address}:8080/`).out === "kept\n";

async function prepare(): Promise<void> {
  await shareDisk(NODES, DISK);
  everywhere(
    "mkdir -p /var/www/shop; sed -i 's|/usr/share/shop|/var/www/shop|' /etc/nginx/sites-enabled/shop",
  );
  must(
    "node1",
    `set -e; mount ${DISK} /mnt; echo kept >/mnt/index.html; umount /mnt; pg_ctlcluster 17 main start
    ${PSQL} 'create user app; create table written (n int); grant all on written to app'; pg_ctlcluster 17 main stop`,
  );
  init();
  must("node1", "pcs alert create id=notify path=/bin/true");
}

async function settled(): Promise<void> {
  const inSync = (): number =>
    on("node1", "crm_mon -1A").out.match(/-lag\s.*in-sync/g)?.length ?? 0;
  await until("both standbys are in sync", () => inSync() === 2, 180, 2_000);
  await rest("node1");
}

async function life(): Promise<string> {
  mustApply(FILE);
  await settled();
  ensure(serves(at(11)), "the shop does not answer");
  must("node1", "muster diff --prune /root/services.yaml");
  const before = processes();
  const more = FILE.replace(
    `address: ${at(11)}`,
    `address: [${at(12)}, ${at(11)}]\n    check: [none, http://localhost:8080/]`,
  );
  mustApply(more);
  ensure(serves(at(11)) && serves(at(12)), "an address does not answer");
  const moved = apply(more.replace("/var/www/shop", "/srv/shop"));
  ensure(
    !moved.ok && /services.yaml:11: .*leave the data of shop behind/.test(moved.out),
    moved.out,
  );
  ensure(processes() === before, "a service was restarted");
  const equipment = "pcs stonith config; pcs alert config; pcs resource defaults; pcs property";
  const kept = (): string => must("node1", equipment).replace(/^.*muster-applied.*\n/m, "");
  const had = kept();
  mustApply(more.replace(/ {2}shop:.*?(?= {2}db:)/s, ""), "--prune");
  ensure(holderOf("shop", "node1") === null && !serves(at(11)), "the shop still runs");
  ensure(kept() === had, `this has changed:\n${had}\n${kept()}`);
  mustApply(more);
  ensure(serves(at(12)), "the shop has lost its data");
  return "an address and a check restarted nothing, and --prune left the data, the fencing and the alert";
}

async function conversion(): Promise<string> {
  const tree = join(STATE, "fence/earlier");
  await $`dpkg-deb -x ${await releasedPackage("0.7.0")} ${tree}`;
  const program = must("node1", "readlink -f $(command -v muster)").trim();
  for (const [index, words] of EXAMPLES.entries())
    must("node1", `/lab/earlier${program} example ${words} >/root/${index}.yaml`);
  must("node1", "cd; muster apply [0-9].yaml --yes --wait");
  await settled();
  const notes = join(STATE, "answers");
  writeFileSync(notes, "");
  const clients = join(import.meta.dir, "../together/services/clients.py");
  const client = Bun.spawn([LAB, "net", "python3", clients, "database", notes, at(20)], {
    env: process.env,
    stdio: ["pipe", "inherit", "inherit"],
  });
  const written = (): string[] => readFileSync(notes, "utf8").match(/(?<=^\S+ \S+ )\d+/gm) ?? [];
  try {
    await until("the client writes", () => written().length > 5, 60);
    const before = processes();
    ensure(
      !on("node1", "muster check").out.includes("older-example"),
      "the check sees a difference",
    );
    install(["node1"], "/root/services.yaml", FILE);
    must("node1", "muster diff --prune /root/services.yaml");
    mustApply(FILE, "--prune");
    // As an example that is older still.
    must("node1", "pcs resource meta haproxy-address requires= move-after-failures=");
    const { out } = on("node1", "muster check");
    const diff = /muster example .*\| muster diff -/.exec(out)?.[0];
    ensure(out.includes("older-example:haproxy") && diff !== undefined, out);
    ensure(on("node1", diff).out.includes("requires"), `${diff} does not show the repair`);
    mustApply(FILE, "--prune");
    ensure(!on("node1", "muster check").out.includes("older-example"), "the notice has stayed");
    ensure(processes() === before, "a service was restarted");
    const told = written();
    ensure(told.length === Number(told.at(-1)) - Number(told[0]) + 1, "a write has failed");
    const stored = new Set(must(holder(at(20)), `${PSQL} 'select n from written'`).split("\n"));
    ensure(stored.isSupersetOf(new Set(told)), "writes are lost");
    return `nothing restarted, and none of ${told.length} writes failed`;
  } finally {
    client.kill();
  }
}

function root(): string {
  const built = lab("rootfs", ROOT, ...PACKAGES.split(" "));
  ensure(built.ok, built.out);
  process.env["LAB_SETUP"] = join(import.meta.dir, "../together/services/root.sh");
  return ROOT;
}

await runChecks({ nodes: NODES.length, bare: true, root, prepare }, [
  { name: "life", run: life, spoils: true },
  { name: "conversion", run: conversion, spoils: true },
]);
