/** Nodes that corosync.conf lists by address alone. */
import { expect, test } from "bun:test";
import { NodeNames, ownName } from "../../../../internal/engine/node/names.ts";
import { Element } from "../../../../internal/foundations/xml/mod.ts";

const LISTED = [1, 2, 3].map((nodeId) => ({ nodeId, name: `10.0.0.${nodeId}`, nameless: true }));

function cibWith(...names: string[]): Element {
  const nodes = names.map((uname, i) => new Element("node", { id: String(i + 1), uname }));
  return new Element("cib", {}, [
    new Element("configuration", {}, [new Element("nodes", {}, nodes)]),
  ]);
}

test("a node is called as its machine, unless the cluster knows it by its address", () => {
  expect(ownName(LISTED[0]!, cibWith(), "alpha").name).toBe("alpha");
  expect(ownName(LISTED[0]!, cibWith("10.0.0.1"), "alpha").name).toBe("10.0.0.1");
  expect(ownName({ nodeId: 1, name: "one" }, cibWith(), "alpha")).toEqual({
    name: "one",
    remark: null,
  });
});

test("others are called what they say, else what the CIB says, also after a reload", () => {
  const names = new NodeNames(LISTED);
  names.ringChanged([1], 0);
  names.learn(1, "alpha");
  names.recall(cibWith("older", "beta"));
  names.configure(LISTED);
  expect(names.configured.map((node) => (node.nameless ? null : node.name))).toEqual([
    "alpha",
    "beta",
    null,
  ]);
});

test("a name that is added to the file does not rename a running engine", () => {
  const names = new NodeNames(LISTED);
  names.ringChanged([1], 0);
  names.learn(1, "10.0.0.1");
  names.configure([{ nodeId: 1, name: "alpha" }]);
  expect(names.byId(1).name).toBe("10.0.0.1");
});
