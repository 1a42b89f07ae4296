import { afterEach, beforeEach, describe, expect, test } from "bun:test";
import {
  chmodSync,
  closeSync,
  lstatSync,
  mkdtempSync,
  openSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { changeFile, readCibText } from "../../../internal/command-support/crm/cib-file.ts";

let folder = "";
let file = "";

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), "muster-cib-file-"));
  file = join(folder, "cib.xml");
  writeFileSync(file, "old");
});

afterEach(() => rmSync(folder, { recursive: true }));

describe("editing a CIB file", () => {
  test("replaces the text, keeps the mode, leaves nothing behind", () => {
    chmodSync(file, 0o640);
    changeFile(file, (text) => `${text} and new`);
    expect(readFileSync(file, "utf8")).toBe("old and new");
    expect(statSync(file).mode & 0o777).toBe(0o640);
    expect(readdirSync(folder)).toEqual(["cib.xml"]);
  });

  const namespaces = Bun.spawnSync(["sh", "-c", "unshare --user true"]).success;
  if (!namespaces) console.warn("No user namespaces: a file with an unmapped owner is not tried");
  test.if(namespaces)(
    "an owner that cannot be given, as in a rootless container",
    () => {
      const module = JSON.stringify(
        import.meta.resolve("../../../internal/command-support/crm/cib-file.ts"),
      );
      const code = `(await import(${module})).changeFile("cib.xml", () => "new")`;
      Bun.spawnSync(["unshare", "--user", process.execPath, "-e", code], { cwd: folder });
      expect(readFileSync(file, "utf8")).toBe("new");
      expect(readdirSync(folder)).toEqual(["cib.xml"]);
    },
    300_000,
  );

  test("null leaves the file alone", () => {
    const before = statSync(file).ino;
    changeFile(file, () => null);
    expect(statSync(file).ino).toBe(before);
  });

  test("an error in between leaves the file as it was, and unlocked", () => {
    const fail = () => {
      throw new Error("interrupted");
    };
    expect(() => changeFile(file, fail)).toThrow("interrupted");
    expect(readFileSync(file, "utf8")).toBe("old");
    changeFile(file, () => "new");
    expect(readFileSync(file, "utf8")).toBe("new");
  });

  test.each(["new", "much longer than before", "x"])("whoever has it open reads %j", (text) => {
    const fd = openSync(file, "r");
    changeFile(file, () => text);
    expect(readFileSync(fd, "utf8")).toBe(text);
    closeSync(fd);
  });

  test("a file that cannot grow keeps its old text", () => {
    const module = JSON.stringify(
      import.meta.resolve("../../../internal/command-support/crm/cib-file.ts"),
    );
    const code = `(await import(${module})).changeFile("cib.xml", () => "x".repeat(9000))`;
    const limited = 'trap "" XFSZ; ulimit -f 4; exec "$@"';
    const run = Bun.spawnSync(["sh", "-c", limited, "sh", process.execPath, "-e", code], {
      cwd: folder,
    });
    expect(run.stderr.toString()).toContain("EFBIG");
    expect(readFileSync(file, "utf8")).toBe("old");
  });

  test("a reader waits for a writer that is half done", async () => {
    const script = "printf ne >cib.xml; echo; sleep 0.2; printf w >>cib.xml";
    const writer = Bun.spawn(["flock", "cib.xml", "sh", "-c", script], { cwd: folder });
    await writer.stdout.getReader().read();
    expect(readCibText(file)).toBe("new");
  });

  test("what a killed writer left of a new file is taken over", () => {
    rmSync(file);
    writeFileSync(join(folder, ".cib.xml.new"), "half a fi");
    changeFile(file, () => "new");
    expect(readFileSync(file, "utf8")).toBe("new");
    expect(readdirSync(folder)).toEqual(["cib.xml"]);
  });

  test("a symbolic link stays one", () => {
    const link = join(folder, "link");
    symlinkSync(file, link);
    changeFile(link, () => "new");
    expect(lstatSync(link).isSymbolicLink()).toBe(true);
    expect(readFileSync(file, "utf8")).toBe("new");
  });

  test("tells a missing file from one that cannot be read as a file", () => {
    expect(readCibText(join(folder, "nosuch"))).toBeNull();
    expect(readCibText(folder)).toBe("");
  });
});
