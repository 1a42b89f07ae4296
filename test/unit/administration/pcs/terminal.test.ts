import { expect, test } from "bun:test";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { musterBinary } from "../../../harness/sandbox-fixture.ts";

test("at a terminal, host auth asks line by line and hides the password", async () => {
  const root = mkdtempSync(join(tmpdir(), "muster-terminal-"));
  const reached = Promise.withResolvers<void>();
  using host = Bun.listen({
    hostname: "127.0.0.1",
    port: 0,
    socket: { data: () => reached.resolve() },
  });
  let shown = "";
  const words = ["pcs", "host", "auth", "one", `addr=127.0.0.1:${host.port}`];
  const child = Bun.spawn([musterBinary, ...words], {
    env: { ...process.env, MUSTER_ROOT: root, HOME: root },
    terminal: {
      data(terminal, bytes) {
        shown += Buffer.from(bytes).toString();
        if (shown.endsWith("Username: ")) terminal.write("ann\n");
        if (shown.endsWith("Password: ")) terminal.write("secret\n");
      },
    },
  });
  await Promise.race([reached.promise, child.exited]);
  child.kill();
  child.terminal?.close();
  rmSync(root, { recursive: true });
  expect(shown.trimEnd()).toBe("Username: ann\r\nPassword:");
}, 60_000);
