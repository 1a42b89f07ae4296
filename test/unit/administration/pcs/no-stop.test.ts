import { expect, test } from "bun:test";
import { pcsInWorld } from "../../../harness/pcs-world.ts";

const STORE = "the CIB";
const WAIT = "crm_resource --wait";

// In this world `a` runs and never stops, and `off` is stopped.
test.each([
  ["off --no-stop", 0, [STORE], ""],
  ["a --no-stop", 1, [], "Error: Resource 'a' is not stopped"],
  ["a --no-stop --force", 0, [STORE], "Warning: Resource 'a' is not stopped"],
  ["a --force", 0, [STORE], "Deprecation Warning: Using '--force' to skip"],
  ["a --force --future", 0, [STORE, WAIT, STORE], "Warning: Cannot stop resource 'a'"],
  ["a --no-stop -f cib.xml", 1, [], "Only one of '--no-stop', '-f'"],
])(
  "resource delete %s",
  async (words, code, changes, said) => {
    const run = await pcsInWorld(`resource delete ${words}`, false, (env) => ({
      ...env,
      tool: async (argv, stdin) => ({ ...(await env.tool(argv, stdin)), code: 0 }),
    }));
    expect(run).toMatchObject({ code, changes, stderr: expect.stringContaining(said) });
  },
  120_000,
);
