import { expect, test } from "bun:test";
import { DeletedResources } from "../../../../internal/engine/node/history/deleted-resources.ts";
import { Journal } from "../../../../internal/engine/node/journal.ts";
import { parseXml } from "../../../../internal/foundations/xml/mod.ts";

function cibOf(configured: string[], inHistory: string[]) {
  const primitives = configured.map((id) => `<primitive id="${id}" class="ocf" type="Dummy"/>`);
  const history = inHistory.map((id) => `<lrm_resource id="${id}"/>`);
  const parsed = parseXml(
    `<cib><configuration><resources>${primitives.join("")}</resources></configuration>
    <status><node_state><lrm><lrm_resources>${history.join("")}</lrm_resources></lrm></node_state></status></cib>`,
  );
  if (!parsed.ok) throw new Error("the CIB is not valid");
  return parsed.value;
}

test("deleted resources are forgotten after many others, unless a node may still run them", () => {
  let noted = 0;
  const deleted = new DeletedResources(
    new Journal(new Map(), (effect) => {
      if (effect.type === "note") noted = (effect.value as unknown[]).length;
    }),
  );
  const many = Array.from({ length: 800 }, (_, at) => `many${at}`);
  deleted.configure(cibOf(["slow", ...many], []));
  deleted.configure(cibOf([], []));
  expect(many.every((id) => deleted.has(id))).toBe(true);
  for (let at = 0; at < 700; at++) {
    deleted.configure(cibOf([`job${at}`], ["slow:1"]));
    deleted.configure(cibOf([], ["slow:1"]));
  }
  const kept = ["slow", "many0", "job0", "job300", "job699"].filter((id) => deleted.has(id));
  expect(kept).toEqual(["slow", "job300", "job699"]);
  expect(noted).toBeLessThan(510);
});
