import { expect, test } from "bun:test";
import { LocalHistory } from "../../../../internal/engine/node/history/local-history.ts";
import { Element } from "../../../../internal/foundations/xml/mod.ts";

test("the limit on remembered erasures also counts cancelled monitors", () => {
  const history = new LocalHistory({ uuid: "1", name: "node1" });
  const resources = Array.from({ length: 12_000 }, (_, at) => {
    const [id, monitor] = [`job${at}`, `job${at}_monitor_10000`];
    history.eraseMonitor(id, monitor);
    history.erase(id, []);
    return new Element("lrm_resource", { id }, [new Element("lrm_rsc_op", { id: monitor })]);
  });
  const repeated = history.missedErasures(new Element("node_state", {}, resources));
  expect(repeated.length).toBe(10_000);
  expect(repeated.at(-1)!.xpath).toContain("job11999");
});
