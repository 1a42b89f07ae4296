import { expect, test } from "bun:test";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { archive } from "../../../internal/command-support/pcs/archive.ts";
import { Limits } from "../../../internal/foundations/base/mod.ts";

test.skipIf(Bun.which("bzip2") === null)(
  "archiveBytes bounds what is unpacked (needs bzip2)",
  async () => {
    const folder = mkdtempSync(join(tmpdir(), "archive-limits-"));
    const { archiveBytes } = Limits;
    const unpacked = async (bytes: number) => {
      const path = join(folder, `${bytes}.tar.bz2`);
      await archive.pack([{ name: "cib.xml", content: new Uint8Array(bytes) }], path);
      const entries = await archive.unpack(path);
      return entries.ok ? entries.value[0]!.content.length : entries.error;
    };
    try {
      Object.assign(Limits, { archiveBytes: 50_000 });
      expect(await unpacked(50_000)).toBe(50_000);
      expect(await unpacked(900_000)).toBe("it holds more than 50000 bytes");
    } finally {
      Object.assign(Limits, { archiveBytes });
      rmSync(folder, { recursive: true });
    }
  },
);
