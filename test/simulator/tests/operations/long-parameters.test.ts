import { afterAll, expect, test } from "bun:test";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { musterBinary } from "../../../harness/sandbox-fixture.ts";
import { pairs, running, service } from "../clusters.ts";

const MOST = 128 * 1024 - "OCF_RESKEY_fake=".length - 1;
const LONG = "v".repeat(MOST + 1);
const big = (fake: string, kind = "instance_attributes"): string =>
  service("big", [], pairs(kind, "p", { fake }));

const folder = mkdtempSync(join(tmpdir(), "long-parameters-"));
afterAll(() => rmSync(folder, { recursive: true }));

test("a live cluster refuses by name what no agent can be given, and takes the rest", () => {
  const cluster = running({ resources: "" });
  const create = (input: string) => () =>
    cluster.cib("node2", { operation: "create", scope: "resources", input });
  expect(create(big(LONG))).toThrow(`'fake' in 'big' has ${MOST + 1} bytes`);
  expect(create(big("€".repeat(44_000)))).toThrow("132000 bytes");
  expect(create(big(LONG, "meta_attributes"))).toThrow("'fake' in 'big'");
  expect(create(service("big", [`name="stop" interval="0" description="${LONG}"`]))).toThrow(
    "'description'",
  );
  expect(create(big(LONG.slice(1)))).not.toThrow();
});

test("a CIB that has one already can be changed around it", () => {
  const cluster = running({ resources: big(LONG) });
  const input = `<resources>${big(LONG)}${service("s")}</resources>`;
  expect(() =>
    cluster.cib("node1", { operation: "replace", scope: "resources", input }),
  ).not.toThrow();
});

test("cibadmin and pcs refuse it on a file, and leave the file as it was", () => {
  const file = join(folder, "cib.xml");
  const text = running({ resources: big("short") }).cib("node1", { operation: "query" }).output!;
  writeFileSync(file, text);
  const tool = (...words: string[]) => {
    const env = { ...process.env, CIB_file: file, MUSTER_ROOT: folder };
    const { exitCode, stderr } = Bun.spawnSync([musterBinary, ...words], {
      env,
      stdin: Buffer.from(big(LONG)),
    });
    return [exitCode, stderr.toString()];
  };
  const named = expect.stringContaining("'fake' in 'big'");
  expect(tool("cibadmin", "--modify", "--xml-pipe")).toEqual([78, named]);
  expect(tool("pcs", "-f", file, "resource", "update", "big", `fake=${LONG}`, "--force")).toEqual([
    1,
    named,
  ]);
  expect(readFileSync(file, "utf8")).toBe(text);
}, 600_000);

test("a resource whose name no request could hold is refused", () => {
  const cluster = running({ resources: "" });
  const create = (input: string) => () =>
    cluster.cib("node2", { operation: "create", scope: "resources", input });
  const name = "r".repeat(1025);
  expect(create(service(name))).toThrow("has 1025 characters");
  expect(create(`<group id="${name}">${service("member")}</group>`)).toThrow("has 1025 characters");
  expect(create(service(name.slice(1)))).not.toThrow();
});
