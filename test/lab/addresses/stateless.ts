/**
 * Two machines with keepalived, and then with the commands of two-nodes.md for a pair without fencing. A client measures
 * the outage of each fault, and that of the node's return. See harness/checks.ts for its use; RUNS sets the repetitions.
 */
import { readFileSync } from "node:fs";
import { median } from "../../bench/median.ts";
import { stepsOf } from "../../harness/guide.ts";
import { ensure, runChecks } from "../harness/checks.ts";
import { lab, must, on, until } from "../harness/machines.ts";
import { allOnline, rest } from "../harness/services.ts";
import {
  Client,
  holder,
  keepalivedConf,
  nowS,
  rootWithKeepalived,
  VIP,
} from "../harness/web-service/site.ts";

const PAIR = ["node1", "node2"];
const LIMIT_S = 120;
const other = (node: string): string => PAIR.find((each) => each !== node)!;

type Act = (node: string) => unknown;

/** Each is given the node that has the address. */
const FAULTS: Record<string, [cause: Act, repair: Act]> = {
  "power cut": [(node) => lab("kill", node), (node) => lab("boot", node)],
  pause: [(node) => lab("freeze", node), (node) => lab("thaw", node)],
  "pulled cable": [(node) => lab("unplug", node), (node) => lab("plug", node)],
  "hung proxy": [
    (node) => on(node, "systemctl kill -s STOP haproxy"),
    (node) => on(node, "systemctl kill -s CONT haproxy"),
  ],
  "the idle node's cable": [
    (node) => lab("unplug", other(node)),
    (node) => lab("plug", other(node)),
  ],
};

/** By fault: the median outage, and the longest one at a return. */
async function measure(isOurs: boolean): Promise<Map<string, [outageS: number, returnS: number]>> {
  using client = new Client();
  const settle = async (): Promise<void> => {
    if (isOurs)
      await until(
        "both nodes are online",
        () => PAIR.every((node) => allOnline(node, 2)),
        LIMIT_S,
        1_000,
      );
    if (isOurs) await rest("node1");
    // A node takes an address only after it has been well for some seconds. The fault must not always fall at one point between two checks.
    await Bun.sleep(7_000 + 2_000 * Math.random());
    await until("one node has the address", () => PAIR.includes(holder()), LIMIT_S);
    await client.served(LIMIT_S);
  };
  await settle();
  const results = new Map<string, [number, number]>();
  for (const [name, [cause, repair]] of Object.entries(FAULTS)) {
    const [outages, returns]: [number[], number[]] = [[], []];
    while (outages.length < Number(process.env["RUNS"] ?? 3)) {
      const [node, sinceS] = [holder(), nowS()];
      cause(node);
      await Bun.sleep(9_000);
      await client.served(LIMIT_S);
      outages.push(client.longestOutage(sinceS));
      const [serving, repairedS] = [name.includes("idle") ? node : other(node), nowS()];
      repair(node);
      await settle();
      returns.push(client.longestOutage(repairedS));
      ensure(!isOurs || holder() === serving, `after the ${name}, the address has left ${serving}`);
      ensure(
        !isOurs || client.secondsDown(repairedS) === 0,
        `after the ${name}, the return cost ${returns.at(-1)} s`,
      );
      if (isOurs) on("node1", "pcs resource cleanup");
    }
    results.set(name, [median(outages), Math.max(...returns)]);
  }
  return results;
}

function followGuide(): void {
  const page = readFileSync(`${import.meta.dir}/../../../packaging/docs/two-nodes.md`, "utf8");
  const [init, example, apply] = stepsOf(page)
    .filter(({ heading }) => heading === "Without fencing")
    .map(({ command }) => command);
  must("node1", `set -e; cd; echo lab | ${init} --yes; pcs property set load-threshold=0%`);
  must(
    "node1",
    `set -e; cd; ${example!.replace("192.0.2.10", VIP)}; ${apply} --yes; muster check --timeout 120`,
  );
}

async function compare(): Promise<void> {
  for (const [at, node] of PAIR.entries())
    must(
      node,
      `echo '${keepalivedConf(110 - 10 * at)}' >/etc/keepalived/keepalived.conf; systemctl enable --now haproxy keepalived`,
    );
  const theirs = await measure(false);
  for (const node of PAIR) must(node, "systemctl disable --now keepalived haproxy");
  followGuide();
  for (const [name, [outageS, returnS]] of await measure(true)) {
    const [theirOutageS, theirReturnS] = theirs.get(name)!;
    console.log(
      `        ${name}: ${outageS.toFixed(2)} s, keepalived ${theirOutageS.toFixed(2)} s, ratio ${(outageS / theirOutageS).toFixed(2)}; longest gap at the return ${returnS.toFixed(2)} s, keepalived ${theirReturnS.toFixed(2)} s`,
    );
  }
}

function refusesData(): void {
  if (!on("node1", "crm_mon -1").ok) followGuide();
  const words = "unit=keepalived data=nfs device=nas:/a directory=/srv/a";
  const applied = on("node1", `muster example service ${words} | muster apply - --yes`);
  ensure(!applied.ok && applied.out.includes("stateless"), applied.out);
  must(
    "node1",
    "pcs resource create data Filesystem device=nas:/a directory=/srv/a fstype=nfs --disabled",
  );
  const { out } = on("node1", "muster check --timeout 120; echo exit $?");
  ensure(out.includes("CRITICAL data-without-fencing") && out.includes("exit 2"), out);
}

await runChecks({ nodes: 2, bare: true, root: rootWithKeepalived }, [
  { name: "keepalived", run: compare },
  { name: "data", run: refusesData, spoils: true },
]);
