import { afterAll, expect, test } from "bun:test";
import { mkdtempSync, rmSync, statSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { type Part, readIncident } from "../../../internal/operations/incident/file.ts";
import { packPart } from "../../../internal/operations/incident/pack.ts";
import { partFrom, saveIncident } from "../../../internal/operations/incident/save.ts";

const folder = mkdtempSync(join(tmpdir(), "muster-incident-"));
afterAll(() => rmSync(folder, { recursive: true }));

const cib = `<cib filler="${"x".repeat(1_000)}"><nvpair name="apikey" value="hunter2"/></cib>`;
const empty: Part = { node: "a", cib, history: [], inputs: [], log: [] };

test("the newest inputs that there is room for; the others are named and never read", async () => {
  const read: number[] = [];
  const inputs = Array.from({ length: 50 }, (_, i) => ({
    file: `pe-input-${i}`,
    savedMs: i,
    get xml(): string {
      read.push(i);
      return i === 48 ? "<damaged" : cib;
    },
  }));
  const room = { files: 200, bytes: 3_000 };
  async function* parts() {
    yield packPart({ ...empty, inputs }, { room: { inputs: room, history: room } });
    yield partFrom("b", JSON.stringify({ ...empty, node: "b" }));
    yield partFrom("c", "{}");
  }
  const file = join(folder, "saved");
  expect(await saveIncident(file, parts())).toEqual([
    `saved ${file}: a, b; 3 scheduler inputs`,
    "no data from c: its answer does not have the format of incident data",
    "left out of a: pe-input-48, which cannot be read",
    "left out of a: 46 older scheduler inputs, up to pe-input-45",
    "secrets removed: passwords, keys and tokens",
  ]);
  expect(read).toEqual([49, 48, 47, 46]);
  const incident = await readIncident(file);
  expect(incident.parts[0]?.inputs.map(({ savedMs }) => savedMs)).toEqual([46, 47, 49]);
  expect(JSON.stringify(incident)).not.toContain("hunter2");
  expect(statSync(file).mode & 0o777).toBe(0o600);
  await expect(saveIncident(join(folder, "no/such"), parts())).rejects.toThrow("cannot write");
});
