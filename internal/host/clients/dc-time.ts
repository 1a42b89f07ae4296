/** The time by the DC's clock, by which the leases of jobs are dated. */
import type { ClusterInfo } from "../../engine/node/mod.ts";
import { callEngine } from "./local-client.ts";

let aheadMs = 0;

/** As the engine has last told; this machine's own time until it has. */
export function dcNowMs(): number {
  return Date.now() + aheadMs;
}

export function noteDcTime({ dcAheadMs = 0 }: ClusterInfo): void {
  aheadMs = dcAheadMs;
}

export async function askDcTime(): Promise<void> {
  const info = await callEngine("info", {}, { timeoutMs: 5_000 });
  if (info.ok) noteDcTime(info.value);
}
