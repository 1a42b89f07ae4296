import { expect, test } from "bun:test";
import { GuardedCluster } from "../../../harness/guarded-cluster.ts";

test.each(['admin_epoch="7"', 'validate-with="pacemaker-3.9"'])("%s alone is stored", (pair) => {
  const cluster = new GuardedCluster();
  cluster.run(5_000);
  const writes = () => cluster.effects.filter(({ type }) => type === "persist").length;
  const before = writes();
  cluster.ask("root", "cib", { operation: "modify", input: `<cib ${pair}/>` });
  expect(writes()).toBe(before + 1);
});
