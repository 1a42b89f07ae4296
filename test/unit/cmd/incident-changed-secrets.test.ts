/** A value that is removed from the file may still be what was changed. */
import { expect, test } from "bun:test";
import { printXml } from "../../../internal/foundations/xml/mod.ts";
import { type Part, partJson, partSchema } from "../../../internal/operations/incident/file.ts";
import { packPart } from "../../../internal/operations/incident/pack.ts";
import { pairs, paperCluster, service } from "../../harness/paper-cluster.ts";
import { BEGIN_MS, operation, records, timeline } from "../reports/timeline/records.ts";

const BAN = '<constraints><rsc_location id="ban" rsc="app" node="node2" score="-INFINITY"/>';

/** An innocent ban at the 20th second; at the 40th, `from` becomes `to` and `app` is stopped. */
function rawPart(parameters: string, from: string, to: string): Part {
  const cib = paperCluster({ resources: service("app", pairs("instance_attributes", parameters)) });
  const version = (epoch: number): string => printXml(cib.set("epoch", String(epoch)));
  const banned = (xml: string): string => xml.replace(/<constraints\s*\/>/, `${BAN}</constraints>`);
  const texts = [version(1), banned(version(2)), banned(version(3)).replace(from, to)];
  const said = records("node1", [
    operation(1, "app_start_0", "node1"),
    [19.9, "Configuration 0.2.0 by root on node1"],
    [39.9, "Configuration 0.3.0 by anna on node3"],
    operation(41, "app_stop_0", "node1"),
  ]);
  const inputs = texts.map((xml, i) => ({
    file: `pe-input-${i}.zst`,
    savedMs: BEGIN_MS + [5_000, 20_000, 40_000][i]!,
    xml,
  }));
  return { ...said, inputs, cib: texts[2]! };
}

async function saved(raw: Part): Promise<Part> {
  const json = [...partJson(await packPart(raw))].join("");
  expect(json).not.toContain("hunter");
  return partSchema().parse(JSON.parse(json));
}

test.each([
  ["password=hunter-A", "changed password of app (secret, not shown)"],
  ["username=hunter-A", "changed username of app (secret, not shown)"],
  ["url=db://me:hunter-A@host", "changed url of app (secret, not shown)"],
])("a change of %s is the cause", async (parameters, text) => {
  const { outages } = timeline(await saved(rawPart(parameters, "hunter-A", "hunter-B")));
  expect(outages[0]?.cause).toBe(`anna on node3 ${text}`);
  expect(outages[0]?.remedy.join()).not.toContain("constraint");
});

test("so is a change of another parameter beside a password", async () => {
  const part = await saved(rawPart("password=hunter-A port=5432", '"5432"', '"5433"'));
  expect(timeline(part).outages[0]?.cause).toBe(
    "anna on node3 changed port of app from '5432' to '5433'",
  );
});

test("what one node numbered is not compared with what another did", async () => {
  const raw = rawPart("password=hunter-A", "hunter-A", "hunter-B");
  const early = { ...records("node2", []), inputs: raw.inputs.slice(0, 1) };
  const { events } = timeline(await saved(early), await saved(raw));
  expect(events.filter(({ text }) => text.includes("password")).map(({ atMs }) => atMs)).toEqual([
    BEGIN_MS + 39_900,
  ]);
});

test("a file that does not tell of removed values still has the change", async () => {
  const part = await saved(rawPart("password=hunter-A", "hunter-A", "hunter-B"));
  const { cibVariants: _, ...older } = part;
  older.inputs = part.inputs.map(({ file, savedMs, xml }) => ({ file, savedMs, xml }));
  expect(timeline(older).outages[0]?.cause).toStartWith("anna on node3 changed the configuration");
});

test("a change stays the cause though the digest of the old definition is removed", async () => {
  const part = await saved(rawPart("port=5432", '"5432"', '"5433"'));
  expect(timeline(part).outages[0]?.cause).toBe(
    "anna on node3 changed port of app from '5432' to '5433'",
  );
});

test("a password from outside a report's period is hidden in the log too", async () => {
  const { inputs, ...raw } = rawPart("password=hunter-A", "hunter-A", "hunter-B");
  const part = { ...raw, inputs: [], log: ["the agent printed hunter-A"] };
  expect((await packPart(part)).log[0]).toContain("hunter-A");
  expect((await packPart(part, { others: inputs })).log[0]).not.toContain("hunter-A");
});
