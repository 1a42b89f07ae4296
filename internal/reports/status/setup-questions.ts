/** What `muster init` asks the machines before they become a cluster. */
import { z } from "zod";

const words = z.array(z.string().min(1).max(255)).max(64);
const Address = z.union([z.ipv4(), z.ipv6()]);

export const MachineQuestion = z.object({
  names: words,
  watchdog: z.string().startsWith("/").max(255),
  disks: z.array(z.string().startsWith("/").max(255)).max(3),
  agents: z.array(z.string().regex(/^[\w-]+$/)).max(64),
});
export type MachineQuestion = z.infer<typeof MachineQuestion>;

/** All machines get this at the same time. `own` is empty for the arbitrator. */
export const PortQuestion = z.object({
  own: z.array(Address).max(8),
  peers: z.array(z.array(Address).min(1).max(8)).max(64),
  arbitrator: Address.nullable(),
});
export type PortQuestion = z.infer<typeof PortQuestion>;
