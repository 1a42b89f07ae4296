/** redis.md under a writing client. See harness/checks.ts for its use. */
import { stepsOf } from "../../harness/guide.ts";
import { ensure, runChecks } from "../harness/checks.ts";
import { lab, must, on, until } from "../harness/machines.ts";
import { allOnline, rest } from "../harness/services.ts";
import { holder, NODES, nowS } from "../harness/web-service/site.ts";
import {
  cli,
  crash,
  followGuide,
  replicates,
  rootWithRedis,
  type Server,
  Writer,
} from "./redis/site.ts";

const GUIDE = await Bun.file(`${import.meta.dir}/../../../packaging/docs/redis.md`).text();
/** It names node2. */
const NAME_PRIMARY = stepsOf(GUIDE).at(-1)!.command;
/** What a failover may lose. */
const LAST_MOMENT_S = 1;

async function life(server: Server): Promise<string> {
  await followGuide(server, NAME_PRIMARY.replace("node2", "node3"));
  ensure(holder() === "node3", `the first primary is ${holder()}, and not the named one`);
  using writer = new Writer();
  await writer.served();
  must("node1", "muster check");
  // node3 has the score of a primary that has been restarted.
  for (const node of ["node2", "node1"]) {
    must("node1", `muster move redis ${node} --yes`);
    await rest("node1");
    await writer.served();
    ensure(holder() === node, `the move to ${node} has not lasted`);
  }
  must("node1", "muster restart redis --yes");
  await writer.served();
  ensure(writer.lost(holder()) === 0, "planned work has lost writes");
  await replicates(holder);
  const [primary, killedS] = [holder(), nowS()];
  crash(primary, server);
  await writer.served();
  ensure(holder() !== primary, "the primary was restarted in place");
  ensure(writer.lost(holder(), 0, killedS - LAST_MOMENT_S) === 0, "the crash has wiped data");
  must("node3", `printf 'appendonly no\\nsave ""\\n' >>/etc/${server}/${server}.conf`);
  const { out } = on("node1", "pcs resource cleanup; crm_resource --wait; muster check");
  ensure(out.includes("redis-stores-nothing"), out);
  return `two moves and a restart lost nothing, and a crash ${writer.lost(holder())} writes`;
}

/** One replica is off for a while. Then all lose power, and the last primary returns last, or never. */
async function powerCut(): Promise<string> {
  await followGuide("redis", NAME_PRIMARY.replace("node2", "node1"));
  ensure(holder() === "node1", `the first primary is ${holder()}, and not the named one`);
  using writer = new Writer();
  lab("reboots", "off");
  const cut = async (): Promise<number> => {
    await writer.served();
    lab("kill", "node3");
    await until("node3 is lost", () => !allOnline("node1", 3), 60, 1_000);
    await writer.served();
    const cutS = nowS();
    for (const node of ["node1", "node2"]) lab("kill", node);
    for (const node of ["node3", "node2"]) lab("boot", node);
    const waits = (): boolean =>
      on("node2", "crm_mon -1").out.includes("Unpromoted: [ node2 node3 ]");
    await until("both replicas run", waits, 120, 1_000);
    await rest("node2");
    ensure(holder() === "", `${holder()} was promoted without the last primary`);
    return cutS;
  };
  const cutS = await cut();
  lab("boot", "node1");
  await writer.served();
  ensure(writer.lost(holder(), 0, cutS - LAST_MOMENT_S) === 0, "the power cut has wiped data");
  await replicates(holder);
  const laterS = await cut();
  must("node2", NAME_PRIMARY);
  await writer.served();
  ensure(writer.lost(holder(), 0, laterS - LAST_MOMENT_S) === 0, "the successor lacks writes");
  return `${must(holder(), cli("scard written")).trim()} writes have survived both`;
}

await runChecks({ nodes: NODES.length, bare: true, root: rootWithRedis }, [
  { name: "redis", run: () => life("redis"), spoils: true },
  { name: "valkey", run: () => life("valkey"), spoils: true },
  { name: "power-cut", run: powerCut, spoils: true },
]);
