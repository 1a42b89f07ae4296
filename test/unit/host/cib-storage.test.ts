import { afterEach, beforeEach, describe, expect, test } from "bun:test";
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { NO_LINEAGE } from "../../../internal/engine/node/mod.ts";
import { Limits } from "../../../internal/foundations/base/mod.ts";
import type { Element } from "../../../internal/foundations/xml/mod.ts";
import { CibStorage, cibText, emptyCib } from "../../../internal/host/engine/cib-storage.ts";

let folder = "";
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), "cib-storage-"));
});
afterEach(() => rmSync(folder, { recursive: true, force: true }));

function numbered(epoch: number): Element {
  return emptyCib().set("epoch", String(epoch));
}

function saved(...epochs: number[]): CibStorage {
  const storage = new CibStorage(folder);
  for (const epoch of epochs) storage.save(numbered(epoch), null);
  return storage;
}

describe("the CIB on disk", () => {
  test("nothing there: an empty configuration, nothing to remark", () => {
    const { cib, remarks } = new CibStorage(folder).load();
    expect([cib.get("epoch"), remarks]).toEqual(["0", []]);
  });

  test("what was saved is read again; older ones are kept by number", () => {
    const { cib, remarks } = saved(1, 2, 3).load();
    expect([cib.get("epoch"), remarks]).toEqual(["3", []]);
    const names = readdirSync(folder)
      .filter((name) => !name.startsWith("."))
      .sort();
    expect(names).toEqual([
      "cib-0.raw",
      "cib-0.raw.sig",
      "cib-1.raw",
      "cib-1.raw.sig",
      "cib.last",
      "cib.xml",
      "cib.xml.sig",
    ]);
    expect(readFileSync(join(folder, "cib.last"), "utf8")).toBe("2");
  });

  for (const [what, damage] of [
    ["cut off", (text: string) => text.slice(0, 100)],
    ["changed", (text: string) => text.replace('epoch="3"', 'epoch="9"')],
    ["empty", () => ""],
    ["something else", () => "<html/>"],
  ] as const) {
    test(`${what}: the newest good backup is taken, aloud, and the bad file kept`, () => {
      const storage = saved(1, 2, 3);
      const path = join(folder, "cib.xml");
      const bad = damage(readFileSync(path, "utf8"));
      writeFileSync(path, bad);
      const { cib, remarks } = storage.load();
      expect(cib.get("epoch")).toBe("2");
      expect(remarks.map((remark) => remark.level)).toEqual(["error", "error"]);
      expect(readFileSync(join(folder, "cib.auto.0"), "utf8")).toBe(bad);
    });
  }

  test("signed by Pacemaker 2.1.5, which spells apostrophes otherwise: taken unless changed", () => {
    const text = `<cib epoch="7">
  <configuration>
    <!-- it's <a> <b> " -->
    <nvpair id="a" value="-c &apos;x &gt; 1&apos;"/>
    <nvpair id="b" value="Zürich's > Bern"/>
  </configuration>
</cib>
`;
    writeFileSync(join(folder, "cib.xml"), text);
    writeFileSync(join(folder, "cib.xml.sig"), "03196429ef25c7b899c255505b506a9b");
    const { cib, remarks } = new CibStorage(folder).load();
    expect([cib.get("epoch"), remarks]).toEqual(["7", []]);
    writeFileSync(join(folder, "cib.xml"), text.replace("> Bern", ">  Bern"));
    expect(new CibStorage(folder).load().cib.get("epoch")).toBe("0");
  });

  test("backups are numbered up to their limit, and then from the beginning", () => {
    saved(1);
    writeFileSync(join(folder, "cib.last"), `${Limits.cibBackups - 1}`);
    saved(2, 3);
    writeFileSync(join(folder, "cib.last"), `${Limits.cibBackups * 10}`);
    saved(4);
    const backups = readdirSync(folder).filter((name) => name.endsWith(".raw"));
    expect(backups.sort()).toEqual(["cib-0.raw", `cib-${Limits.cibBackups - 1}.raw`]);
  });

  test("a damaged backup is passed over", () => {
    const storage = saved(1, 2, 3);
    writeFileSync(join(folder, "cib.xml"), "<cib");
    writeFileSync(join(folder, "cib-1.raw"), "garbage");
    expect(storage.load().cib.get("epoch")).toBe("1");
  });

  test("nothing usable: empty, and said so", () => {
    const storage = saved(1);
    writeFileSync(join(folder, "cib.xml"), "<cib");
    const { cib, remarks } = storage.load();
    expect(cib.get("epoch")).toBe("0");
    expect(remarks.at(-1)?.message).toContain("empty configuration");
  });

  test("power lost between content and digest: the content is good", () => {
    const storage = saved(1, 2);
    const signature = readFileSync(join(folder, "cib.xml.sig"), "utf8");
    writeFileSync(join(folder, "cib.xml.sig.next"), signature);
    writeFileSync(join(folder, "cib.xml.sig"), "0".repeat(32));
    const { cib, remarks } = storage.load();
    expect([cib.get("epoch"), remarks]).toEqual(["2", []]);
  });

  test("a CIB that was put there by hand, without a digest, is taken", () => {
    const storage = saved(4);
    rmSync(join(folder, "cib.xml.sig"));
    expect(storage.load().cib.get("epoch")).toBe("4");
  });

  test("what a copy stands on is kept with it, and with nothing else", () => {
    const storage = saved(1);
    expect(storage.load().baseline).toBeNull();
    storage.save(numbered(2), [0, 1]);
    expect(storage.load().baseline).toEqual([0, 1]);
    storage.save(numbered(3), [0, 1]);
    writeFileSync(join(folder, "cib.xml"), "<cib");
    expect(storage.load().baseline).toEqual([0, 1]);
    // The same copy again, now with quorum.
    storage.save(numbered(3), null);
    expect(storage.load().baseline).toBeNull();
  });

  test("the lineage is kept, but does not count for a backup", () => {
    const lineage = {
      writer: "1:7:9",
      periods: [{ from: [0, 1] as const, members: [1] }],
      fenced: [{ name: "node2", run: "2:7:9" }],
    };
    const storage = saved(1);
    storage.write(cibText({ cib: emptyCib(), baseline: null, lineage, discarded: null }));
    expect(storage.load().lineage).toEqual(lineage);
    writeFileSync(join(folder, "cib.fenced"), '{"fenced":');
    expect(storage.load().lineage).toEqual({ ...lineage, fenced: [] });
    writeFileSync(join(folder, "cib.xml"), "damaged");
    expect(storage.load().lineage).toEqual(NO_LINEAGE);
  });

  test("the last ten discarded copies are kept", () => {
    const storage = saved(1);
    for (let epoch = 1; epoch <= 12; epoch++) {
      const cib = emptyCib().set("epoch", String(epoch));
      const discarded = { checkpoint: `discarded-0.${epoch}`, cib };
      storage.write(cibText({ cib: emptyCib(), baseline: null, lineage: NO_LINEAGE, discarded }));
    }
    expect(readdirSync(folder).filter((name) => name.includes("discarded"))).toHaveLength(10);
    expect(readFileSync(join(folder, "cib-discarded-0.12.raw"), "utf8")).toContain(' epoch="12"');
  });

  test("a CIB that was changed by hand is its own baseline", () => {
    const storage = saved(1);
    storage.save(numbered(2), [0, 1]);
    const path = join(folder, "cib.xml");
    writeFileSync(path, readFileSync(path, "utf8").replace('epoch="2"', 'epoch="7"'));
    rmSync(join(folder, "cib.xml.sig"));
    const { cib, baseline } = storage.load();
    expect([cib.get("epoch"), baseline]).toEqual(["7", null]);
  });
});
