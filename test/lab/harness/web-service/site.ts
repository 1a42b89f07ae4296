/** An address in front of haproxy, on machines with two networks, and a client that asks it twenty times a second. */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { LAB_DIR, lab, must, on, peek, until } from "../machines.ts";

export const NET = process.env["LAB_NET"] ?? "10.77";
export const VIP = `${NET}.0.100`;
export const NODES = ["node1", "node2", "node3"];
export const CHECK = "check=http://localhost/";
const ROOT = "with-keepalived";
/** A longer time between two answers is an outage. */
const GAP_S = 0.7;

export const nowS = (): number => Date.now() / 1000;

export function everywhere(line: string): void {
  for (const node of NODES) must(node, line);
}

export function rootWithKeepalived(): string {
  const built = lab("rootfs", ROOT, "resource-agents", "haproxy", "keepalived", "curl", "python3");
  if (!built.ok) throw new Error(built.out);
  return ROOT;
}

export const keepalivedConf = (priority: number): string => `global_defs {
  script_user nobody
  enable_script_security
}
vrrp_script web {
  script "/usr/bin/curl -fs -m 1 -o /dev/null http://127.0.0.1/"
  interval 2
  fall 2
  rise 2
}
vrrp_instance web {
  state BACKUP
  nopreempt
  interface eth0
  virtual_router_id 51
  priority ${priority}
  virtual_ipaddress {
    ${VIP}/24
  }
  track_script {
    web
  }
}`;

/** As in install.md, with two networks and a fence device. */
export function init(): void {
  everywhere("echo hacluster:lab | chpasswd; systemctl start pcsd");
  const nodes = NODES.map((node, at) => `${node}=${NET}.0.1${at + 1},${NET}.1.1${at + 1}`);
  must(
    "node1",
    `echo lab | muster init ${nodes.join(" ")} --yes --fence 'fence_lab pcmk_host_list=${NODES}' && pcs property set load-threshold=0%`,
  );
}

/** Replaces all services. */
export function example(words: string): void {
  for (const ids of ["website", "address-web haproxy-clone"])
    on("node1", `pcs resource delete ${ids}`);
  must(
    "node1",
    `muster example ${words} address=${VIP} > /root/web.yaml && muster apply /root/web.yaml --yes`,
  );
}

export function holder(address = VIP): string {
  const has = (node: string): boolean =>
    address.includes(":")
      ? on(node, "ip -o address").out.includes(` ${address}/`)
      : peek(node, "net/fib_trie")?.includes(`${address}\n`) === true;
  return NODES.filter(has).join();
}

export class Client implements Disposable {
  readonly #file: string;
  readonly #child: Bun.Subprocess;

  constructor(address = VIP, port = 80, namespace = `halab-${process.env["LAB_ID"]}`) {
    this.#file = join(LAB_DIR, "run", process.env["LAB_ID"]!, `answers-${address}`);
    writeFileSync(this.#file, "");
    const network = `--net=/run/netns/${namespace}`;
    this.#child = Bun.spawn([
      "nsenter",
      network,
      "python3",
      join(import.meta.dir, "client.py"),
      address,
      String(port),
      this.#file,
    ]);
  }

  /** The times between answers from then on. */
  #spans(sinceS: number): { fromS: number; toS: number }[] {
    const answers = readFileSync(this.#file, "utf8")
      .split("\n")
      .map(Number)
      .filter((atS) => atS > sinceS);
    return [...answers, nowS()].map((toS, i) => ({ fromS: answers[i - 1] ?? sinceS, toS }));
  }

  outages(sinceS: number): { fromS: number; toS: number }[] {
    return this.#spans(sinceS).filter(({ fromS, toS }) => toS - fromS > GAP_S);
  }

  longestOutage(sinceS: number): number {
    return this.#spans(sinceS).reduce((most, { fromS, toS }) => Math.max(most, toS - fromS), 0);
  }

  /** All outages together. */
  secondsDown(sinceS: number): number {
    return this.outages(sinceS).reduce((sum, { fromS, toS }) => sum + toS - fromS, 0);
  }

  /** Until it has had answers for this long without a break. */
  served(limitS: number, forS = 1.5): Promise<number> {
    return until(
      "the client has answers",
      () => this.longestOutage(nowS() - forS) < GAP_S,
      limitS,
      500,
    );
  }

  [Symbol.dispose](): void {
    this.#child.kill();
  }
}
