import { expect, test } from "bun:test";
import { LocalResources } from "../../../../internal/engine/node/history/local-resources.ts";
import { Element } from "../../../../internal/foundations/xml/mod.ts";

test("no monitor of the transition that a refresh overtook stands in for the probe", () => {
  const local = new LocalResources({ uuid: "1", name: "node1" });
  const runs = (intervalMs: number, key: string): boolean => {
    const xml = `<rsc_op id="7" operation="monitor" operation_key="s_monitor_${intervalMs}">
      <primitive id="s" class="lsb" type="s"/><attributes CRM_meta_interval="${intervalMs}"/></rsc_op>`;
    return local.execute(xml, key, 0).executor.length > 0;
  };
  local.adopt(new Element("lrm_resource", { id: "s" }));
  local.forget("s");
  const dc = "00000000-0000-0000-0000-000000000001";
  expect([runs(10_000, `7:1:0:${dc}`), runs(60_000, `8:1:0:${dc}`)]).toEqual([false, false]);
  // Where probes are turned off, none comes first.
  expect(runs(10_000, `7:2:7:${dc}`)).toBe(true);
});

test("a refresh of the node keeps the history and the monitor of what is spared", () => {
  const local = new LocalResources({ uuid: "1", name: "node1" });
  for (const id of ["s", "box-0"]) local.adopt(new Element("lrm_resource", { id }));
  const { executor } = local.order({ order: "reprobe" }, 0, (id) => id === "box-0");
  expect(executor).toEqual([{ type: "forget", resource: "s" }]);
  expect(
    local
      .history()
      .descendants("lrm_resource")
      .map(({ id }) => id),
  ).toEqual(["box-0"]);
});

test.each([
  { known: [], running: [], name: "u" },
  { known: ["u:0", "u:1"], running: [], name: "u:1" },
  { known: ["u", "u:1"], running: ["u:1"], name: "u:1" },
  { known: ["u", "u:1"], running: ["u"], name: "u" },
])("a clone that was unique is stopped under the name it has here: %j", (given) => {
  const local = new LocalResources({ uuid: "1", name: "node1" });
  const requests = (operation: string, names: string) => {
    const xml = `<rsc_op operation="${operation}"><primitive ${names} class="ocf" type="u"/></rsc_op>`;
    const { executor } = local.execute(xml, "", 0);
    return executor.flatMap((order) => (order.type === "execute" ? [order.request] : []));
  };
  for (const id of given.known) local.adopt(new Element("lrm_resource", { id }));
  for (const id of given.running) local.inherit(requests("start", `id="${id}"`));
  expect(requests("stop", 'id="u" long-id="u:1"')).toMatchObject([{ resource: given.name }]);
});
