/** A service that says on its machine's console that it runs, so that a machine that is cut off shows it too. */
import { until } from "../machines.ts";
import { LIMIT_S, type Machine } from "./machines.ts";

const SERVING = "the service runs";

/** For a setup script. */
export const WITH_BEACON = `cat >/etc/systemd/system/beacon.service <<'END'
[Service]
ExecStart=/opt/busybox sh -c 'while echo ${SERVING} >/dev/console; do sleep 1; done'
END`;

export const servingSince = (machine: Machine, sinceMs: number): number | undefined =>
  machine.console.find(({ atMs, text }) => atMs > sinceMs && text.includes(SERVING))?.atMs;

/** Waits until one of the machines serves, and says which and from when. */
export async function serves(machines: Machine[], sinceMs: number): Promise<[Machine, number]> {
  const server = (): Machine | undefined =>
    machines.find((machine) => servingSince(machine, sinceMs) !== undefined);
  const names = machines.map(({ name }) => name).join(" or ");
  await until(`${names} serves`, () => server() !== undefined, LIMIT_S);
  return [server()!, servingSince(server()!, sinceMs)!];
}
