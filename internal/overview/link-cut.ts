import { brokenLinks } from "./findings.ts";
import type { Ring } from "./model.ts";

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
