import type { WorkingSet } from "../../engine/scheduler/mod.ts";
import { brokenLinks } from "./findings.ts";
import type { Ring } from "./model.ts";

/** Whether nothing ends the services of a node that is cut off: no fencing, and no loss of quorum. */
export function runsOnWhenCutOff({ config, properties }: WorkingSet, { flags }: Ring): boolean {
  if (config.fencingEnabled || config.haveWatchdog) return false;
  const policy = properties.get("no-quorum-policy")?.toLowerCase();
  return flags.includes("2Node") || policy === "ignore" || policy === "freeze";
}

/**
 * The link by which `node` would reach each other member without link `cut`, if any. A ring sees
 * only its own links, so a member that it misses on one counts as off that link for all.
 */
export function spareLinks(
  ring: Ring,
  node: string,
  cut: number,
): { peer: string; link: number | undefined }[] {
  const broken = brokenLinks(ring);
  const others = ring.links.map(({ link }) => link).filter((link) => link !== cut);
  const isOn = (name: string, link: number): boolean =>
    !broken.some((each) => each.node === name && each.link === link);
  return ring.members
    .filter(({ nodeId, name }) => nodeId !== 0 && name !== node)
    .map(({ name }) => ({
      peer: name,
      link: others.find((link) => isOn(node, link) && isOn(name, link)),
    }));
}
