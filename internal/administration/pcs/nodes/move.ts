/** `muster node address`. The node is never off the list, so the votes and its entries in the CIB stay. */
import { readCorosyncConf, writeCorosyncConf } from "../corosync/file.ts";
import { linksOf, nodesOf, setLinkAddresses } from "../corosync/model.ts";
import type { PcsEnvironment } from "../frame/environment.ts";
import { Options } from "../frame/options.ts";
import { type Output, runAsVerb } from "../frame/run.ts";
import { requireStartable } from "./check-startable.ts";
import { reachable, type Target } from "./everywhere.ts";
import { namesIn } from "./members.ts";
import { shareKnownHosts } from "./setup.ts";
import { clusterStart } from "./start.ts";
import { stopNodes } from "./stop.ts";

/** `node.host` reaches it at its new address. Resolves to the exit code. */
export function moveNode(
  node: Target,
  addresses: readonly string[],
  env: PcsEnvironment,
  output: Output,
): Promise<number> {
  const { name, host } = node;
  return runAsVerb(env, output, async (context) => {
    const conf = await readCorosyncConf(context);
    const owner = nodesOf(conf).find(
      (other) =>
        other.name !== name && other.addresses.some(({ address }) => addresses.includes(address)),
    );
    if (owner !== undefined) context.die(`${owner.name} already has one of these addresses`);
    for (const [at, link] of linksOf(conf).entries())
      setLinkAddresses(conf, link, new Map([[name, addresses[at]!]]));
    await requireStartable(context, conf);
    const others = namesIn(context, conf).filter((other) => other !== name);
    const peers = await reachable(context, others, false);
    await env.nodes.remember(new Map([[name, host]]), []);
    await shareKnownHosts(context, [node], [...peers, node]);
    await stopNodes(context, [name]);
    await writeCorosyncConf(context, conf);
    await clusterStart(context, [name], new Options(new Map([["--wait", null]])));
    context.print(`${name} now uses ${addresses.join(", ")}.`);
  });
}
