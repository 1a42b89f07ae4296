import {
  type ConfSection,
  confFingerprint,
  parseConf,
} from "../../../foundations/corosync-conf/mod.ts";
import { nodesOf } from "../corosync/model.ts";
import type { PcsContext } from "../frame/context.ts";
import { formatList } from "../frame/text.ts";
import type { Target } from "../nodes/everywhere.ts";
import { otherMembers } from "../nodes/reload-state.ts";

/** The status must not hang on a node that has just failed. */
const PATIENCE_MS = 2_000;

/**
 * Names the members whose corosync.conf is not this node's; with `full`, also nodes where the cluster is
 * stopped. A node whose pcsd does not answer is left out.
 */
export async function differingConfWarnings(context: PcsContext, full: boolean): Promise<string[]> {
  const text = await context.env.corosyncConf.read();
  const parsed = text.ok ? parseConf(text.value) : null;
  if (!parsed?.ok) return [];
  const own = parsed.value;
  const others = full ? await knownNodes(context, own) : await otherMembers(context);
  const differing = await Promise.all(
    others.map(async ({ name, host }) => {
      const answer = await context.env.nodes.call(
        host,
        "remote/get_corosync_conf",
        {},
        PATIENCE_MS,
      );
      if (!answer.ok || answer.body === "") return [];
      const conf = parseConf(answer.body);
      return conf.ok && confFingerprint(conf.value) === confFingerprint(own) ? [] : [name];
    }),
  );
  if (differing.flat().length === 0) return [];
  return [
    `corosync.conf on ${formatList(differing.flat())} differs from the file on this node. Compare ` +
      "them ('pcs cluster corosync NODE'), then run 'pcs cluster sync' and 'pcs cluster reload " +
      "corosync' on the node whose file is right",
  ];
}

async function knownNodes(context: PcsContext, conf: ConfSection): Promise<Target[]> {
  // A user who may not read the tokens may still see the status.
  const known = await context.env.nodes.known().catch(() => new Map<string, never>());
  const names = nodesOf(conf).map(({ name }) => name);
  return [...known]
    .filter(([name]) => names.includes(name))
    .map(([name, host]) => ({ name, host }));
}
