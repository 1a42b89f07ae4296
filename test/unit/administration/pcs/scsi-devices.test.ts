import { beforeEach, expect, test } from "bun:test";
import type { PcsEnvironment } from "../../../../internal/administration/pcs/mod.ts";
import { ok } from "../../../../internal/foundations/base/mod.ts";
import { type Element, parseXml } from "../../../../internal/foundations/xml/mod.ts";
import { Machines } from "../../../harness/pcs-with-pcsd.ts";
import { cibOf } from "./memory.ts";

let machines: Machines;
let stored: Element | null;
beforeEach(() => {
  machines = new Machines();
  stored = null;
});

const device = (type: string) =>
  `<primitive id="disks" class="stonith" type="${type}"><instance_attributes id="i">` +
  '<nvpair id="d" name="devices" value="/dev/a,/dev/b"/>' +
  '<nvpair id="m" name="pcmk_host_map" value="node1:1;node2=2"/></instance_attributes></primitive>';

const withDevice =
  (type = "fence_scsi") =>
  (env: PcsEnvironment): PcsEnvironment => ({
    ...env,
    cib: {
      ...env.cib,
      async read() {
        const cib = parseXml(cibOf(device(type)));
        if (!cib.ok) throw new Error(cib.error.message);
        return cib;
      },
      async write(_before, after) {
        stored = after;
        return ok(null);
      },
    },
  });

const update = (words: string, type?: string) =>
  machines.pcs("node1", `stonith update-scsi-devices disks ${words}`, withDevice(type));
const agentRuns = (name: string) =>
  machines
    .at(name)
    .ran.filter(([program]) => program!.startsWith("fence_"))
    .map((argv) => argv.join(" "));

test("running nodes register on the new disk before the definition changes", async () => {
  machines.start("node2");
  const line = "stonith update-scsi-devices disks add /dev/c";
  expect(await machines.dryRun("node1", line, withDevice())).toContain(
    "register the SCSI key of node2",
  );
  expect((await update("add /dev/c remove /dev/a")).code).toBe(0);
  expect([agentRuns("node1"), agentRuns("node2")]).toEqual([
    [],
    [
      "fence_scsi --action=status --devices=/dev/b --plug=node2",
      "fence_scsi --action=on --devices=/dev/c --plug=node2",
    ],
  ]);
  expect(stored!.byId("d")!.get("value")).toBe("/dev/b,/dev/c");
});

test("fence_mpath gets the node's key", async () => {
  machines.start("node2");
  await update("set /dev/c", "fence_mpath");
  expect(agentRuns("node2")).toEqual(["fence_mpath --action=on --devices=/dev/c --plug=2"]);
});

test("a node that is fenced gets no access to the new disk", async () => {
  machines.start("node2", () => 2);
  expect((await update("add /dev/c")).stderr).toContain("node2: Unfencing skipped");
  expect(agentRuns("node2").join()).not.toContain("--action=on");
});

test("nothing is stored when a node cannot register, or cannot be asked", async () => {
  machines.start("node2", (argv) => (argv.includes("--action=on") ? 1 : 0));
  expect((await update("add /dev/c")).stderr).toContain("Error: node2: Unfencing failed");
  machines.down.add("node2");
  expect((await update("add /dev/c")).stderr).toContain("--skip-offline");
  expect(stored).toBeNull();
});

test.each([
  ["remove /dev/a /dev/b", "fence_scsi", "Cannot remove all devices"],
  ["set /dev/a,/dev/c", "fence_scsi", "not the path of one device"],
  ["add /dev/c", "fence_xvm", "is not supported for devices update"],
])("%s of %s is refused", async (words, type, cause) => {
  expect((await update(words, type)).stderr).toContain(cause);
  expect(stored).toBeNull();
});
