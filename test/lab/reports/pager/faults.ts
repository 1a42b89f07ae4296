/** What goes wrong. Each fault has to be told once, and to be resolved soon after its repair. */
import { rmSync } from "node:fs";
import { join } from "node:path";
import { $ } from "bun";
import { ensure } from "../../harness/checks.ts";
import { pauseNetwork, until } from "../../harness/machines.ts";
import { nowS } from "../../harness/web-service/site.ts";
import type { Harm, Step } from "./questions.ts";
import type { Message } from "./records.ts";
import { type Site, varOf } from "./site.ts";

/** Causes the fault. It returns the repair, which waits for the message, or nothing if the fault is over by itself. */
type Cause = (site: Site, harm: Harm) => Promise<(() => unknown) | undefined>;

const RESOLVED_S = 90;
/** A problem that comes back within this time is resolved only after as long without it. */
const RELAPSE_S = 600;
/** A second message about the fault would come within this time. */
const ECHO_S = 20;
/** With a watchdog that is not proven, on a busy host. */
const FAILOVER_S = 50;
/** A single copy that may only be busy is left alone for 65 s, and systemd then waits 90 s for it to end. */
const HANG_S = 170;

/** When the last cut of a network was repaired. */
let healedS = -Infinity;

function fault(
  name: string,
  outageS: number,
  cause: Cause,
  { toldS = 150, mostTold = 1 } = {},
): Step {
  const run: Step["run"] = async (site, harm) => {
    const sinceS = nowS();
    const messages = (): Message[] => site.records.since("messages", sinceS);
    const followsCut = sinceS - healedS < RELAPSE_S;
    const repair = await cause(site, harm);
    let isLate = false;
    if (repair !== undefined) {
      await until("a message", () => messages().length > 0, toldS).catch(() => (isLate = true));
      await repair();
    }
    const repairedS = nowS();
    site.records.tell("the fault is over");
    // A fault that is over when it is told needs no second message.
    const isResolved = (): boolean => messages().at(-1)?.health === "ok";
    const mayRelapse = followsCut && messages()[0]?.kind === "problem";
    const limitS = RESOLVED_S + (mayRelapse ? RELAPSE_S : 0);
    await until("resolved", isResolved, limitS).catch(() => {});
    const resolvedS = nowS() - repairedS;
    await Bun.sleep(ECHO_S * 1000);
    const all = messages().map(
      ({ atS, kind, health, subject }) =>
        `${Math.round(atS - sinceS)} s: ${kind} (${health}): ${subject}`,
    );
    const told = messages().filter(({ kind }) => kind !== "recovery").length;
    const wrong = [
      ...(told >= 1 && told <= mostTold ? [] : [`told ${told} times`]),
      ...(isLate ? [`not told within ${toldS} s`] : []),
      ...(resolvedS > limitS ? [`not resolved within ${limitS} s of its repair`] : []),
    ];
    const story = [`repaired at ${Math.round(repairedS - sinceS)} s`, ...all].join("\n        ");
    ensure(wrong.length === 0, `${wrong.join(", ")}; ${story}`);
    return `resolved in ${Math.round(resolvedS)} s, ${story}`;
  };
  return { name, outageS, run };
}

const signal = (name: string): string => `systemctl kill --signal=${name} haproxy`;

const hang: Cause = async (site) => {
  await site.type(signal("STOP"), site.holder());
  await Bun.sleep(3_000);
  await site.clients.get("web")!.served(HANG_S);
  return undefined;
};

/** The machine stays down until the repair, which ends when it runs again. */
function keepDown(site: Site, node: string): () => Promise<unknown> {
  site.setPower(node, false);
  return () => {
    site.setPower(node, true);
    return until(`${node} has booted`, () => site.isOn(node), 60);
  };
}

function cut(site: Site, node: string, ...link: string[]): () => void {
  site.act("cut", node, ...link);
  return () => {
    site.act("heal", node, ...link);
    healedS = nowS();
  };
}

const SIMPLE: Step[] = [
  fault("crash", 10, async (site) => void (await site.type(signal("KILL"), site.holder()))),
  // The restart is told too, unless it repeats a failure of the monitor in an earlier step.
  fault("hang", HANG_S, hang, { mostTold: 2 }),
  fault("power-cut", FAILOVER_S, async (site, harm) => {
    const node = site.holder();
    harm.add(node);
    const repair = keepDown(site, node);
    site.act("kill", node);
    return repair;
  }),
  fault("cut-off", FAILOVER_S, async (site) => cut(site, site.holder())),
  fault("spare-link", 3, async (site) => cut(site, site.other(), "1")),
  fault("clients-network", 20, async (site) => cut(site, site.holder(), "0")),
  fault("switch-restart", 75, async (site) => {
    site.records.tell("the switch is away for 30 s");
    await pauseNetwork(site.members, 30);
    return undefined;
  }),
  fault("broken-file", 20, async (site) => {
    const [node, file] = [site.holder(), "/etc/haproxy/haproxy.cfg"];
    await site.type(`echo mistake >>${file}; ${signal("KILL")}`, node);
    return () => site.type(`sed -i /^mistake/d ${file}; pcs resource cleanup haproxy`, node);
  }),
  fault("frozen", FAILOVER_S, async (site, harm) => {
    const node = site.holder();
    harm.add(node);
    const repair = keepDown(site, node);
    site.act("freeze", node);
    return repair;
  }),
];

/** Every node that saw a part of the outage is reset before it can tell, and one of them could not even write it down. */
const WITNESSES_RESET = fault("witnesses-reset", 180, async (site, harm) => {
  const filler = join(varOf("node1"), "filler");
  await site.attempt("systemctl --no-block reboot", "node2");
  await until("node2 is down", () => !site.isOn("node2"), 90);
  site.act("block", "node1", "node3");
  await $`dd if=/dev/zero of=${filler} bs=1M`.nothrow().quiet();
  await Bun.sleep(20_000);
  rmSync(filler);
  for (const node of ["node1", "node3"]) {
    harm.add(node);
    site.act("kill", node);
    await Bun.sleep(5_000);
  }
  site.act("unblock", "node1", "node3");
  await until("all have booted", () => site.members.every((node) => site.isOn(node)), 90);
  return undefined;
});

/** A node that is shut down in order, as for a reboot that fails, is missed only after some minutes. */
const STAYS_AWAY: Step = fault(
  "stays-away",
  10,
  async (site) => {
    const node = site.other();
    const repair = keepDown(site, node);
    await site.attempt("systemctl --no-block poweroff", node);
    return repair;
  },
  { toldS: 1200 },
);

export const FAULTS: Step[] = [...SIMPLE, WITNESSES_RESET, STAYS_AWAY];
