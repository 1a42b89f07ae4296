import { expect, test } from "bun:test";
import { EventQueue } from "../../../simulator/world/mod.ts";
import { QuorumDevices } from "../../../simulator/world/qdevice/devices.ts";
import { SeededRandom } from "../../../simulator/world/random.ts";
import type { RingProcess } from "../../../simulator/world/ring/process.ts";
import { TotemRing } from "../../../simulator/world/totem-ring.ts";

/** Starts a pair on a slow network. Returns the Qdevice column as each node shows it in the end. */
function deviceColumns(seed: number): string[] {
  const queue = new EventQueue(0);
  const random = new SeededRandom(seed);
  const nodes = [1, 2].map((nodeId) => ({ nodeId, name: `node${nodeId}` }));
  const ring = new TotemRing(queue, random, nodes, "pair", false, (_, error) => {
    throw error;
  });
  const processes: RingProcess[] = [];
  class Devices extends QuorumDevices {
    override attach(nodeId: number, process: RingProcess): void {
      processes.push(process);
      queue.after(random.between(0, 100), () => super.attach(nodeId, process));
    }
  }
  ring.useQuorumDevice(new Devices(queue, random, () => {}), "ffsplit");
  ring.weather({ loss: 0, duplicates: 0, lateMs: 100 });
  ring.powerOn(1);
  queue.after(random.between(0, 100), () => ring.powerOn(2));
  queue.runUntil(30_000);
  return processes.flatMap(({ member }) => member.quorumStatus.nodes.map(({ device }) => device));
}

test("nodes that start together all know in the end that the quorum device votes on each", () => {
  for (let seed = 1; seed <= 30; seed += 1)
    expect(deviceColumns(seed), `seed ${seed}`).toEqual(Array(4).fill("A,V,NMW"));
});
