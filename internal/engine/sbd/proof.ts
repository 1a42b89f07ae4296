/** What is known of whether a watchdog really resets its machine, and how soon. */

import { z } from "zod";
import { REPORT_VALID_MS } from "./feeding.ts";

/**
 * A number: it has reset its machine within so many milliseconds. `failed`: it did not in a test.
 * `suspect`: it was not tested, and is of a kind that usually does not.
 */
export const WatchdogProof = z.union([z.number().positive(), z.enum(["failed", "suspect"])]);
export type WatchdogProof = z.output<typeof WatchdogProof>;

/** Transient attributes: a node's {@link WatchdogProof}, and the lease in milliseconds while the node keeps to one. */
export const PROOF_ATTRIBUTE = "#watchdog-proof";
export const LEASE_ATTRIBUTE = "#watchdog-lease";

export function proofIn(attribute: string | null | undefined): WatchdogProof | null {
  return WatchdogProof.safeParse(Number(attribute) || attribute).data ?? null;
}

/** How long to wait for a node that was lost with so much of its lease left. An unproven watchdog may need twice its timeout, and gets at least `fullMs`. */
export function waitAfterLossMs(
  leftMs: number,
  proof: WatchdogProof | null,
  { watchdogMs, fullMs }: { watchdogMs: number; fullMs: number },
): number {
  const feedsMs = Math.max(0, leftMs) + REPORT_VALID_MS;
  return typeof proof === "number" ? feedsMs + proof : Math.max(feedsMs + 2 * watchdogMs, fullMs);
}

/** A test counts only for the same machine and device. */
const TestedWatchdog = z.object({
  path: z.string(),
  identity: z.string(),
  machineId: z.string(),
  /** As the firmware tells it, such as `pc-q35-7.2`. */
  machineType: z.string(),
});
export type TestedWatchdog = z.output<typeof TestedWatchdog>;

/** A test stores this again and again until the machine is reset. */
export const WatchdogTest = TestedWatchdog.extend({
  /** The timeout that was asked for, and the one that the device took. */
  askedMs: z.number(),
  timeoutMs: z.number().positive(),
  /** For so long after the last feeding, the machine still ran. */
  aliveMs: z.number(),
});
export type WatchdogTest = z.output<typeof WatchdogTest>;

export const TEST_STEP_MS = 100;
/** Devices count in coarse steps, and the last records may not reach the disk. */
const TOLERANCE_MS = 1_500;

/** A machine that still runs after this long has failed the test. */
export function testLimitMs(timeoutMs: number): number {
  return 3 * timeoutMs + TOLERANCE_MS;
}

/** `test` has ended, by a boot or at its limit. Null: nothing is known. */
export function proofOf(
  test: WatchdogTest | null,
  device: TestedWatchdog,
  askedMs: number,
): WatchdogProof | null {
  const untested = isSuspect(device) ? "suspect" : null;
  if (test === null || TestedWatchdog.keyof().options.some((key) => test[key] !== device[key]))
    return untested;
  const { timeoutMs, aliveMs } = test;
  if (aliveMs >= testLimitMs(timeoutMs)) return "failed";
  // An end before the timeout was not the watchdog's doing.
  if (test.askedMs !== askedMs || aliveMs < timeoutMs - TOLERANCE_MS) return untested;
  // A device that needs a second period may use all of it next time.
  const periods = Math.max(1, Math.ceil((aliveMs - TOLERANCE_MS) / timeoutMs));
  return Math.max(periods * timeoutMs, Math.ceil(aliveMs + TEST_STEP_MS));
}

/** QEMU's q35 machines up to 7.2, and Red Hat's up to 9.2, by default forbid their chipset to reset them. */
function isSuspect({ identity, machineType }: TestedWatchdog): boolean {
  return (
    /itco/i.test(identity) &&
    /^(pc-q35-[2-7]\.|(pc-q35-rhel|RHEL-)([78]\.|9\.[0-2]\b))/.test(machineType)
  );
}
