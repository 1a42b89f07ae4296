/** The machines of one cluster, with watchdogs, a client for each service and the surroundings. */
import { mkdirSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { $ } from "bun";
import { ensure, takeDownAtExit } from "../../harness/checks.ts";
import {
  install,
  LAB_DIR,
  lab,
  labAsync,
  must,
  on,
  peek,
  STATE,
  until,
  witnessAtBoot,
} from "../../harness/machines.ts";
import { addHardware, WATCHDOG } from "../../harness/watchdogs/hardware.ts";
import { Client, VIP } from "../../harness/web-service/site.ts";
import { Records } from "./records.ts";

export const SHOP = "10.77.0.101";

const SHOP_UNIT = "[Service]\nExecStart=/usr/sbin/haproxy -db -f /etc/shop.cfg\n";
const WHOLE_S = 240;

export class Site {
  readonly members = ["node1", "node2", "node3"];
  readonly records: Records;
  /** By service. A client begins to ask when its service has been added. */
  readonly clients = new Map<string, Client>();

  constructor(name: string) {
    const time = new Date().toISOString().replace(/\D/g, "").slice(0, 14);
    this.records = new Records(join(LAB_DIR, "results", `${name}-${time}`));
  }

  /** Blank machines with the package of LAB_DEB. All is removed when this process exits. */
  async open(): Promise<void> {
    mkdirSync(this.records.folder, { recursive: true });
    console.log(`log: ${this.records.folder}/story.log`);
    lab("down");
    const up = lab("up", "local", `${this.members.length}`);
    ensure(up.ok, up.out);
    let surroundings: Bun.Subprocess | undefined;
    process.on("exit", () => {
      surroundings?.kill();
      for (const client of this.clients.values()) client[Symbol.dispose]();
    });
    takeDownAtExit();
    await giveOwnVar("node1");
    await addHardware(this.members);
    for (const node of this.members) this.prepare(node);
    const network = `--net=/run/netns/halab-${process.env["LAB_ID"]}`;
    const program = [process.execPath, join(import.meta.dir, "surroundings.ts")];
    surroundings = Bun.spawn(
      ["nsenter", network, ...program, this.records.folder, ...this.members],
      { env: process.env, stdio: ["pipe", "inherit", "inherit"] },
    );
  }

  /** What install.md asks for on each machine, and the script for patch night. */
  prepare(node: string): void {
    install([node], "/etc/systemd/system/shop.service", SHOP_UNIT);
    install([node], "/etc/muster/rolling/patch", "#!/bin/sh\ndate >>/root/patched\n");
    must(
      node,
      `set -e; ln -sf /lab/${node}.watchdog ${WATCHDOG}; chmod 644 /etc/systemd/system/shop.service
      sed s/:80/:8080/ /etc/haproxy/haproxy.cfg >/etc/shop.cfg; systemctl daemon-reload
      echo hacluster:lab | chpasswd; systemctl enable --now pcsd`,
    );
    witnessAtBoot(node, [VIP, SHOP]);
  }

  /** Types a command, which must succeed. */
  async type(line: string, node = "node1"): Promise<string> {
    const { ok, out } = await this.attempt(line, node);
    ensure(ok, `${node}# ${line}\n${out}`);
    return out;
  }

  async attempt(line: string, node = "node1"): Promise<{ ok: boolean; out: string }> {
    this.records.tell(`${node}# ${line}`);
    const ran = await labAsync("exec", node, `set -e; cd /root; exec 2>&1; ${line}`);
    this.records.tell(`${ran.ok ? "done" : "FAILED"}\n${ran.out}`);
    return ran;
  }

  /** A fault or its repair, by the lab's own words. */
  act(...words: string[]): void {
    this.records.tell(`lab ${words.join(" ")}`);
    const { ok, out } = lab(...words);
    ensure(ok, out);
  }

  /** Whether a machine that is down boots again. */
  setPower(node: string, isOn: boolean): void {
    const file = join(STATE, `${node}.off`);
    if (isOn) rmSync(file, { force: true });
    else writeFileSync(file, "");
  }

  isOn(node: string): boolean {
    return peek(node, "status") !== null;
  }

  /** The node that has the address. */
  holder(address = VIP): string {
    const node = this.members.find((each) =>
      peek(each, "net/fib_trie")?.includes(`-- ${address}\n`),
    );
    ensure(node !== undefined, `no node has ${address}`);
    return node;
  }

  /** A member that does not run the web service. */
  other(): string {
    const holder = this.holder();
    return this.members.findLast((node) => node !== holder)!;
  }

  async addClient(service: string, address: string, port: number): Promise<void> {
    const client = new Client(address, port);
    this.clients.set(service, client);
    await client.served(60);
  }

  /** Until all members are online, the cluster is idle and the clients have answers. */
  async whole(): Promise<void> {
    const line = `crm_mon -1 | grep -q 'Online: . ${this.members.join(" ")} ]' && timeout 60 crm_resource --wait`;
    await until("all members are online", () => on("node1", line).ok, WHOLE_S, 2_000);
    for (const client of this.clients.values()) await client.served(WHOLE_S);
  }
}

/** The machines share the host's disk. This one gets a small /var that can be filled, and that outlasts its reboots. */
async function giveOwnVar(node: string): Promise<void> {
  const [folder, copy] = [varOf(node), join(STATE, node, "var")];
  lab("kill", node);
  await $`rm -rf ${folder}/lib/apt/lists ${folder}/cache/apt && cp -a ${folder} ${copy}`;
  await $`mount -t tmpfs -o size=256m,mode=755 var ${folder} && cp -a ${copy}/. ${folder}`;
  lab("boot", node);
}

/** As the host sees it. */
export function varOf(node: string): string {
  return join(STATE, node, "root/var");
}
