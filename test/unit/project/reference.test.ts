/** The manual's reference agrees with the code: a new socket, request, option or limit must be there. */
import { expect, test } from "bun:test";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { Limits } from "../../../internal/foundations/base/mod.ts";
import { byTopic, generatedPages, generatedParts, INNER_LIMITS, MANUAL } from "../../reference.ts";

const root = join(import.meta.dir, "../../..");
const read = (path: string): string => readFileSync(path, "utf8");
const parts = generatedParts();
const pages = generatedPages();

test.each(pages.map(([path]) => path))(
  "%s is current (else run `bun test/reference.ts`)",
  (path) => {
    expect(read(path)).toBe(new Map(pages).get(path)!);
  },
);

test("every generated table stands on a page", () => {
  const all = pages.map(([, text]) => text).join();
  expect(Object.keys(parts).filter((name) => !all.includes(`generated: ${name} `))).toEqual([]);
});

test("every limit is explained, and has a row unless it is an inner one", () => {
  const comments = byTopic("internal/foundations/base/limits.ts").flatMap(([, entries]) => entries);
  expect(comments.filter(([, text]) => text !== "").map(([name]) => name)).toEqual(
    Object.keys(Limits),
  );
  const rows = [...parts["limits"]!.matchAll(/^\| `(\w+)` \| .+ \| \w.+ \|$/gm)].map(
    ([, name]) => name,
  );
  expect([...rows, ...INNER_LIMITS].sort()).toEqual(Object.keys(Limits).sort());
});

test("every file that opens a socket to others is listed", () => {
  const closedAtOnce = [
    "cmd/demo/story.ts",
    "cmd/sandbox/up.ts",
    "internal/host/sockets/any-address.ts",
  ];
  const listed = read(join(MANUAL, "security.md")).match(/(?<=\| `)[\w/-]+\.ts(?=` \|$)/gm) ?? [];
  const files = [...new Bun.Glob("{cmd,internal,agents}/**/*.ts").scanSync(root)];
  const opening = files.filter((file) =>
    /\b(Bun\.(listen|serve|udpSocket)|server\.listen|createSocket)[<(]/.test(
      read(join(root, file)),
    ),
  );
  expect(new Set([...listed, ...closedAtOnce])).toEqual(new Set(opening));
});
