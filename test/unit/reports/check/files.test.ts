/** CIBs that muster has not written. */
import { afterAll, expect, test } from "bun:test";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { fileSource } from "../../../../internal/operations/check/source.ts";
import { checkCluster, checkFailures, clusterOf } from "../../../../internal/reports/check/mod.ts";
import { judge } from "../../../../internal/reports/status/mod.ts";
import { EMPTY_CIB } from "../../../harness/config-file.ts";
import { inputOf } from "./cases.ts";

const folder = mkdtempSync(`${tmpdir()}/check-files-`);
afterAll(() => rmSync(folder, { recursive: true }));

test.each(["3.9", "4.0"])("an invalid file of schema %s is refused with the reason", (schema) => {
  const path = `${folder}/cib.xml`;
  const valid = EMPTY_CIB.replace("pacemaker-4.0", `pacemaker-${schema}`);
  writeFileSync(path, valid);
  expect(fileSource(path, undefined).ok).toBe(true);
  writeFileSync(path, valid.replace("<resources/>", '<resources><primitiv id="a"/></resources>'));
  expect(fileSource(path, undefined)).toMatchObject({
    error: expect.stringMatching(/is not a valid CIB: .*primitiv\b/s),
  });
});

test.each(["external/sbd", "fence_sbd"])(
  "a pair with %s needs no attribute that only muster sets",
  (fenceAgent) => {
    const critical = (more: string) => {
      const properties = `stonith-enabled=true have-watchdog=true ${more}`;
      const cluster = clusterOf(
        inputOf({ nodes: 2, fenceAgent, fence: "pcmk_delay_max=15", properties }),
      );
      const found = [...checkFailures(cluster).findings, ...checkCluster(cluster)];
      return judge(cluster.state, found).findings.filter(({ severity }) => severity === "critical");
    };
    expect(critical("")).toEqual([]);
    // With this property, a node that has lost its peer resets itself despite its disks.
    expect(critical("stonith-watchdog-timeout=10")).not.toEqual([]);
  },
);
