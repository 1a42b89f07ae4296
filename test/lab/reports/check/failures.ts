/** Single failures: what `muster check` predicts, beside what a client sees. */
import { loadavg } from "node:os";
import { install, lab, must, on, Probe, peek, until } from "../../harness/machines.ts";
import { allOnline, rest, VIP } from "../../harness/services.ts";
import { check } from "./guides.ts";

export interface Failure {
  name: string;
  /** Its kind and subject in the check's list. */
  predicted: string;
  prepare?(): unknown;
  strike(): unknown;
  mend?(): unknown;
}

/** The service runs here before each failure, and commands are typed on node1. */
const HOME = "node2";
/** How long a client waits for a service that is predicted to stay down. */
const GIVEN_UP_S = 25;
const pcs = (words: string): string => must("node1", `pcs ${words}`);
const kill = (node: string) => () => lab("kill", node);
/** The machines share a kernel, which would go on answering for one that is only frozen. */
const hang = (node: string) => () => [lab("cut", node), lab("freeze", node)];
const SLOW = "/etc/systemd/system/haproxy.service.d/slow.conf";
const NODES = ["node1", "node2", "node3"];

export const OF_THREE: Failure[] = [
  { name: "the service's node hangs", predicted: "node node2", strike: hang(HOME) },
  { name: "another node loses power", predicted: "node node3", strike: kill("node3") },
  {
    name: "the second network fails",
    predicted: "link 1",
    strike: () => ["node2", "node3"].map((node) => lab("cut", node, "1")),
  },
  {
    name: "a fence device fails",
    predicted: "fence-device fence-node3",
    strike: () => [lab("fencing", "broken"), on("node1", "pcs stonith refresh fence-node3")],
    mend: () => [lab("fencing", "ok"), on("node1", "pcs stonith cleanup")],
  },
  {
    name: "the service's node hangs, with a fencing delay",
    predicted: "node node2",
    prepare: () => pcs("stonith update fence-node2 pcmk_delay_base=10s"),
    strike: hang(HOME),
    mend: () => pcs("stonith update fence-node2 pcmk_delay_base="),
  },
  {
    name: "the service's node hangs, and the service takes 8 s to start",
    predicted: "node node2",
    prepare() {
      install(NODES, SLOW, "[Service]\nExecStartPre=sleep 8\n");
      for (const node of NODES) must(node, "systemctl daemon-reload");
      pcs("resource restart proxy");
    },
    strike: hang(HOME),
    mend() {
      lab("heal", HOME);
      lab("boot", HOME);
      for (const node of NODES) on(node, `rm ${SLOW}; systemctl daemon-reload`);
    },
  },
  {
    name: "the service's node loses power, and the service may run nowhere else",
    predicted: "node node2",
    prepare: () => ["node1", "node3"].map((node) => pcs(`resource ban web ${node}`)),
    strike: kill(HOME),
    mend: () => pcs("resource clear web"),
  },
  {
    name: "the service's node loses power, and its device has a wrong plug",
    predicted: "node node2",
    prepare: () => pcs("stonith update fence-node2 plug=vm2"),
    strike: kill(HOME),
    mend: () => [
      pcs("stonith update fence-node2 plug="),
      on("node1", "pcs stonith confirm node2 --yes"),
    ],
  },
];

export const OF_PAIR: Failure[] = [
  { name: "pair: the service's node hangs", predicted: "node node2", strike: hang(HOME) },
  { name: "pair: the arbitrator loses power", predicted: "arbitrator ", strike: kill("node3") },
  {
    name: "pair without an arbitrator: the service's node has the lower id, and hangs",
    predicted: "node node1",
    prepare: () => [pcs("quorum device remove"), pcs("resource move address node1")],
    strike: hang("node1"),
    mend: () => [lab("heal", "node1"), lab("boot", "node1")],
  },
];

/** Prints a line for each failure, and gives the number that were predicted well enough. */
export async function compare(
  failures: Failure[],
  nodes: string[],
  service: string,
): Promise<number> {
  let right = 0;
  lab("reboots", "off");
  for (const failure of failures) {
    await restore(nodes, service);
    failure.prepare?.();
    await rest("node1");
    const told = check().failures.find(
      ({ kind, subject }) => `${kind} ${subject}` === failure.predicted,
    );
    if (told === undefined) throw new Error(`${failure.predicted} was not simulated`);
    const probe = await Probe.start(`${VIP}:80`);
    failure.strike();
    await Bun.sleep(
      1000 * (told.lost.length > 0 ? GIVEN_UP_S : Math.max(told.outageMs / 1000, 9) + 3),
    );
    const answers = (): boolean =>
      lab("net", "curl", "--noproxy", "*", "-sfm", "2", `http://${VIP}/`).ok;
    if (told.lost.length === 0) await until("an answer", answers, GIVEN_UP_S).catch(() => 0);
    const isBack = answers();
    const real = await probe.end();
    const expected = told.outageMs / 1000;
    const isClose = Math.abs(real - expected) <= Math.max(2, real / 3);
    const holds = told.lost.length > 0 ? !isBack : isBack && isClose;
    const [said, seen] = [told.lost.length === 0 && expected, isBack && real].map((each) =>
      each === false ? "stays down" : `${each.toFixed(1)} s`,
    );
    console.log(
      `  ${holds ? "right" : "WRONG"} ${failure.name}: predicted ${said}, real ${seen} (load ${loadavg()[0]!.toFixed(0)})`,
    );
    right += Number(holds);
    if (!holds) process.exitCode = 1;
    failure.mend?.();
  }
  return right;
}

export async function restore(nodes: string[], service: string): Promise<void> {
  for (const node of NODES) {
    lab("heal", node);
    if (peek(node, "net/fib_trie") === null) lab("boot", node);
  }
  await until("all are online", () => allOnline("node1", nodes.length), 120, 1000);
  await until("pcsd answers", () => on("node1", "pcs status pcsd").ok, 60, 1000);
  on("node1", "pcs stonith history cleanup");
  await rest("node1");
  if (!peek(HOME, "net/fib_trie")?.includes(`${VIP}\n`)) pcs(`resource move ${service} ${HOME}`);
}
