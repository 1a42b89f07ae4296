import type { Cancel } from "../../foundations/ports/mod.ts";
import { isPill, type Message } from "./format.ts";
import { send } from "./operations.ts";
import { type ProgramPorts, runProgram } from "./program.ts";
import { deliveryWaitMs, disksToWrite } from "./timeouts.ts";

export interface Delivery {
  node: string;
  message: Message;
  sender: string;
  /** See {@link deliveryWaitMs}. */
  quorumLagMs: number;
}

export interface Delivered {
  delivered: boolean;
  /** One sentence for each disk that did not take the message. */
  failures: string[];
}

/**
 * Writes a message to all disks at once. A pill counts as delivered when it has been on more than half
 * of them for long enough that its receiver is down; other messages when they have been written.
 */
export function deliver(
  { node, message, sender, quorumLagMs }: Delivery,
  disks: ReadonlyMap<string, ProgramPorts>,
  done: (result: Delivered) => void,
): Cancel {
  const needed = disksToWrite(disks.size);
  const failures: string[] = [];
  let successes = 0;
  const cancels: Cancel[] = [];
  const cancel = (): void => {
    for (const each of cancels) each();
  };
  const count = (): void => {
    const delivered = successes >= needed;
    // Returning sooner would end the writes to the other disks.
    const allEnded = successes + failures.length === disks.size;
    if (!allEnded && !(delivered && isPill(message))) return;
    cancel();
    done({ delivered, failures });
  };
  for (const [path, ports] of disks) {
    const written = runProgram(send(node, message, sender), ports, (result) => {
      if (!result.ok) {
        failures.push(`${path} ${result.error}`);
        return count();
      }
      const { timeouts } = result.value.header;
      const waitMs = isPill(message) ? deliveryWaitMs(timeouts, quorumLagMs) : 0;
      const waited = ports.clock.timer(waitMs, () => {
        successes += 1;
        count();
      });
      cancels.push(waited);
    });
    cancels.push(written);
  }
  return cancel;
}
