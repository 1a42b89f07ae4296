import { expect, test } from "bun:test";
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { ownNames } from "../../../cmd/commands.ts";
import { pageAbout } from "../../../cmd/help/manual.ts";
import { PAGES } from "../../../internal/command-support/help/pages.ts";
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
    "internal/engine.md",
    "internal/extending.md",
    "internal/safety.md",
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

/** The anchors that GitHub makes of a page's headings. */
function anchorsOf(page: string): string[] {
  return [...read(page).matchAll(/^#+ (.*)/gm)].map(([, heading]) =>
    heading!
      .toLowerCase()
      .replace(/[^\w -]/g, "")
      .replaceAll(" ", "-"),
  );
}

test("links to sections lead to a heading", () => {
  const pages = ["README.md", ...files.map((name) => `packaging/docs/${name}`)];
  const links = pages.flatMap((page) =>
    [...read(page).matchAll(/\]\(([\w/.-]*)#([^)]*)\)/g)].map(([, path, anchor]) => ({
      page,
      target: path === "" ? page : join(dirname(page), path!),
      anchor: anchor!,
    })),
  );
  expect(links).not.toBeEmpty();
  expect(links.filter(({ target, anchor }) => !anchorsOf(target).includes(anchor))).toEqual([]);
});

test("each known limit has its own number, a setup, a trigger, an effect and a way to avoid it", () => {
  const entries = Object.values(PAGES)
    .flatMap((page) => page.split(/^##+ /m))
    .filter((entry) => /^L\d/.test(entry));
  expect(entries).not.toBeEmpty();
  const complete = /^L\d+\. .*\*\*Setup:.*\*\*Trigger(:.*\*\*Effect| and effect):.*\*\*Avoid:/s;
  expect(entries.filter((entry) => !complete.test(entry))).toEqual([]);
  const numbers = entries.map((entry) => entry.split(".")[0]);
  expect(numbers).toEqual([...new Set(numbers)]);
});

test("every known limit that the code or a page names exists", () => {
  const sources = [...new Bun.Glob("internal/reports/check/**/*.ts").scanSync(root)].map(read);
  const named = [...sources, ...Object.values(PAGES)].join().matchAll(/(?:\bL|limit: )(\d+)\b/g);
  const topics = [...new Set([...named].map(([, number]) => `l${number}`))];
  expect(topics).toContain("l47");
  expect(topics.filter((topic) => pageAbout(topic) === undefined)).toEqual([]);
});

test("every topic that a message or a manual page names exists", () => {
  const files = new Bun.Glob("{cmd,internal,agents}/**/*.{ts,tsx,sh}").scanSync(root);
  const pages = readdirSync(join(root, "packaging/man")).map((name) => `packaging/man/${name}`);
  const text = [...files, ...pages].map(read).join().replaceAll("\\-", "-");
  const topics = [...new Set(text.match(/(?<=muster help )[a-z][a-z-]+/g))];
  expect(topics).toContain("two-nodes");
  expect(topics.filter((topic) => topic !== "all" && pageAbout(topic) === undefined)).toEqual([]);
});

test("every topic name of an earlier release still finds a page", () => {
  const names = `api booth cluster cluster-options defaults differences environment fencing files
    files-and-environment foresee incident install machine missing mistakes nodes operate operations
    operations-and-fencing options overview packages remote remote-nodes ring sandbox security
    upgrade watchdog sbd with-pcs reports checks config-format api-reference upgrade-earlier remote-limits quorum-device missing older-syntax command-reference platforms routes machine limits command device earlier format older quorum syntax`.split(
    /\s+/,
  );
  expect(names.filter((name) => pageAbout(name) === undefined)).toEqual([]);
  expect(pageAbout("foresee")).toStartWith("# Dry run and explain");
  expect(pageAbout("remote")).toStartWith("# Remote nodes, guests and bundles\n");
});

test("muster help fits on two screens of 80 by 24, and names every own command and every topic", () => {
  const lines = help().slice("0 ".length).trimEnd().split("\n");
  expect(lines.length).toBeLessThanOrEqual(48);
  expect(lines.filter((line) => line.length > 80)).toEqual([]);
  const named = lines.flatMap((line) => /^ {2}(\S.*?)( {2}|$)/.exec(line)?.[1]?.split(/, ?/) ?? []);
  expect([...ownNames(), ...Object.keys(PAGES)].filter((name) => !named.includes(name))).toEqual(
    [],
  );
  expect(named).not.toContain("crm_mon");
});

test.each([
  [["all"], /runs itself:\n( {2}.*\n)* {2}corosync-ipc .*\n {2}dlm-fence /],
  [[], /^0 .*Daily work:.* standby,.*guides.* install,.*'muster help all'/s],
  [["install"], /^0 # Install a cluster.*`muster help operate`/s],
  [["Fencing"], /^0 # Fencing.*\(`muster help L4`\)/s],
  [["L4"], /^0 #+ L4\. In a pair[^#]*$/],
  [["limits"], /^0 ## Limits of size[^<]*$/],
  [["crm_mon"], /^0 .*muster crm_mon --help/s],
  [["all"], /^ {2}foresee +The same as dry-run$/m],
  [["all"], /^ {2}crm_mon +shows the state/m],
  [["quorum", "unblock"], /^0 These topics.* bad-night /s],
  [["__proto__"], /^1 muster: no page mentions '__proto__'.* install /s],
])("muster help %j", (words, expected) => {
  expect(help(...words)).toMatch(expected);
});
