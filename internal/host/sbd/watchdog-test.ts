/** The record of this machine's last watchdog test, which outlasts the reset. */
import {
  closeSync,
  constants,
  existsSync,
  mkdirSync,
  openSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
  writeSync,
} from "node:fs";
import {
  proofOf,
  readSettings,
  type TestedWatchdog,
  type WatchdogProof,
  WatchdogTest,
} from "../../engine/sbd/mod.ts";
import { Paths, readDefaults, underRoot } from "../os/mod.ts";
import { listWatchdogs, orElse } from "./watchdog-list.ts";

/** One sector, overwritten in place, so that the reset leaves a whole record. */
const RECORD_BYTES = 512;

const recordFile = (): string => underRoot(`${Paths.pcsdFolder}/watchdog-test.json`);
/** A boot removes it. */
const runningFile = (): string => underRoot(`${Paths.runFolder}/watchdog-test.running`);

function describe(path: string): TestedWatchdog {
  const read = (file: string): string =>
    orElse(() => readFileSync(underRoot(file), "utf8").trim(), "");
  return {
    path,
    identity: listWatchdogs().find((each) => each.path === path)?.identity ?? "",
    machineId: read("/etc/machine-id"),
    machineType: read("/sys/class/dmi/id/product_version"),
  };
}

/** `changedMs` tells one test from the next; it is 0 without any. */
export function watchdogTestState(): { isRunning: boolean; changedMs: number } {
  return {
    isRunning: existsSync(runningFile()),
    changedMs: orElse(() => statSync(recordFile()).mtimeMs, 0),
  };
}

/** Without `askedMs`, a test with any timeout counts. */
export function watchdogProof(path: string, askedMs?: number): WatchdogProof | null {
  const read = (): WatchdogTest =>
    WatchdogTest.parse(JSON.parse(readFileSync(recordFile(), "utf8")));
  const test = existsSync(runningFile()) ? null : orElse(read, null);
  const device = describe(path);
  // After a boot, softdog is not loaded before the cluster starts.
  if (test?.identity === "Software Watchdog" && !existsSync(underRoot(path)))
    device.identity = test.identity;
  return proofOf(test, device, askedMs ?? test?.askedMs ?? 0);
}

export function watchdogFlaw(path: string): "failed" | "suspect" | null {
  const proof = watchdogProof(path);
  return typeof proof === "string" ? proof : null;
}

/** Of the device and the timeout that SBD's settings name. */
export function configuredWatchdogProof(): WatchdogProof | null {
  const settings = readSettings({ ...readDefaults(Paths.sbdDefaults), ...process.env }, "");
  if (!settings.ok || settings.value.watchdog === null) return null;
  return watchdogProof(settings.value.watchdog, 1000 * settings.value.watchdogTimeout);
}

/** A test under way. It replaces the record of the last one. */
export class WatchdogTestRecord {
  readonly #device: TestedWatchdog;
  readonly #fd: number;

  constructor(path: string) {
    this.#device = describe(path);
    mkdirSync(underRoot(Paths.runFolder), { recursive: true });
    mkdirSync(underRoot(Paths.pcsdFolder), { recursive: true, mode: 0o700 });
    writeFileSync(runningFile(), "");
    this.#fd = openSync(
      recordFile(),
      constants.O_WRONLY | constants.O_CREAT | constants.O_TRUNC | constants.O_SYNC,
      0o600,
    );
  }

  write(times: Omit<WatchdogTest, keyof TestedWatchdog>): void {
    writeSync(this.#fd, JSON.stringify({ ...this.#device, ...times }).padEnd(RECORD_BYTES), 0);
  }

  /** The machine was not reset. A test that was not `completed` says nothing. */
  end(completed: boolean): void {
    closeSync(this.#fd);
    if (!completed) writeFileSync(recordFile(), "");
    rmSync(runningFile());
  }
}
