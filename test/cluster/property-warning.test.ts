import { expect, test } from "bun:test";
import { SMALL_CIB, toolShell } from "../harness/tool-shell.ts";

test("pcs stores an option without effect, and says why it has none", () => {
  const lines =
    "pcs -f cib.xml property set election-timeout=1min transition-delay=2s && grep -c election cib.xml";
  expect(toolShell(lines, { "cib.xml": SMALL_CIB })).toMatch(
    /^Warning: Cluster property 'election-timeout' has no effect in muster: .+\n1\n$/,
  );
}, 120_000);
