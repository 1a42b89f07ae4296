/** Holds packaging/docs/security.md to the code: a new endpoint, request or limit must be written there. */
import { expect, test } from "bun:test";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { commandRights, pcsdRoutes, runPcsCommands, siteRoutes } from "../../internal/api/mod.ts";
import { Limits } from "../../internal/base/mod.ts";
import { nodeEndpoints } from "../../internal/node/mod.ts";
import { RING_REQUESTS } from "../../internal/ring/requests.ts";

const root = join(import.meta.dir, "../..");
const read = (path: string): string => readFileSync(join(root, path), "utf8");
const sections = read("packaging/docs/security.md").split(/^## /m);

/** The cells of the table under a heading. */
function rows(heading: string): string[][] {
  const lines = sections.find((text) => text.startsWith(`${heading}\n`))?.match(/^\|.*/gm) ?? [];
  return lines.slice(2).map((line) => line.replaceAll("`", "").slice(2, -2).split(" | "));
}

const ofNode = (wanted: string): string[][] =>
  nodeEndpoints()
    .filter(({ endpoint }) => endpoint === wanted)
    .map(({ name, right }) => [name, right]);
const NODE_HEADINGS: Record<string, string> = {
  local: "The engine's socket",
  group: "Between engines",
  "to-remote": "To a remote node",
  "from-remote": "From a remote node",
  "lrmd-requests": "Pacemaker's requests to a remote node",
  "lrmd-news": "Pacemaker's messages from a remote node",
  proxy: "Pacemaker's tools on a remote node",
};

const requests: Record<string, string[][]> = {
  pcsd: [...pcsdRoutes].map(([path, { right }]) => [path, right]),
  "The page and the API": [...siteRoutes].map(([path, { right }]) => [path, right]),
  "Commands of the page and the API": [...commandRights],
  "Commands of run_pcs": Object.entries(runPcsCommands),
  "The ring's socket": Object.entries(RING_REQUESTS).map(([op, { right }]) => [op, right]),
  ...Object.fromEntries(
    nodeEndpoints().map(({ endpoint }) => [NODE_HEADINGS[endpoint] ?? endpoint, ofNode(endpoint)]),
  ),
};

test.each(Object.entries(requests))(
  "%s: every request is listed with its right",
  (heading, all) => {
    const listed = rows(heading).flatMap(([right, names = ""]) =>
      names.split(", ").map((name) => [name, right]),
    );
    expect(Object.fromEntries(listed)).toEqual(Object.fromEntries(all));
  },
);

test("every file that opens a socket to others is listed", () => {
  const closedAtOnce = [
    "cmd/demo/story.ts",
    "cmd/sandbox/up.ts",
    "internal/host/sockets/any-address.ts",
  ];
  const files = [...new Bun.Glob("{cmd,internal,agents}/**/*.ts").scanSync(root)];
  const opening = files.filter((file) =>
    /\b(Bun\.(listen|serve|udpSocket)|server\.listen|createSocket)[<(]/.test(read(file)),
  );
  expect(new Set([...rows("The endpoints").map((row) => row.at(-1)), ...closedAtOnce])).toEqual(
    new Set(opening),
  );
});

function shown(limit: number | object): string {
  if (typeof limit === "object")
    return Object.entries(limit)
      .map(([name, each]) => `${name} ${shown(each)}`)
      .join(", ");
  if (limit % 2 ** 20 === 0) return `${limit / 2 ** 20} Mi`;
  return limit % 1024 === 0 && limit >= 10_000 ? `${limit / 1024} Ki` : limit.toLocaleString("en");
}

test("the limits of the endpoints are listed with their values", () => {
  const listed = Object.fromEntries(rows("Limits"));
  const due = Object.entries(Limits).filter(
    ([name]) => name in listed || /^(pcsd|library|local|ring|remote|xpath)/.test(name),
  );
  expect(listed).toEqual(Object.fromEntries(due.map(([name, limit]) => [name, shown(limit)])));
});
