import { expect, test } from "bun:test";
import { pair } from "../dry-run/live.ts";
import { Stage } from "../dry-run/stage.ts";
import { withCluster } from "../harness/sandbox-fixture.ts";

test("commands of several steps do what their dry run told, and end as it did", async () => {
  await withCluster({ net: 157 }, async (cluster) => {
    const stage = new Stage(cluster);
    stage.act("pcs resource unmanage solo");
    for (const line of [
      "resource restart db-clone",
      "resource delete ip",
      "resource delete solo",
      "resource cleanup nope",
      "stonith fence node9",
      "stonith fence node3 --off",
    ]) {
      expect({ line, fault: pair(stage, line).fault }).toEqual({ line, fault: null });
    }
    await stage.boot("node3");
    stage.act("pcs property set shutdown-lock=true; pcs constraint location app prefers node3");
    stage.stop("node3");
    expect(pair(stage, "resource refresh app node=node3").fault).toBeNull();
  });
}, 600_000);
