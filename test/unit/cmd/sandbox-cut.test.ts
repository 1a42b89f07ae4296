import { afterAll, expect, test } from "bun:test";
import { mkdirSync, mkdtempSync, rmSync, symlinkSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { cut, cutAddresses } from "../../../internal/command-support/sandbox/cut.ts";
import { planSandbox, writeSandbox } from "../../../internal/command-support/sandbox/layout.ts";
import { bootNode } from "../../../internal/command-support/sandbox/node-control.ts";

const dir = mkdtempSync(join(tmpdir(), "muster-cut-"));
afterAll(() => rmSync(dir, { recursive: true }));

test("a pulled cable stays out when the node boots", () => {
  const sandbox = planSandbox(dir, 2, 48, 5405);
  writeSandbox(sandbox);
  mkdirSync(join(dir, "bin"));
  symlinkSync("/bin/true", join(dir, "bin/muster"));
  const node = sandbox.nodes[0]!;
  cut(sandbox, node, sandbox.nodes);
  bootNode(sandbox, node);
  expect(cutAddresses(sandbox, node)).toEqual(["127.48.0.12"]);
}, 30_000);

test("a node cannot be cut off from itself alone", () => {
  const sandbox = planSandbox(dir, 2, 48, 5405);
  expect(() => cut(sandbox, sandbox.nodes[0]!, [sandbox.nodes[0]!])).toThrow("another node");
});
