/** Ordinary applications by own-application.md, with their settings and busy clients. See harness/checks.ts for its use. */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Finding } from "../../../internal/reports/status/mod.ts";
import { shownFiles } from "../../harness/guide.ts";
import { type Check, ensure, runChecks } from "../harness/checks.ts";
import { install, LAB, lab, labAsync, must, on, STATE, until } from "../harness/machines.ts";
import { allOnline, holderOf, rest } from "../harness/services.ts";
import { shareDisk } from "../harness/shared-disk.ts";
import { everywhere, init, NET, NODES } from "../harness/web-service/site.ts";
import { CHECK_ALL, OF_SERVICES, UNANSWERED } from "./own-application/finding.ts";
import { commandsOf } from "./own-application/guide.ts";

const PACKAGES =
  "resource-agents kmod e2fsprogs psmisc python3 curl openssl postfix dovecot-imapd samba smbclient bind9 bind9-dnsutils nginx haproxy docker.io docker-cli docker-compose busybox-static";
const LIMIT_S = 400;
const ADDRESSES = { mail: `${NET}.0.115`, smb: `${NET}.0.116`, dns: `${NET}.0.117` };
const CERTIFICATE = "/etc/ssl/certs/ssl-cert-snakeoil.pem";
process.env["LAB_SETUP"] = join(import.meta.dir, "own-application/setup.sh");
let root = "";

const run = (command: string, node = "node1"): string =>
  must(node, `cd; ${command.replaceAll("192.0.2.1", `${NET}.0.11`)}`);
const where = (id: string, from = "node1"): string => holderOf(id, from) ?? "";
const next = (node: string): string => NODES[(NODES.indexOf(node) + 1) % NODES.length]!;
const client = (...words: string[]) => lab("net", "chroot", root, ...words);
const tell = (line: string): void => console.log(`        ${line}`);

