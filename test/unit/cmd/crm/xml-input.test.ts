import { expect, test } from "bun:test";
import { mkdtempSync, readFileSync, rmSync, truncateSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { readXmlFile, xmlText } from "../../../../internal/command-support/crm/xml-input.ts";
import { Limits } from "../../../../internal/foundations/base/mod.ts";

const MODULE = join(import.meta.dir, "../../../../internal/command-support/crm/xml-input.ts");
const TEXT = '<?xml version="1.0" encoding="ISO-8859-1"?><node uname="köln"/>';
const BYTES = Buffer.from(TEXT, "latin1");

test("a document is read in the encoding that it declares, from a file", () => {
  const path = join(mkdtempSync(join(tmpdir(), "muster-xml-")), "a.xml");
  writeFileSync(path, BYTES);
  expect(readXmlFile(path)).toEqual({ ok: true, value: TEXT });
  expect(readXmlFile(`${path}.gone`)).toBeNull();
});

test("and from standard input", () => {
  const script = `const { readXmlStdin } = await import(${JSON.stringify(MODULE)});
    process.stdout.write(JSON.stringify(readXmlStdin()));`;
  const run = Bun.spawnSync([process.execPath, "-e", script], { stdin: BYTES });
  expect(JSON.parse(run.stdout.toString())).toEqual({ ok: true, value: TEXT });
});

test("and from a file that gzip has packed", () => {
  const path = join(mkdtempSync(join(tmpdir(), "muster-xml-")), "a.xml.gz");
  writeFileSync(path, Bun.gzipSync(BYTES));
  expect(readXmlFile(path)).toEqual({ ok: true, value: TEXT });
});

test.each(["US-ASCII", "ascii", "ANSI_X3.4-1968"])("%s has no umlauts", (name) => {
  const text = TEXT.replace("ISO-8859-1", name);
  expect(xmlText(Buffer.from(text))).toEqual({
    ok: false,
    error: expect.stringContaining("line 1"),
  });
  expect(xmlText(Buffer.from(text.replace("ö", "oe"))).ok).toBe(true);
});

test("UTF-32 is refused by name", () => {
  const bytes = Buffer.from([0xff, 0xfe, 0, 0, 0x3c, 0, 0, 0]);
  expect(xmlText(bytes)).toEqual({ ok: false, error: "encoding 'utf-32' is not known" });
});

test("a file past the limit is refused before it is read", () => {
  const bytesRead = (): number => Number(/\d+/.exec(readFileSync("/proc/self/io", "utf8")));
  const path = join(mkdtempSync(join(tmpdir(), "muster-xml-")), "a.xml");
  writeFileSync(path, "");
  truncateSync(path, Limits.xmlBytes + 1);
  const before = bytesRead();
  const result = readXmlFile(path);
  rmSync(path);
  expect(bytesRead() - before).toBeLessThan(Limits.xmlBytes / 10);
  expect(result).toEqual({ ok: false, error: `it is larger than ${Limits.xmlBytes} bytes` });
});
