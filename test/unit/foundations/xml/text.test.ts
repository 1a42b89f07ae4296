/** Text between tags: kept, or dropped where a document comes from a file. */
import { expect, test } from "bun:test";
import { parseXml, printXml } from "../../../../internal/foundations/xml/mod.ts";

const STRAYED = "<a>word<b/>&lt;more<![CDATA[data]]><c> x </c></a>";

function read(dropText: boolean): string {
  const parsed = parseXml(STRAYED, { dropText });
  if (!parsed.ok) throw new Error(parsed.error.message);
  return printXml(parsed.value);
}

test("it is kept, or dropped if asked for, but for CDATA", () => {
  expect(read(false)).toBe("<a>word<b/>&lt;moredata<c> x </c></a>");
  expect(read(true)).toBe("<a><b/>data<c/></a>");
});

test("what is dropped has to be well-formed all the same", () => {
  expect(parseXml("<a>&nosuch;</a>", { dropText: true }).ok).toBe(false);
  expect(parseXml("<a>\u0001</a>", { dropText: true }).ok).toBe(false);
});

test("a name that every object has is no entity", () => {
  expect(parseXml("<a>&toString;</a>")).toMatchObject({
    error: { message: "entity 'toString' is not known" },
  });
});

test("an attribute that is given twice is found among many", () => {
  const many = Array.from({ length: 100 }, (_, n) => ` a${n}=""`).join("");
  expect(parseXml(`<a${many}><b${many}/></a>`).ok).toBe(true);
  for (const again of ["a0", "a99"]) expect(parseXml(`<a${many} ${again}=""/>`).ok).toBe(false);
});