function warningsIn(printed: string): Finding[] {
  const { findings } = JSON.parse(/^\{.*/m.exec(printed)?.[0] ?? "{}") as { findings?: Finding[] };
  ensure(findings !== undefined, `muster check has no result: ${printed}`);
  return findings.filter(({ severity }) => severity !== "notice");
}

function ensureWarnings(wanted: string[], node = "node1"): void {
  const found = warningsIn(on(node, CHECK_ALL).out);
  const ids = found.map(({ id }) => id).sort();
  ensure(
    `${ids}` === `${wanted.toSorted()}`,
    found.map(({ id, text }) => `${id}: ${text}`).join("\n") || "no warning",
  );
}

function ensureSame(paths: string): void {
  const sums = NODES.map((node) => must(node, `cat ${paths} | md5sum`));
  ensure(new Set(sums).size === 1, `${paths} differs between the nodes`);
}

async function setUp(): Promise<void> {
  // As after a real installation, each node has its own key.
  everywhere("rndc-confgen -a -u bind >/dev/null 2>&1");
  init();
  for (const name of ["mail", "files"]) await shareDisk(NODES, `/dev/disk/by-id/scsi-${name}`);
  const commands = [
    "Several units and folders",
    "UDP, and a service that binds its address",
  ].flatMap(commandsOf);
  for (const command of commands) {
    const said = run(command);
    const warnings = said.match(/^Warning.*/gm)?.filter((line) => !line.includes("[no-alert]"));
    ensure(!warnings?.length, `${warnings}`);
  }
  run(
    "muster example service unit=nginx data=none address=192.0.2.10 check=http://localhost/ | muster apply - --yes --wait",
  );
  run("muster example service unit=tide data=none | muster apply - --yes --wait");
  everywhere(commandsOf("Deploy a new version").at(-1)!);
  ensure(
    run("apt-config dump").includes('Package-Blacklist:: "dovecot-"'),
    "apt has not read the exemption",
  );
}

/** Each is changed on the node that serves it. */
function changeSettings(): void {
  const [edit, sync, acknowledge] = commandsOf("Change the settings");
  const [mail, smb, dns] = ["postfix", "smbd", "named-address"].map((id) => where(id)) as [
    string,
    string,
    string,
  ];
  run(`${edit}; echo 'team: office' >>/etc/aliases; newaliases`, mail);
  run("printf '[second]\\npath = /srv/files\\n' >>/etc/samba/smb.conf", smb);
  run("echo 'new A 192.0.2.2' >>/etc/bind/db.example", dns);
  run(acknowledge!);
  must("node2", "sed -i 's/notify no;/& version none;/' /etc/bind/named.conf.options");
  const differing = [
    "postfix:/etc/aliases",
    "postfix:/etc/postfix/main.cf",
    "smbd:/etc/samba/smb.conf",
    "named:/etc/bind/db.example",
  ];
  ensureWarnings(differing.map((subject) => `service-file-differs:${subject}`));
  console.log(run(sync!, mail));
  run("muster sync smbd --yes", smb);
  console.log(run("muster sync named --yes", dns));
  run(
    `openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -subj /CN=renewed.example.test -keyout /etc/ssl/private/ssl-cert-snakeoil.key -out ${CERTIFICATE} 2>/dev/null`,
    next(mail),
  );
  const said = run("muster sync postfix --yes", next(mail));
  ensure(said.includes("snakeoil.key") && !said.includes("PRIVATE"), said);
  ensure(
    !must("node1", "cat /etc/bind/named.conf.options").includes("version"),
    "an acknowledged file was copied",
  );
  ensureWarnings([]);
}

/** By what the clients see. */
function changesHold(): boolean {
  const greeting = `import smtplib; s = smtplib.SMTP("${ADDRESSES.mail}", local_hostname="c", timeout=9); s.starttls(); s.ehlo(); s.mail("a@example.test")
print(s.esmtp_features["size"], s.rcpt("team@example.test")[0], b"renewed" in s.sock.getpeercert(True))`;
  return (
    lab("net", "python3", "-c", greeting).out.trim() === "50000000 250 True" &&
    client("smbclient", `//${ADDRESSES.smb}/second`, "-U", "office%first", "-t", "5", "-c", "pwd")
      .ok &&
    client("dig", "+short", "+time=2", `@${ADDRESSES.dns}`, "new.example.test").out.includes(".2")
  );
}

function moveAllTo(node: string): void {
  const ids = { postfix: "postfix", smbd: "smbd", named: "named-address" };
  for (const [name, id] of Object.entries(ids))
    if (where(id) !== node) run(`muster move ${name} ${node}`);
}

async function powerCut(): Promise<void> {
  const node = where("postfix");
  lab("kill", node);
  await until(
    "postfix has moved",
    () => ![node, ""].includes(where("postfix", next(node))),
    LIMIT_S,
    2_000,
  );
  await until("all nodes are back", () => allOnline(next(node), NODES.length), LIMIT_S, 2_000);
  await rest("node1");
}

/** The control: each node runs a check just after its upgrade, while others still have the old package. */
async function rollingUpgrade(): Promise<void> {
  const script = `dpkg -i /opt/tide-2.deb; systemctl daemon-reload; ${CHECK_ALL} >/lab/check-$(hostname) || true`;
  install(NODES, "/etc/muster/rolling/patch", `#!/bin/sh -e\n${script}\n`);
  const boots = (): string[] => NODES.map((node) => lab("leader", node).out);
  const before = boots();
  const begun = labAsync("exec", "node1", "muster rolling reboot --run patch --yes");
  const hasFinished = (): boolean => {
    // A container that reboots only ends, so this stands in for the firmware.
    for (const node of NODES)
      if (!lab("leader", node).ok) for (const verb of ["kill", "boot"]) lab(verb, node);
    const { out } = on("node1", "muster rolling status");
    ensure(!out.includes("has stopped"), out);
    return out.includes("has finished");
  };
  await until("the rolling run has finished", hasFinished, 6 * LIMIT_S, 3_000);
  await begun;
  ensure(!boots().some((each) => before.includes(each)), "a node was not rebooted");
  const raised = NODES.flatMap((node) =>
    warningsIn(readFileSync(join(STATE, `fence/check-${node}`), "utf8")),
  ).filter(({ kind }) => [...OF_SERVICES, ...UNANSWERED, "agent-differs"].includes(kind));
  ensure(raised.length === 0, `${raised.map(({ text }) => text)}`);
  ensureSame("/etc/tide/*");
}

async function life(): Promise<string> {
  const fileOf = (kind: string): string => join(STATE, `confirmed-${kind}`);
  const confirmed = (kind: string): string[] =>
    readFileSync(fileOf(kind), "utf8").match(/\d+/g) ?? [];
  const clients = Object.entries(ADDRESSES).map(([kind, address]) => {
    writeFileSync(fileOf(kind), "");
    const program = join(import.meta.dir, "own-application/clients.py");
    return Bun.spawn([LAB, "net", "python3", program, kind, address, fileOf(kind), root], {
      env: process.env,
      detached: true,
    });
  });
  // Their own process groups also hold the programs that they run, but get no signal that is meant for this test.
  const endClients = (): void => {
    for (const { pid } of clients.splice(0)) process.kill(-pid);
  };
  process.prependListener("exit", endClients);
  const stored = {
    mail: () =>
      on(where("postfix"), "postqueue -f; grep -ao '^Subject: mail-[0-9]*-' /var/mail/office").out,
    smb: () => on(where("smbd"), "find /srv/files -type f -size +0").out,
  };
  const events: [string, () => unknown][] = [
    ["sync", changeSettings],
    ...NODES.map((node): [string, () => unknown] => [`move to ${node}`, () => moveAllTo(node)]),
    ["power cut", powerCut],
    ["rolling reboot", rollingUpgrade],
  ];
  try {
    for (const [name, event] of events) {
      await event();
      const counts = Object.keys(ADDRESSES).map((kind) => [kind, confirmed(kind).length] as const);
      const areServed = (): boolean =>
        counts.every(([kind, count]) => confirmed(kind).length > count + 2);
      await until(`all clients are served after the ${name}`, areServed, LIMIT_S, 1_000);
      await until(`the changed settings hold after the ${name}`, changesHold, 60, 2_000);
      for (const [kind, read] of Object.entries(stored)) {
        const promised = confirmed(kind);
        const isComplete = (): boolean =>
          new Set(read().match(/(?<=-)\d+(?=-)/g)).isSupersetOf(new Set(promised));
        await until(`all confirmed by ${kind} is there after the ${name}`, isComplete, 120, 3_000);
      }
      tell(
        `${name}: all of ${confirmed("mail").length} mails and ${confirmed("smb").length} files are there`,
      );
    }
  } finally {
    endClients();
  }
  run("pcs resource cleanup; crm_resource --wait");
  ensureWarnings([]);
  return "the changes held on every node, and nothing confirmed was lost";
}

function broken(): string {
  const cases = [
    ["named", "/etc/bind/db.example", "broken A no-address", next(where("named-address"))],
    ["nginx", "/etc/nginx/nginx.conf", "broken;", where("nginx-address")],
    ["postfix", "/etc/postfix/main.cf", "broken line", next(where("postfix"))],
    ["smbd", "/etc/samba/smb.conf", "security = broken\n[broken", next(where("smbd"))],
  ] as const;
  for (const [name, file, line, node] of cases) {
    run(`cp -p ${file} /root/whole; echo '${line}' >>${file}`, node);
    const { ok, out } = on(node, `muster sync ${name} --yes`);
    console.log(out);
    ensure(!ok, `a broken ${file} was synced`);
    const others = NODES.filter((each) => each !== node);
    ensure(
      others.every((each) => !on(each, `grep broken ${file}`).ok),
      `another node has kept the broken ${file}`,
    );
    run(`cp -p /root/whole ${file}; crm_resource --wait`, node);
    ensureSame(file);
  }
  run("pcs resource cleanup; crm_resource --wait");
  ensureWarnings([]);
  return `${cases.length} broken files stayed on their node`;
}

async function nodeOff(): Promise<void> {
  const [node, away] = [where("smbd"), next(where("smbd"))];
  lab("stop", away);
  await rest(node);
  run("printf '[third]\\npath = /srv/files\\n' >>/etc/samba/smb.conf", node);
  const { ok, out } = on(node, "muster sync smbd --yes");
  console.log(out);
  ensure(!ok && out.includes(away), out);
  ensure(
    on(node, "muster status").out.includes(`has not reached ${away}`),
    "the status does not name the node",
  );
  lab("boot", away);
  await until("all nodes are back", () => allOnline(node, NODES.length), LIMIT_S, 2_000);
  const isNamed = (): boolean =>
    on(node, "muster status").out.includes(`smb.conf of smbd is not the same on ${away}`);
  await until("the status names the returned node", isNamed, LIMIT_S, 3_000);
  run("muster sync smbd --yes", node);
  await rest(node);
  ensureWarnings([]);
}

/** The first may change the cluster, and the second may watch it. hacluster has every right of the API. */
function rights(): string {
  const secret = "correct-horse";
  everywhere(
    "useradd -m -G haclient admin; useradd -m watcher; printf 'admin:lab\\nwatcher:lab\\n' | chpasswd",
  );
  run("muster access add-reader watcher");
  run(
    `install -m 600 /dev/null /etc/nginx/own.inc; echo 'set $a ${secret};' >/etc/nginx/own.inc; echo '# password ${secret}' >>/etc/nginx/nginx.conf`,
  );
  const request = JSON.stringify({ node: "node1", service: "nginx", step: "list" });
  writeFileSync(join(STATE, "fence/question"), JSON.stringify({ request, proof: "" }));
  const said = ["admin", "watcher", "hacluster"].flatMap((user) => {
    const as = (line: string) => on("node1", `runuser -u ${user} -- ${line}`);
    const sync = as("/usr/sbin/muster sync nginx --dry-run");
    ensure(!sync.ok && sync.out.includes("root"), sync.out);
    const token = run(
      `curl -sk -d username=${user} -d password=lab https://localhost:2224/remote/auth`,
    );
    const asked = run(
      `curl -sk -b token=${token} --data-urlencode question@/lab/question https://localhost:2224/remote/sync_settings`,
    );
    const looked = as("/usr/sbin/muster look syncSettings </lab/question").out;
    tell(`${user}: ${asked.trim()}`);
    ensure(!(asked + looked).includes("/etc/nginx"), asked + looked);
    return [sync.out, asked, looked];
  });
  // An earlier check may have moved nginx away, and a first sync from an idle node needs --force.
  said.push(on("node1", CHECK_ALL).out, run("muster sync nginx --yes --json --force"));
  said.push(run("muster incident part"));
  said.push(
    ...NODES.map(
      (node) => on(node, "journalctl; cat /var/log/pcsd/* /var/log/pacemaker/*.log").out,
    ),
  );
  ensure(!said.join().includes(secret), "the secret was shown");
  ensureSame("/etc/nginx/own.inc");
  return "only root could sync, and no output, log or incident file has the secret";
}

/** The cluster's own mail server stands in for one outside, which the check must not let pass. */
async function alert(): Promise<void> {
  const [node, idle] = [where("postfix"), next(where("postfix"))];
  run(
    "pcs alert create id=notify path=muster:incidents; pcs alert recipient add notify value=office@example.test",
  );
  ensure(!on(idle, "muster alert test").ok, "a mail that stays in the queue counts as sent");
  run(`pcs alert update notify options smtp=${ADDRESSES.mail} from=cluster@example.test`);
  ensureWarnings(["alert-needs-service"]);
  run("muster alert test", idle);
  must(where("tide"), "systemctl kill -s KILL tide");
  for (const subject of [`test message from ${idle}`, "tide"])
    await until(
      `a mail says '${subject}'`,
      () => on(node, `grep '^Subject:.*${subject}' /var/mail/office`).ok,
      LIMIT_S,
      2_000,
    );
  run("pcs alert remove notify; pcs resource cleanup; crm_resource --wait");
}

const STACK = `set -e; mkdir -p /opt/stack /tmp/image/bin; cp /usr/bin/busybox /tmp/image/bin; echo stack >/tmp/image/index.html
printf '{"data-root":"/lab/store-%s","bridge":"none","iptables":false,"ip6tables":false}' $(hostname) >/etc/docker/daemon.json
systemctl daemon-reload; systemctl start docker; tar -C /tmp/image -c . | docker import - stack:1
echo 'services: {web: {image: "stack:1", network_mode: host, stop_signal: SIGKILL, command: /bin/busybox httpd -f -p 8090 -h /}}' >/opt/stack/compose.yaml`;

async function compose(): Promise<string> {
  const { path, text } = shownFiles("own-application").find((each) =>
    each.path.endsWith("stack.service"),
  )!;
  install(NODES, path, text);
  everywhere(`chmod 644 ${path}; ${STACK}`);
  for (const command of commandsOf("Compose")) run(command);
  const serves = (word: string) => (): boolean =>
    lab(
      "net",
      "curl",
      "-fsm3",
      "--noproxy",
      "*",
      `http://${NET}.0.118:8090/index.html`,
    ).out.includes(word);
  await until("the stack serves", serves("stack"), LIMIT_S, 1_000);
  const node = where("stack-address");
  must(node, "docker kill stack-web-1");
  await until(
    "the container runs again",
    () => on(node, "docker ps -q").out !== "",
    LIMIT_S,
    1_000,
  );
  run("crm_resource --wait; pcs resource cleanup; crm_resource --wait");
  run("sed -i 's/8090/8090 -v/' /opt/stack/compose.yaml");
  ensureWarnings(["service-file-differs:stack:/opt/stack/compose.yaml"]);
  console.log(run("muster sync stack --yes"));
  for (const each of NODES) must(each, "docker ps --no-trunc | grep -e -v");
  ensureWarnings([]);
  return "a dead container was restarted, and a changed compose.yaml reached every node";
}

const CHECKS: Check[] = [
  { name: "life", run: life },
  { name: "broken", run: broken },
  { name: "node-off", run: nodeOff },
  { name: "rights", run: rights },
  { name: "alert", run: alert },
  { name: "compose", run: compose },
];

await runChecks(
  {
    nodes: NODES.length,
    bare: true,
    root() {
      const built = lab("rootfs", "applications", ...PACKAGES.split(" "));
      ensure(built.ok, built.out);
      root = built.out.trim().split("\n").at(-1)!;
      return "applications";
    },
    prepare: setUp,
  },
  CHECKS,
);
