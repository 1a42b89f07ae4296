/** The engine works a change out in its own loop before it can ask the ACLs. */
import { expect, setDefaultTimeout, test } from "bun:test";
import { GuardedCluster } from "../../../harness/guarded-cluster.ts";

setDefaultTimeout(120_000);

const many = (count: number, each: (n: number) => string): string =>
  Array.from({ length: count }, (_, n) => each(n)).join("");
const status = (inner: string): string => `<status>${inner}</status>`;
const siblings = (count: number): string => status(many(count, (n) => `<a id="${n}"/>`));
const attributes = (count: number): string => many(count, (n) => ` a${n}=""`);
const CREATION = '<change operation="create" path="/cib/status"><a/></change>';

test.each<[string, string, (count: number) => string]>([
  ["modify", "siblings", siblings],
  ["create", "siblings", siblings],
  ["modify", "comments", (n) => status(many(n / 4, (i) => `<!--${"x".repeat(40)}${i}-->`))],
  ["modify", "merged attributes", (n) => status(many(2 * n, (i) => `<node_state a${i}=""/>`))],
  ["replace", "wide elements", (n) => status(`<a${attributes(n / 4)}/>`.repeat(8))],
  [
    "replace",
    "levels",
    (n) => status("<a>".repeat(400) + "<a/>".repeat(3 * n) + "</a>".repeat(400)),
  ],
  ["apply_patch", "creations", (n) => `<diff format="2">${CREATION.repeat(n)}</diff>`],
])("a reader's %s with too many %s is refused by name", (operation, _, input) => {
  const cluster = new GuardedCluster();
  const ask = (count: number): string =>
    cluster.ask("reader", "cib", { operation, scope: "status", input: input(count) });
  expect(ask(1_000)).toBe("4 Permission denied");
  expect(ask(10_000)).toMatch(/^2 The change needs more than \d+ steps/);
});

test("each deletion counts as a search of its section", () => {
  const cluster = new GuardedCluster();
  const ask = (user: string, operation: string, input: string): string =>
    cluster.ask(user, "cib", { operation, scope: "status", input });
  expect(ask("root", "create", `<b>${"<c/>".repeat(5_000)}</b>`)).toStartWith("0 ");
  expect(ask("reader", "delete", siblings(100))).toStartWith("0 ");
  expect(ask("reader", "delete", siblings(10_000))).toStartWith("2 ");
});

test("megabytes of ordinary history are within the budget", () => {
  const operation = `<lrm_rsc_op id="resource_last_0"${many(16, (n) => ` attribute-${n}="some-text-here"`)}/>`;
  const resources = many(400, (n) => `<lrm_resource id="resource${n}">${operation}</lrm_resource>`);
  const history = `<lrm><lrm_resources>${resources}</lrm_resources></lrm>`;
  const input = status(
    many(16, (n) => `<node_state id="${n}"${attributes(7)}>${history}</node_state>`),
  );
  const answer = new GuardedCluster().ask("reader", "cib", { operation: "replace", input });
  expect(answer).toBe("4 Permission denied");
});
