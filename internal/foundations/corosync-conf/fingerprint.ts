import { md5 } from "../base/mod.ts";
import type { ConfSection } from "./tree.ts";

/** How pcsd refuses a file that was edited from one which it has replaced since. pcs knows it by these words. */
export const CONF_OUTDATED = "corosync.conf has been changed by another command";

/**
 * The same for files that differ only in comments, layout, the order of unlike options and sections, or
 * `bindnetaddr`, which may be each node's own address.
 */
export function confFingerprint(root: ConfSection): string {
  return md5(JSON.stringify(content(root)));
}

function content({ name, options, sections }: ConfSection): unknown[] {
  const byName = (a: { name: string }, b: { name: string }): number =>
    Number(a.name > b.name) - Number(a.name < b.name);
  const shared = options.filter((option) => option.name !== "bindnetaddr").sort(byName);
  return [name, shared.map((one) => [one.name, one.value]), sections.toSorted(byName).map(content)];
}
