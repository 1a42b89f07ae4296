/** Runs the operations of the sbd module on real disks, for the command and the fence agents. */

import {
  type DiskProgram,
  deliver,
  type Message,
  type ProgramPorts,
  runProgram,
} from "../../internal/engine/sbd/mod.ts";
import type { Result } from "../../internal/foundations/base/mod.ts";
import { clock } from "../../internal/host/os/mod.ts";
import { clusterReportFile, DiskProcess } from "../../internal/host/sbd/mod.ts";

/** The first request also waits for the disk's process to start. */
const PROCESS_START_MS = 5_000;

export interface DiskAccess {
  devices: readonly string[];
  /** In seconds. */
  ioTimeout: number;
}

async function withDisks<T>(
  { devices, ioTimeout }: DiskAccess,
  work: (disks: Map<string, ProgramPorts>) => Promise<T>,
): Promise<T> {
  const requestLimitMs = 1000 * ioTimeout + PROCESS_START_MS;
  const disks = new Map(
    devices.map((path) => [path, { disk: new DiskProcess(path), clock, requestLimitMs }]),
  );
  try {
    return await work(disks);
  } finally {
    for (const { disk } of disks.values()) disk.close();
  }
}

/** Runs a program on all disks at once. The results are in the order of the devices. */
export function onEachDisk<T>(
  access: DiskAccess,
  program: (path: string) => DiskProgram<T>,
): Promise<[string, Result<T>][]> {
  const run = ([path, ports]: [string, ProgramPorts]): Promise<[string, Result<T>]> =>
    new Promise((resolve) => runProgram(program(path), ports, (result) => resolve([path, result])));
  return withDisks(access, (disks) => Promise.all([...disks].map(run)));
}

export function sendMessage(
  access: DiskAccess,
  mail: { node: string; message: Message; sender: string },
): Promise<{ delivered: boolean; failures: string[] }> {
  const quorumLagMs = clusterReportFile.read()?.quorumLagMs ?? 0;
  return withDisks(
    access,
    (disks) => new Promise((resolve) => deliver({ ...mail, quorumLagMs }, disks, resolve)),
  );
}
