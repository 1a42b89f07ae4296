/** The kernel refuses some datagrams of a ring. */
import { expect, test } from "bun:test";
import { join } from "node:path";
import { hasNamespaces, inNamespace } from "../harness/network-namespace.ts";

if (!hasNamespaces) console.log("SKIPPED: no network namespaces, so no route or MTU is changed");

function outcome(transport: string): string {
  const env = { BUN: process.execPath, SCENES: join(import.meta.dir, "refused-sends.ts") };
  return inNamespace(`"$BUN" "$SCENES" ${transport}`, env).output.trim();
}

test.if(hasNamespaces)(
  "two of three have quorum over udpu without a route to the third",
  () => expect(outcome("udpu")).toBe("quorate: true"),
  180_000,
);

test.if(hasNamespaces)(
  "knet goes on when the interface's MTU is lowered",
  () => expect(outcome("knet")).toBe("delivered: true, changes: 0"),
  180_000,
);
