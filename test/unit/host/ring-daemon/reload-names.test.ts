/** Reloads over udpu without node ids, where a node's id is made of its address. */
import { expect, test } from "bun:test";
import { parseConf } from "../../../../internal/foundations/corosync-conf/mod.ts";
import { type ConfFile, interpret } from "../../../../internal/ring/member/mod.ts";
import { reloaded } from "../../../../internal/ring/member/reload.ts";

const HOSTS = { one: ["10.0.0.1"], two: ["10.0.0.2"], three: ["10.0.0.3"] };
const NODES = ["ring0_addr: one", "ring0_addr: two", "ring0_addr: three\nname: third"];

function file(hosts: Record<string, string[]>, nodes: string[]): ConfFile {
  const list = nodes.map((node) => `node {\n${node}\n}\n`).join("");
  const tree = parseConf(`totem {\nversion: 2\ntransport: udpu\n}\nnodelist {\n${list}}\n`);
  if (!tree.ok) throw new Error(tree.error.message);
  return { tree: tree.value, resolved: new Map(Object.entries({ ...HOSTS, ...hosts })) };
}

/** On the first node, while so many run. */
function outcome(running: number, hosts: Record<string, string[]>, nodes = NODES): string {
  const { tree, resolved } = file({}, NODES);
  const read = interpret("corosync.conf", tree, resolved);
  if (!read.ok) throw new Error(read.error.message);
  const listed = read.value.settings.nodes;
  const members = listed.slice(0, running).map((node) => node.nodeId);
  const next = reloaded({ ...read.value, me: listed[0]! }, file(hosts, nodes), members);
  return next.ok ? "applied" : next.error;
}

test.each(["one", "two"])("the name of a member, %s, resolves anew", (name) => {
  expect(outcome(3, { [name]: ["10.0.0.9"] })).toMatch(`'${name}' now resolves to 10.0.0.9`);
});

test("a named member is given another address", () => {
  const nodes = NODES.with(2, "ring0_addr: four\nname: third");
  expect(outcome(3, { four: ["10.0.0.4"] }, nodes)).toMatch("is running and cannot become");
});

test("a stopped node may move, and a running one may be removed", () => {
  expect(outcome(2, { three: ["10.0.0.9"] })).toBe("applied");
  expect(outcome(3, {}, NODES.slice(0, 2))).toBe("applied");
});

test("a name that does not resolve is called that", () => {
  expect(outcome(3, { two: [] })).toMatch("'two' does not resolve");
});
