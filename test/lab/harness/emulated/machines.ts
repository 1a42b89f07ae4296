/**
 * Emulated machines, for what a container cannot have: a kernel of its own, and a watchdog that resets it.
 * Each runs Debian with systemd and muster, and has a disk /dev/vdb. node1 is 192.0.2.1 in the cluster's network
 * and 203.0.113.1 in one for replication. A third network carries the commands. All exist only in a namespace of their own.
 * LAB_DEB names muster's package, and KERNEL_DEB Debian's linux-image-VERSION-amd64 package.
 */
import { appendFileSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { $ } from "bun";
import { ensure } from "../checks.ts";
import { LAB_DIR, lab, type Ran } from "../machines.ts";

/** Without hardware support, everything takes ten times as long or more. */
export const LIMIT_S = 600;
const TOKEN_MS = 20_000;
const NAMESPACE = `emulated-${process.env["LAB_ID"]}`;
const IN_NAMESPACE = ["nsenter", `--net=/run/netns/${NAMESPACE}`];
/** Every command with its output, and the consoles. It outlasts the machines. */
export const LOG = join(LAB_DIR, "results", `${NAMESPACE}.log`);

const NETWORKS = ["wire", "shell", "mirror"] as const;

interface Site {
  /** Holds the kernel and the disks. */
  folder: string;
  /** The Debian root that has qemu and busybox. */
  emulator: string;
  count: number;
  ownDisks: boolean;
  watchdogCard: boolean;
}

export class Machine {
  readonly name: string;
  /** What the console has shown in all boots, by `performance.now()`. */
  readonly console: { atMs: number; text: string }[] = [];
  /** When the machine was reset or lost power; null while it runs. A reset leaves it off. */
  offMs: number | null = 0;
  /** QEMU's machine type for the next boot. */
  type = "pc";
  readonly #id: number;
  readonly #site: Site;
  #qemu: Bun.Subprocess | null = null;

  constructor(id: number, site: Site) {
    this.name = `node${id}`;
    this.#id = id;
    this.#site = site;
  }

  /** Resolves when the machine takes commands. */
  async boot(): Promise<void> {
    const { folder, emulator, count, ownDisks, watchdogCard } = this.#site;
    const libraries = join(emulator, "usr/lib/x86_64-linux-gnu");
    const card = (network: string, at: number): string =>
      `-netdev tap,id=${network},ifname=${network}${this.#id},script=no,downscript=no
       -device virtio-net-pci,netdev=${network},romfile=,mac=02:00:00:00:0${at}:0${this.#id}`;
    const words = `${libraries}/ld-linux-x86-64.so.2 --library-path ${libraries}
      ${emulator}/usr/bin/qemu-system-x86_64 -L ${emulator}/usr/share/qemu -L ${emulator}/usr/share/seabios
      -machine ${this.type} -accel tcg -cpu Westmere -m 1500 -nodefaults -display none -no-reboot -serial stdio -kernel vmlinuz -initrd initrd
      -drive file=${this.name}.disk,format=raw,if=none,id=root,cache=unsafe -device virtio-blk-pci,drive=root
      -drive file=${ownDisks ? this.name : "shared"}.data,format=raw,if=none,id=data,cache=unsafe,file.locking=off
      -device virtio-blk-pci,drive=data,share-rw=on ${NETWORKS.map(card).join(" ")}${watchdogCard ? " -device i6300esb" : ""}`;
    const kernel =
      "console=ttyS0 quiet no_timer_check net.ifnames=0 mitigations=off cryptomgr.notests " +
      `norandmaps init_on_alloc=0 audit=0 apparmor=0 selinux=0 systemd.service_watchdogs=0 NODE=${this.#id} NODES=${count}`;
    const qemu = Bun.spawn([...IN_NAMESPACE, ...words.split(/\s+/), "-append", kernel], {
      cwd: folder,
      // Linux shares the processors among sessions, so each machine gets one, as each container does.
      detached: true,
      env: { ...process.env, QEMU_MODULE_DIR: join(libraries, "qemu") },
      stdio: ["pipe", "pipe", "inherit"],
    });
    this.#qemu = qemu;
    this.offMs = null;
    void this.#listen(qemu.stdout);
    await this.until("true");
  }

  powerOff(): void {
    this.#qemu?.kill("SIGKILL");
  }

  /** Takes the machine off a network without a sign, or puts it back. */
  async setConnected(connected: boolean, network: "wire" | "mirror" = "wire"): Promise<void> {
    await $`ip -n ${NAMESPACE} link set ${network}${this.#id} ${connected ? ["master", network] : "nomaster"}`;
  }

  /** A shell line. It fails when the machine goes off meanwhile. */
  async run(line: string): Promise<Ran> {
    const client = [join(this.#site.emulator, "usr/bin/busybox"), "nc", `198.51.100.${this.#id}`];
    const child = Bun.spawn([...IN_NAMESPACE, ...client, "23"], {
      stdin: Buffer.from(`(${line}\n) </dev/null 2>&1; echo "[exit $?]"\n`),
      stderr: "ignore",
      timeout: 1000 * LIMIT_S,
    });
    const watch = setInterval(() => this.offMs !== null && child.kill(), 500);
    const text = await new Response(child.stdout).text();
    clearInterval(watch);
    if (text !== "") this.#log(`# ${line}\n${text.trimEnd()}`);
    return { ok: text.endsWith("[exit 0]\n"), out: text.replace(/\[exit \d+\]\n$/, "") };
  }

  /** The same, and it must go well. */
  async must(line: string): Promise<string> {
    const { ok, out } = await this.run(line);
    ensure(ok, `${this.name}# ${line}\n${out}`);
    return out;
  }

  /** Repeats a shell line until it goes well. */
  async until(line: string, limitS = LIMIT_S): Promise<void> {
    const endMs = performance.now() + 1000 * limitS;
    while (!(await this.run(line)).ok) {
      ensure(this.offMs === null, `${this.name} is off: see ${LOG}`);
      ensure(performance.now() < endMs, `not within ${limitS} s: ${this.name}# ${line}`);
      await Bun.sleep(3_000);
    }
  }

  async #listen(output: ReadableStream<Uint8Array>): Promise<void> {
    let rest = "";
    for await (const chunk of output) {
      const lines = `${rest}${Buffer.from(chunk)}`.split(/\r?\n/);
      rest = lines.pop()!;
      for (const text of lines) {
        if (text !== this.console.at(-1)?.text) this.#log(`: ${text}`);
        this.console.push({ atMs: performance.now(), text });
      }
    }
    this.offMs = performance.now();
    this.#log(" is off");
  }

  #log(text: string): void {
    appendFileSync(LOG, `${new Date().toISOString()} ${this.name}${text}\n`);
  }
}

function packageIn(variable: string): string {
  const path = process.env[variable];
  ensure(path !== undefined, `${variable} must name a .deb file`);
  return resolve(path);
}

function rootOf(...words: string[]): string {
  const { ok, out } = lab("rootfs", ...words);
  ensure(ok, out);
  return out.trim().split("\n").at(-1)!;
}

async function makeNetworks(count: number): Promise<void> {
  await $`ip netns add ${NAMESPACE}`;
  for (const network of NETWORKS) {
    await $`ip -n ${NAMESPACE} link add ${network} up type bridge forward_delay 0`;
    for (let id = 1; id <= count; id++) {
      await $`ip -n ${NAMESPACE} tuntap add ${network}${id} mode tap`;
      await $`ip -n ${NAMESPACE} link set ${network}${id} master ${network} up`;
    }
  }
  await $`ip -n ${NAMESPACE} addr add 198.51.100.254/24 dev shell`;
}

/** `pcs cluster setup` would take minutes. */
function clusterSetup(count: number, quorum: string): string {
  const nodes = Array.from({ length: count }, (_, at) => at + 1).map(
    (id) => `node {\nname: node${id}\nring0_addr: node${id}\nnodeid: ${id}\n}`,
  );
  return `cat >/etc/corosync/corosync.conf <<'END'
totem {\nversion: 2\ncluster_name: test\ntransport: knet\ntoken: ${TOKEN_MS}\njoin: 1000\n}
nodelist {\n${nodes.join("\n")}\n}
quorum {\nprovider: corosync_votequorum\n${quorum}\n}
logging {\nto_logfile: yes\nlogfile: /var/log/corosync/corosync.log\ntimestamp: on\n}
END`;
}

/**
 * For a setup script. It makes pcsd's key, which would take minutes under emulation, and logs in for these nodes.
 * All machines get the same key and tokens.
 */
export function withPcsd(...known: string[]): string {
  const login =
    known.length === 0
      ? ""
      : `pcs host auth ${known.map((node) => `${node} addr=127.0.0.1`).join(" ")} -u hacluster -p lab`;
  return `unshare --net bash -ec 'ip link set lo up; /usr/libexec/muster/start/pcsd & trap "kill $!; wait" EXIT
  timeout 120 sh -c "until nc -z 127.0.0.1 2224; do sleep 1; done"; ${login}'
${known.map((node) => `sed -i '0,/127.0.0.1/s//${node}/' /var/lib/pcsd/known-hosts`).join("\n")}
systemctl -q enable pcsd`;
}

/** Polls inside one shell, because each new one is costly. */
export const waitFor = (condition: string): string => `until ${condition}; do sleep 3; done`;

interface Equipment {
  /** A shell script that runs once in the image, at full speed. apt works there. */
  setup?: string;
  /** Kernel modules to load at each boot. */
  modules?: string[];
  /** Lines for that section of corosync.conf. */
  quorum?: string;
  /** The first so many machines are the cluster's nodes; by default, all are. */
  members?: number;
  /** Each machine has its own small /dev/vdb, instead of one that all share. */
  ownDisks?: boolean;
  watchdogCard?: boolean;
}

/**
 * Boots the machines of a cluster that is set up, but not started. They end with this process.
 * pcsd is disabled, unless the setup uses `withPcsd`.
 */
export async function emulateMachines(
  count: number,
  {
    setup = "",
    modules = [],
    quorum = "",
    members = count,
    ownDisks = false,
    watchdogCard = true,
  }: Equipment,
): Promise<Machine[]> {
  const packages = [packageIn("KERNEL_DEB"), packageIn("LAB_DEB")];
  const emulator = rootOf("emulator", "qemu-system-x86", "busybox-static");
  const folder = mkdtempSync(join(LAB_DIR, "emulated-"));
  const site = { folder, emulator, count, ownDisks, watchdogCard };
  const machines = Array.from({ length: count }, (_, at) => new Machine(at + 1, site));
  process.on("exit", () => {
    for (const machine of machines) machine.powerOff();
    Bun.spawnSync(["ip", "netns", "delete", NAMESPACE]);
    rmSync(folder, { recursive: true });
  });
  for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"]) process.on(signal, () => process.exit(1));
  mkdirSync(join(LAB_DIR, "results"), { recursive: true });
  writeFileSync(LOG, "");
  writeFileSync(join(folder, "setup"), `${clusterSetup(members, quorum)}\n${setup}`);
  const sources = [rootOf("local"), join(emulator, "usr/bin/busybox"), ...packages, "setup"];
  await $`unshare --mount ${import.meta.dir}/image.sh ${sources} ${folder} ${modules}`.quiet();
  const disks = ownDisks ? machines.map(({ name }) => `${name}.data`) : "shared.data";
  await $`truncate -s ${ownDisks ? "64M" : "1G"} ${disks}`.cwd(folder);
  for (const { name } of machines) await $`/bin/cp root.disk ${name}.disk`.cwd(folder);
  await makeNetworks(count);
  await Promise.all(machines.map((machine) => machine.boot()));
  return machines;
}
