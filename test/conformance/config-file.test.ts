/**
 * A recorded CIB is exported, and the file is applied to the same cluster without its configuration.
 * Every tenth CIB is tried; with MUSTER_WHOLE_CORPUS=1 all are, which takes a minute.
 */
import { expect, test } from "bun:test";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { exportCluster } from "../../internal/administration/config-file/mod.ts";
import { READ_ONLY } from "../../internal/administration/pcs/mod.ts";
import { upgradeCib } from "../../internal/foundations/cib/mod.ts";
import { Element, parseXml } from "../../internal/foundations/xml/mod.ts";
import { MemoryCluster } from "../harness/config-file.ts";
import { outputsOf, readCases, scheduleCase } from "./corpus.ts";

const shared = process.env["MUSTER_SHARED"];
if (shared === undefined)
  console.warn("SKIPPED: export and apply of the corpus need MUSTER_SHARED");

/** What a new cluster has by itself: its members, the properties that it sets, and here the status. */
function emptied(cib: Element): Element {
  const empty = cib.clone();
  const old = cib.first("configuration")!;
  const own = old
    .first("crm_config")!
    .descendants("nvpair")
    .filter((pair) => READ_ONLY.includes(pair.get("name")!))
    .map((pair) => pair.clone());
  const members = old
    .descendants("node")
    .filter((node) => node.get("type") !== "remote")
    .map((node) => new Element("node", { id: node.id, uname: node.get("uname")! }));
  const properties = new Element("cluster_property_set", { id: "cib-bootstrap-options" }, own);
  empty
    .first("configuration")!
    .replaceWith(
      new Element("configuration", {}, [
        new Element("crm_config", {}, [properties]),
        new Element("nodes", {}, members),
        new Element("resources"),
        new Element("constraints"),
      ]),
    );
  return empty;
}

/** The graph names some pseudo-actions after constraints and sets, whose generated ids the file lacks. */
function numbered(cib: Element): Element {
  const copy = cib.clone();
  const constraints = copy.first("configuration")!.first("constraints")!;
  for (const tag of ["rsc_order", "resource_set"]) {
    const all = constraints.elements("rsc_order").flatMap((order) => [...order.walk()]);
    for (const [i, each] of all.filter(({ name }) => name === tag).entries())
      each.set("id", `${tag}-${i}`);
  }
  return copy;
}

test.skipIf(shared === undefined)(
  "the scheduler decides the same after export and apply, and a second export is equal",
  async () => {
    const folder = join(shared!, "conformance", "scheduler");
    const stride = process.env["MUSTER_WHOLE_CORPUS"] === undefined ? 10 : 1;
    const cases = readCases(folder).filter((_, i) => i % stride === 0);
    const refused: string[] = [];
    const faults: string[] = [];
    for (const item of cases) {
      const parsed = parseXml(readFileSync(join(folder, "xml", `${item.name}.xml`), "utf8"));
      const upgraded = parsed.ok ? upgradeCib(parsed.value) : parsed;
      if (!upgraded.ok) throw new Error(upgraded.error.message);
      const original = new MemoryCluster(upgraded.value);
      const first = await exportCluster(original.env, true);
      if (!first.ok) {
        refused.push(`${item.name}: ${first.error[0]}`);
        continue;
      }
      const fresh = new MemoryCluster(emptied(original.cib));
      // As under ACLs, there is no forecast: it would take most of the time.
      fresh.env.cib.isPartial = async () => true;
      const check = (isRight: boolean, what: string) =>
        isRight || faults.push(`${item.name}: ${what}`);
      try {
        // With force: the corpus's agents are not installed.
        const variables = Object.fromEntries(first.value.secrets.values);
        await fresh.apply(first.value.text, { force: true, variables });
        const second = await new MemoryCluster(fresh.cib).export(true);
        check(second.text === first.value.text, "the second export differs");
        const [want, got] = [original, fresh].map(({ cib }) =>
          outputsOf(scheduleCase(numbered(cib), item)),
        );
        for (const part of ["scores", "exp", "dot"] as const)
          check(Bun.deepEquals(want![part], got![part]), `${part} differs`);
        const plain = (await original.export()).text;
        for (const cluster of [original, fresh]) {
          const { changes } = (await cluster.plan(plain, { prune: true })).plan;
          check(changes.length === 0, `its own export changes ${JSON.stringify(changes[0])}`);
        }
      } catch (error) {
        check(false, (error as Error).message.split("\n")[0]!);
      }
    }
    console.log(
      `export and apply: ${cases.length} CIBs, refused:\n${refused.join("\n") || "none"}`,
    );
    expect(faults).toEqual([]);
    expect(refused.length).toBeLessThanOrEqual(cases.length * 0.02);
  },
  900_000,
);
