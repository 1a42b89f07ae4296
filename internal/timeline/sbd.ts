/** What a node's SBD watcher has logged about the reset of its machine. */
import type { Line } from "./log-lines.ts";

const PILL = /^SBD takes this machine down \(\w+\): poison pill: message \S+ from (\S*) on /;
const STARVED =
  /^(?:SBD does not feed the watchdog|SBD takes this machine down \(\w+\): the watchdog timeout has passed): (.*)/;
const WATCHING = /^SBD is watching /;
const FED_AGAIN = /^(SBD feeds the watchdog as usual again|Too few SBD disks: |SBD is watching )/;
/** From the first sign to the reset, and from the reset to the peers' report, with long timeouts. */
const NEAR_MS = 180_000;

/**
 * Why SBD reset a node that its peers lost at `atMs`; null if its log does not say so. The last words
 * may not have reached the disk, but the end of the feeding is logged a whole timeout earlier. A pill
 * that is found after the boot proves nothing: it is written for every node that falls silent.
 */
export function sbdCause(
  { node, atMs, backMs }: { node: string; atMs: number; backMs: number | null },
  all: readonly Line[],
): string | null {
  const own = all.filter((line) => line.node === node && line.text.includes("SBD"));
  const isSign = ({ text }: Line): boolean => PILL.test(text) || STARVED.test(text);
  // A node that is cut off is reset only after its peers have lost it.
  const nextBoot = own.find((line) => line.atMs > atMs && WATCHING.test(line.text));
  const endMs = Math.min(atMs + NEAR_MS, backMs ?? Infinity, nextBoot?.atMs ?? Infinity);
  const last = own.findLast(
    (line) => line.atMs < endMs && (isSign(line) || FED_AGAIN.test(line.text)),
  );
  if (last === undefined || atMs - last.atMs > NEAR_MS) return null;
  const sender = PILL.exec(last.text)?.[1];
  if (sender !== undefined) return `SBD reset it for a poison pill from ${sender}`;
  const reason = STARVED.exec(last.text)?.[1];
  return reason === undefined ? null : `its watchdog reset it: ${reason}`;
}
