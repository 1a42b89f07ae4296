/** The record that a remote node's watchdog resets it if it runs a service without the cluster. Only its connection host may make one. */
import type { Element } from "../xml/mod.ts";

/** A permanent node attribute: the wait, in ms, that is long enough for that watchdog. */
export const WATCHDOG_PROMISE = "#watchdog-promise";

/** The pairs that hold it. */
export function promisePairs(cib: Element): Element[] {
  const entries = cib.first("configuration")?.first("nodes")?.elements("node") ?? [];
  return entries
    .filter((entry) => entry.get("type") === "remote")
    .flatMap((entry) => entry.descendants("nvpair"))
    .filter((pair) => pair.get("name") === WATCHDOG_PROMISE);
}

/** Its value by node. */
export function promisedWatchdogs(cib: Element): Map<string, number> {
  return new Map(
    promisePairs(cib).map((pair) => [
      pair.ancestor("node")!.get("uname") ?? "",
      Number(pair.get("value")),
    ]),
  );
}
