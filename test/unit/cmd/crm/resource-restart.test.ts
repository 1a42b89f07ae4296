import { expect, test } from "bun:test";
import { join } from "node:path";

const MODULE = join(import.meta.dir, "../../../../cmd/crm/resource/restart.ts");

test("a restart that is interrupted twice still lets the resource run again", () => {
  const program = `
    const { whileStopped } = await import(${JSON.stringify(MODULE)});
    const hangUp = (waitMs) => (process.kill(process.pid, "SIGHUP"), Bun.sleep(waitMs));
    const release = () => hangUp(10).then(() => console.log("released"));
    await whileStopped(async () => release, () => hangUp(60_000)).catch(() => process.exit(1));`;
  const { stdout, exitCode } = Bun.spawnSync([process.execPath, "-e", program]);
  expect([stdout.toString(), exitCode]).toEqual(["released\n", 1]);
}, 120_000);
