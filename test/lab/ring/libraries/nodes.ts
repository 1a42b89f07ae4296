/**
 * Rings of both stacks in namespaces of their own, on a switch that leads nowhere. Each node sees a
 * Debian root with Corosync (MUSTER_DEBIAN_ROOT) read-only, and a folder of the test as /mnt.
 */
import { randomBytes } from "node:crypto";
import { copyFileSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { basename, join } from "node:path";
import type { Subprocess } from "bun";
import { debianRootMissing, distFolder } from "../../../harness/debian-root.ts";

export type Stack = "corosync" | "muster";

const PROGRAMS: Record<Stack, string> = { corosync: "corosync -f", muster: "/mnt/muster ring" };
const ENV = { PATH: "/usr/sbin:/usr/bin:/sbin:/bin" };
const LIMIT_MS = 120_000;

/** Ends the program with a notice where the nodes cannot be made. */
export function requireCorosync(): void {
  const missing = debianRootMissing("usr/sbin/corosync");
  if (missing === null) return;
  console.log(`SKIPPED: ${missing}`);
  process.exit(0);
}

function must(...argv: string[]): void {
  const done = Bun.spawnSync(argv, { env: ENV });
  if (!done.success) throw new Error(`${argv.join(" ")}: ${done.stderr}`);
}

export async function until(what: string, holds: () => boolean | Promise<boolean>): Promise<void> {
  const deadline = performance.now() + LIMIT_MS;
  while (!(await holds())) {
    if (performance.now() > deadline) throw new Error(`waited in vain until ${what}`);
    await Bun.sleep(200);
  }
}

export class Nodes {
  readonly folder = mkdtempSync(join(tmpdir(), "muster-libraries-"));
  readonly ids: number[];
  readonly rings = new Map<number, Subprocess>();
  /** By node id, the process that keeps its namespaces; 0 is the switch. */
  readonly #keepers = new Map<number, Subprocess>();
  readonly #started = new Set<Subprocess>();

  /** `sections`: more of corosync.conf; `totem`: more lines of that section. */
  constructor(count: number, totem = "", sections = "") {
    this.ids = Array.from({ length: count }, (_, index) => index + 1);
    const nodes = this.ids.map(
      (id) => `node {\nname: node${id}\nnodeid: ${id}\nring0_addr: 10.66.0.${id}\n}\n`,
    );
    mkdirSync(join(this.folder, "conf"));
    writeFileSync(join(this.folder, "conf/authkey"), randomBytes(256), { mode: 0o600 });
    writeFileSync(
      join(this.folder, "conf/corosync.conf"),
      `totem {\nversion: 2\ncluster_name: libraries\ntransport: knet\n${totem}\n` +
        `crypto_cipher: aes256\ncrypto_hash: sha256\n}\nnodelist {\n${nodes.join("")}}\n` +
        "quorum {\nprovider: corosync_votequorum\n}\n" +
        `logging {\nto_stderr: yes\nto_syslog: no\ntimestamp: hires\n}\n${sections}\n`,
    );
    copyFileSync(join(distFolder(), "muster"), join(this.folder, "muster"));
  }

  async create(): Promise<void> {
    await this.#keep(0, "true");
    for (const side of ["br0", "br1"]) this.#onSwitch("link", "add", side, "up", "type", "bridge");
    const root = process.env["MUSTER_DEBIAN_ROOT"]!;
    for (const id of this.ids) {
      await this.#keep(
        id,
        `mount --bind -o ro ${root} ${root} && cd ${root} && mount -t tmpfs none dev && mkdir dev/shm &&
        cp -a /dev/null /dev/zero /dev/random /dev/urandom /dev/stdin dev &&
        mount -t proc proc proc && mount --bind ${this.folder} mnt &&
        mount --bind ${this.folder}/conf etc/corosync && hostname node${id} &&
        for folder in dev/shm run tmp var/lib/corosync; do mount -t tmpfs none $folder || exit; done`,
      );
      const netns = String(this.#keepers.get(id)!.pid);
      this.#onSwitch("link", "add", `n${id}`, "up", "type", "veth", "peer", "eth0", "netns", netns);
      this.plug(id, 0);
      const setUp = `ip link set lo up && ip addr add 10.66.0.${id}/24 dev eth0 && ip link set eth0 up`;
      must(...this.#inside(id, setUp));
    }
  }

  /** The namespaces end with this program, which has the other end of the keeper's input. */
  async #keep(id: number, setUp: string): Promise<void> {
    const script = `${setUp} && echo ready && exec cat`;
    const keeper = Bun.spawn(["unshare", "--net", "--mount", "--uts", "sh", "-c", script], {
      env: ENV,
      stdin: "pipe",
    });
    this.#keepers.set(id, keeper);
    if ((await keeper.stdout.getReader().read()).done) throw new Error(`cannot make node ${id}`);
  }

  #onSwitch(...words: string[]): void {
    must("nsenter", "-t", String(this.#keepers.get(0)!.pid), "--net", "ip", ...words);
  }

  #inside(id: number, line: string): string[] {
    const keeper = ["-t", String(this.#keepers.get(id)!.pid), "--net", "--mount", "--uts"];
    return ["nsenter", ...keeper, "chroot", process.env["MUSTER_DEBIAN_ROOT"]!, "sh", "-c", line];
  }

  /** Nodes hear each other while they are on the same side. */
  plug(id: number, side: 0 | 1): void {
    this.#onSwitch("link", "set", `n${id}`, "master", `br${side}`);
  }

  /** Builds a C program into /mnt. It opens Corosync's libraries at run time. */
  compile(source: string): void {
    must("cc", "-O2", source, "-o", join(this.folder, basename(source, ".c")), "-ldl");
  }

  /** Its output is added to the file `log` in {@link folder}. */
  spawn(id: number, line: string, log: string): Subprocess {
    const child = Bun.spawn(this.#inside(id, `exec ${line} >>/mnt/${log} 2>&1`), { env: ENV });
    this.#started.add(child);
    void child.exited.then(() => this.#started.delete(child));
    return child;
  }

  /** Both outputs, and the exit code if it is not 0. */
  async run(id: number, line: string): Promise<string> {
    const argv = this.#inside(id, `exec 2>&1; ${line}`);
    const child = Bun.spawn(argv, { env: ENV, timeout: LIMIT_MS, killSignal: "SIGKILL" });
    const [text, code] = await Promise.all([child.stdout.text(), child.exited]);
    return code === 0 ? text : `${text}[exit ${code}]\n`;
  }

  start(id: number, stack: Stack): void {
    this.rings.set(id, this.spawn(id, PROGRAMS[stack], `ring${id}.log`));
  }

  async stop(id: number, signal: NodeJS.Signals = "SIGTERM"): Promise<void> {
    const ring = this.rings.get(id);
    this.rings.delete(id);
    ring?.kill(signal);
    await ring?.exited;
  }

  /** Waits until each of these nodes has exactly that many members. */
  async formed(ids: number[] = this.ids): Promise<void> {
    const wanted = new RegExp(`^Nodes: +${ids.length}$`, "m");
    for (const id of ids) {
      await until(`node${id} is in a ring of ${ids.length}`, async () =>
        wanted.test(await this.run(id, "corosync-quorumtool -s")),
      );
    }
  }

  async close(keepsFolder = false): Promise<void> {
    const all = [...this.#started, ...this.#keepers.values()];
    for (const child of all) child.kill("SIGKILL");
    await Promise.all(all.map((child) => child.exited));
    if (keepsFolder) console.log(`The logs are in ${this.folder}`);
    else rmSync(this.folder, { recursive: true });
  }
}
