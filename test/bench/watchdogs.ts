/** The outage when a node of `muster init`'s clusters loses power, and that of the originals with sbd and the same watchdog. For table.ts. */
import { lab } from "../lab/harness/machines.ts";
import { withPackages } from "../lab/harness/more-packages.ts";
import { makeMachines } from "../lab/harness/services.ts";
import { addHardware, removeHardware } from "../lab/harness/watchdogs/hardware.ts";
import { setUpOriginals } from "../lab/harness/watchdogs/original.ts";
import { initProven } from "../lab/harness/watchdogs/proven.ts";
import { outage, startWithAddress } from "./fence-devices.ts";

/** In seconds. The third machine is the arbitrator of a pair. */
export async function watchdogOutage(stack: "local" | "reference", count: 2 | 3): Promise<number> {
  const deb = process.env["LAB_DEB"];
  if (stack === "reference") {
    delete process.env["LAB_DEB"];
    withPackages("sbd", "corosync-qnetd");
  }
  try {
    const nodes = (await makeMachines(stack, 3)).slice(0, count);
    await addHardware(nodes);
    if (stack === "reference") setUpOriginals(nodes);
    else await initProven(count === 2 ? "node1 node2 --arbitrator node3" : nodes.join(" "));
    startWithAddress(stack === "reference" ? "pcs property set stonith-watchdog-timeout=20" : "");
    return await outage(nodes, "node1", () => lab("kill", "node1"));
  } finally {
    process.env["LAB_DEB"] = deb;
    delete process.env["LAB_SETUP"];
    removeHardware();
    lab("down");
  }
}
