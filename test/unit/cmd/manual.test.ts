import { expect, test } from "bun:test";
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { PAGES } from "../../../cmd/help/pages.ts";
import { musterBinary } from "../../harness/sandbox-fixture.ts";

const root = join(import.meta.dir, "../../..");
const files = readdirSync(join(root, "packaging/docs")).filter((name) => name.endsWith(".md"));
const read = (path: string) => readFileSync(join(root, path), "utf8");

function help(...words: string[]): string {
  const { exitCode, stdout, stderr } = Bun.spawnSync([musterBinary, "help", ...words]);
  return `${exitCode} ${stdout}${stderr}`;
}

test("every page is a topic, and stands in the README", () => {
  expect(
    Object.keys(PAGES)
      .map((topic) => `${topic}.md`)
      .sort(),
  ).toEqual(files.toSorted());
  expect(files.filter((name) => !read("README.md").includes(`docs/${name}`))).toEqual([]);
});

test("links and paths of sources lead somewhere", () => {
  const pages = [
    "README.md",
    "internal/README.md",
    ...files.map((name) => `packaging/docs/${name}`),
  ];
  const broken = pages.flatMap((page) =>
    [...read(page).matchAll(/\]\(([\w/.-]+)[#)]|`(\w[\w-]*\/[\w/.-]+\.tsx?)`/g)]
      .map(([, link, source]) => link ?? source!)
      .filter((path) => ![dirname(page), "."].some((from) => existsSync(join(root, from, path))))
      .map((path) => `${page}: ${path}`),
  );
  expect(broken).toEqual([]);
});

test.each([
  [[], /^0 muster: .*Own commands.* install +Install a cluster/s],
  [["install"], /^0 # Install a cluster.*`muster help operate`/s],
  [["Fencing"], /^0 # Operations and fencing/],
  [["crm_mon"], /^0 .*muster crm_mon --help/s],
  [["quorum", "unblock"], /^0 These topics.* operate /s],
  [["__proto__"], /^1 muster: no page mentions '__proto__'.* install /s],
])("muster help %j", (words, expected) => {
  expect(help(...words)).toMatch(expected);
});
