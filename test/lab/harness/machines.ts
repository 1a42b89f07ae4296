/** The lab's machines as scripts use them: commands on nodes, faults, a client that watches addresses. */
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";

/** The program that runs the machines. */
export const LAB = join(import.meta.dir, "../machines/lab");
process.env["LAB_ID"] ??= "mustertest";
process.env["LAB_QUIET"] = "1";
/** The lab's cached roots, its running labs and our kept results. */
export const LAB_DIR = process.env["LAB_DIR"] ?? "/var/tmp/ha-lab";
/** The folder of this lab while it is up. */
export const STATE = join(LAB_DIR, "run", process.env["LAB_ID"]);

/** Why no machine can be had here; null when it can. */
export function unusable(): string | null {
  const { ok, out } = lab("needs");
  return ok ? null : out.trim();
}

/** Builds a .deb from this tree, and returns its path. */
export function quickPackage(): string {
  const root = join(import.meta.dir, "../../..");
  if (!Bun.spawnSync([join(root, "packaging/build"), "--quick"], { stdout: 2, stderr: 2 }).success)
    throw new Error("the package could not be built");
  return [
    ...new Bun.Glob("dist/packages/muster_*.deb").scanSync({ cwd: root, absolute: true }),
  ][0]!;
}

export interface Ran {
  ok: boolean;
  out: string;
}

/** One lab command. */
export function lab(...words: string[]): Ran {
  const child = Bun.spawnSync([LAB, ...words], {
    env: process.env,
    stdin: "ignore",
    stdout: "pipe",
    stderr: "pipe",
    // These can install packages.
    timeout: ["up", "add", "rootfs"].includes(words[0]!) ? 1_200_000 : 180_000,
  });
  return { ok: child.exitCode === 0, out: `${child.stdout}${child.stderr}` };
}

/** The same beside other work, for at most half an hour. */
export async function labAsync(...words: string[]): Promise<Ran> {
  const child = Bun.spawn([LAB, ...words], {
    env: process.env,
    stdio: ["ignore", "pipe", "pipe"],
    timeout: 1_800_000,
  });
  const out = await Promise.all([child.stdout.text(), child.stderr.text()]);
  return { ok: (await child.exited) === 0, out: out.join("") };
}

/** A shell line on a node. */
export function on(node: string, line: string): Ran {
  return lab("exec", node, line);
}

/** The same, and it must go well. */
export function must(node: string, line: string): string {
  const ran = on(node, line);
  if (!ran.ok) throw new Error(`${node}# ${line}\n${ran.out}`);
  return ran.out;
}

/** Writes an executable file, an agent for example, on each of the nodes. */
export function install(nodes: readonly string[], path: string, text: string): void {
  writeFileSync(join(STATE, "fence/handed"), text);
  for (const node of nodes) must(node, `install -D -m 755 /lab/handed ${path}`);
}

/** The number of a node's first process. */
export function leaderOf(node: string): string {
  return String(Number(readFileSync(join(STATE, node, "leader"), "utf8")));
}

/**
 * A file below /proc/PID of a node's first process (`root/run/x`, `net/fib_trie`); null when it is
 * missing or the node is off. Starts no process, so it can be asked many times a second.
 */
export function peek(node: string, path: string): string | null {
  try {
    return readFileSync(`/proc/${leaderOf(node)}/${path}`, "utf8");
  } catch {
    return null;
  }
}

/** The switch drops all that these nodes send. The kernel ends it: exact on a busy machine too. */
export async function pauseNetwork(nodes: readonly string[], seconds: number): Promise<void> {
  const ports = nodes.flatMap((node) => [0, 1].map((link) => `n${node.slice(4)}e${link}`));
  const nft = (rules: string): void => {
    const ran = lab("net", "chroot", join(LAB_DIR, "rootfs/base"), "nft", rules);
    if (!ran.ok) throw new Error(ran.out);
  };
  nft(`table netdev pause {
    set mute { type ifname; timeout ${Math.round(seconds * 1000)}ms; }
    chain in { type filter hook ingress devices = { ${ports} } priority -5; iifname @mute drop; }
  }`);
  nft(`add element netdev pause mute { ${ports} }`);
  await Bun.sleep(seconds * 1000);
  nft("delete table netdev pause");
}

/** Copies the nodes' logs to where they outlast the lab, and returns that folder. */
export function keepLogs(name: string): string {
  const folder = join(LAB_DIR, "failed", name);
  const copy =
    'mkdir -p "$1" && cd "$0" && cp -a --parents fence.log node*/root/var/log/[cp]* "$1"';
  Bun.spawnSync(["sh", "-c", copy, STATE, folder]);
  return folder;
}

/** Until it is so; seconds that it took. */
export async function until(
  what: string,
  test: () => boolean,
  limitS: number,
  everyMs = 200,
): Promise<number> {
  const begun = performance.now();
  while (!test()) {
    if (performance.now() - begun > limitS * 1000)
      throw new Error(`not within ${limitS} s: ${what}`);
    await Bun.sleep(everyMs);
  }
  return (performance.now() - begun) / 1000;
}

