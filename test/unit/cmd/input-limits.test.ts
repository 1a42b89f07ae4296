/** Limits that are too large to fill in a test: each is lowered for it. */
import { afterEach, expect, test } from "bun:test";
import { readFileSync } from "node:fs";
import { makeWorld } from "../../../internal/command-support/pcsd/world.ts";
import { readUserFile } from "../../../internal/command-support/program/user-file.ts";
import { Limits } from "../../../internal/foundations/base/mod.ts";
import { parseXml } from "../../../internal/foundations/xml/mod.ts";

const shipped = { ...Limits };
afterEach(() => void Object.assign(Limits, shipped));

test("xmlBytes bounds a document, and a file without end", () => {
  const file = readFileSync(import.meta.path);
  Object.assign(Limits, { xmlBytes: file.length });
  const parses = (bytes: number) => parseXml("<a/>".padEnd(bytes)).ok;
  expect([parses(file.length), parses(100 * file.length)]).toEqual([true, false]);
  expect(readUserFile(import.meta.path)).toEqual(file);
  expect(() => readUserFile("/dev/zero")).toThrow("larger than");
});

test("pcsdAnswerBytes bounds what a program may print", async () => {
  Object.assign(Limits, { pcsdAnswerBytes: 100_000 });
  const print = (bytes: number) =>
    makeWorld(() => {}).run(["head", "-c", `${bytes}`, "/dev/zero"], "", {});
  const [whole, cut] = await Promise.all([print(100_000), print(1e9)]);
  expect([whole.code, whole.stdout.length]).toEqual([0, 100_000]);
  expect(cut.code).not.toBe(0);
  expect(cut.stdout.length).toBeLessThan(1e8);
});
