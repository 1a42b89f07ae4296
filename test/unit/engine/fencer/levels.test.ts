/** Reboots by a level of several devices. */

import { expect, test } from "bun:test";
import { Cluster, cib, device, HOSTS, INFO, ok } from "./stage.ts";

/** `parameters` are those of device a. */
function staged(parameters: Record<string, string> = {}, entries = ["a,b"]): Cluster {
  const levels = entries.map(
    (devices, at) => `<fencing-level id="l${at}" target="n3" index="1" devices="${devices}"/>`,
  );
  const devices = device("a", { ...HOSTS, ...parameters }) + device("b", HOSTS);
  const topology = `<fencing-topology>${levels.join("")}</fencing-topology>`;
  return new Cluster(cib(devices, topology), ["n1"]);
}

function reboot(cluster: Cluster): string[] {
  const done: string[] = [];
  cluster.fence("n1");
  while (cluster.runs.length > 0) {
    const run = cluster.answer(ok);
    done.push(`${run.device} ${/^action=(.*)/.exec(run.stdin)?.[1]}`);
  }
  expect(cluster.replies).toMatchObject([{ exitStatus: 0 }]);
  return done;
}

test("entries with the same target and index are one level", () => {
  expect(reboot(staged({}, ["a", "b"]))).toEqual(["a off", "b off", "a on", "b on"]);
});

test("a device with pcmk_reboot_action=off stays off", () => {
  expect(reboot(staged({ pcmk_reboot_action: "off" }))).toEqual(["a off", "b off", "b on"]);
});

test.each<Partial<typeof INFO>>([
  { automaticUnfence: true },
  { onTarget: true },
  { actions: ["off"] },
])("an agent with %j is not turned on", (traits) => {
  const cluster = staged();
  cluster.info = { ...INFO, ...traits };
  expect(reboot(cluster)).toEqual(["a off", "b off"]);
});

test("off is waited for as long as pcmk_off_timeout says", () => {
  const cluster = staged({ pcmk_off_timeout: "900" });
  cluster.fence("n1");
  const waits = [...cluster.timers.values()].map(({ delayMs }) => delayMs);
  expect(Math.min(...waits)).toBeWithin(900_000, 910_000);
});

test("a level without devices, as in a CIB that is not validated, is passed over", () => {
  expect(reboot(staged({}, [""]))).toEqual(["a reboot"]);
});
