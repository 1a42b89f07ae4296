/** The kernel may hand over several datagrams as one, which only muster nodes allow. */
import { expect, test } from "bun:test";
import { join } from "node:path";
import { hasNamespaces, inNamespace } from "../harness/network-namespace.ts";

const canFilter = hasNamespaces && inNamespace("nft add table ip t").code === 0;
if (!canFilter) console.log("SKIPPED: no network namespaces with nft, so no frame is held back");

test.if(canFilter)(
  "two rings merge while one has a large frame to recover",
  () => {
    const env = { BUN: process.execPath, SCENE: join(import.meta.dir, "joined-datagrams.ts") };
    const { output } = inNamespace('"$BUN" "$SCENE"', env);
    expect(output.trim()).toBe("members: 1 2 3 4, failed to receive: 0");
  },
  240_000,
);