/**
 * Power-offs and reboots that the fencing device did, in order: `reboot node2`. A node without power is
 * rebooted by "off" and then "on", which count as one reboot.
 */
export function fencings(): string[] {
  const log = join(STATE, "fence.log");
  const lines = existsSync(log) ? readFileSync(log, "utf8").split("\n") : [];
  const orders = lines
    .map((line) => line.split(" ").slice(1))
    .filter(([action]) => /^(on|off|reboot)$/.test(action ?? ""));
  return orders.flatMap(([action, node], at) => {
    if (action === "on") return [];
    const next = orders.slice(at + 1).find(([, other]) => other === node);
    return `${next?.[0] === "on" ? "reboot" : action} ${node}`;
  });
}

/** Asks an address every 20 ms from outside the cluster. */
export class Probe {
  /** Questions with and without an answer; known after `end`. */
  answered = 0;
  missed = 0;
  readonly #child: Bun.Subprocess<"ignore", "pipe", "inherit">;
  readonly #begun = Date.now() / 1000;

  /** Asks already: the first answers came, or there are none to be had. */
  static async start(address: string): Promise<Probe> {
    const answers = join(STATE, "probe");
    await Bun.write(answers, "");
    const probe = new Probe(address, answers);
    for (let i = 0; i < 100 && Bun.file(answers).size < 100; i++) await Bun.sleep(100);
    return probe;
  }

  private constructor(address: string, answers: string) {
    this.#child = Bun.spawn([LAB, "probe", address, "-o", answers], {
      env: process.env,
      stdin: "ignore",
      stdout: "pipe",
      stderr: "inherit",
    });
  }

  stop(): void {
    this.#child.kill("SIGTERM");
  }

  /** The longest time without an answer, in seconds; 0 where no answer was missed. */
  async end(): Promise<number> {
    await Bun.sleep(500);
    this.stop();
    const text = await new Response(this.#child.stdout).text();
    const gaps = [...text.matchAll(/^gap ([\d.]+) from/gm)].map((m) => Number(m[1]));
    this.answered = Number(/answered (\d+)/.exec(text)?.[1] ?? 0);
    this.missed = Number(/sent (\d+)/.exec(text)?.[1]) - this.answered;
    if (this.answered === 0) return Date.now() / 1000 - this.#begun;
    return Math.max(0, ...gaps);
  }
}

// --- Nothing active twice ---------------------------------------------------------------------

/** On each node: writes the time, 20 times a second, while the node has one of the addresses. */
const WITNESS = `
import sys, time
addresses = sys.argv[2:]
out = open(sys.argv[1], "a", buffering=1)
while True:
    table = open("/proc/net/fib_trie").read()
    for address in addresses:
        if address + "\\n" in table: out.write("%s %.3f\\n" % (address, time.time()))
    time.sleep(0.05)
`;

/** Starts the witness where it does not run (any more). */
export function witness(nodes: readonly string[], addresses: readonly string[]): void {
  const script = join(STATE, "fence/witness.py");
  if (!existsSync(script)) writeFileSync(script, WITNESS);
  const line =
    "kill -0 $(cat /run/witness.pid 2>/dev/null) 2>/dev/null || { setsid python3 /lab/witness.py " +
    `/lab/seen.$(hostname) ${addresses.join(" ")} </dev/null >/dev/null 2>&1 & echo $! >/run/witness.pid; }`;
  for (const node of nodes) on(node, line);
}

/** The same as a unit, which also runs after each boot. */
export function witnessAtBoot(node: string, addresses: readonly string[]): void {
  writeFileSync(join(STATE, "fence/witness.py"), WITNESS);
  const start = `ExecStart=python3 /lab/witness.py /lab/seen.${node} ${addresses.join(" ")}`;
  const unit = `[Unit]\nBefore=pacemaker.service\n[Service]\n${start}\n[Install]\nWantedBy=multi-user.target\n`;
  install([node], "/etc/systemd/system/witness.service", unit);
  must(node, "chmod 644 /etc/systemd/system/witness.service; systemctl enable --now witness");
}

/** Addresses that two nodes had within the same tenth of a second, since the last call. */
export function seenTwice(nodes: readonly string[]): string[] {
  const holders = new Map<string, Set<string>>();
  for (const node of nodes) {
    const file = join(STATE, "fence", `seen.${node}`);
    if (!existsSync(file)) continue;
    for (const line of readFileSync(file, "utf8").split("\n")) {
      const [address, time] = line.split(" ");
      if (address === undefined || time === undefined) continue;
      const key = `${address} ${Math.floor(Number(time) * 10)}`;
      holders.set(key, (holders.get(key) ?? new Set()).add(node));
    }
    Bun.spawnSync(["truncate", "-s", "0", file]);
  }
  const twice = [...holders].filter(([, who]) => who.size > 1);
  return [
    ...new Set(twice.map(([key, who]) => `${key.split(" ")[0]} on ${[...who].join(" and ")}`)),
  ];
}
