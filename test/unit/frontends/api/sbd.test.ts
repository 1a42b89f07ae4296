import { expect, test } from "bun:test";
import { sbdCommands } from "../../../../internal/frontends/api/remote/sbd.ts";
import type { CallerWorld } from "../../../../internal/frontends/api/route.ts";
import { madeUpMachine } from "../../../harness/pcsd-world.ts";

const FILE = "/etc/default/sbd";
const CONFIG = '# by pcs\nSBD_OPTS="-n node1"\nSBD_WATCHDOG_DEV=/dev/watchdog\n';

function machine(unitState = "disabled") {
  const { world, disk } = madeUpMachine();
  const stdout = `LoadState=loaded\nUnitFileState=${unitState}\n`;
  const caller = { ...world, may: () => true, run: async () => ({ code: 0, stdout, stderr: "" }) };
  const call = (name: string, form: Record<string, string> = {}) =>
    sbdCommands[name]!.serve(
      caller as unknown as CallerWorld,
      new URL("https://node/"),
      async () => `${new URLSearchParams(form)}`,
    );
  return { call, file: () => Buffer.from(disk.read(FILE) ?? []).toString() };
}

test.each(["PATH=/tmp", "SBD_OPTS=$(id)", 'SBD_OPTS="a', "# a\\"])(
  "sbd's file takes no line %s",
  async (line) => {
    const { call, file } = machine();
    await expect(call("set_sbd_config", { config: `${CONFIG}${line}\n` })).rejects.toThrow(
      "not a plain SBD_ variable",
    );
    expect(file()).toBe("");
  },
);

test.each([
  ["enabled", {}, false],
  ["disabled", { watchdog: "off" }, false],
  ["disabled", {}, true],
])(
  "sbd_disable with the unit %s and %j leaves the watchdog to the engine: %p",
  async (state, form, armed) => {
    const { call, file } = machine(state);
    await call("set_sbd_config", { config: CONFIG });
    await call("sbd_disable", form);
    expect(file()).toBe(armed ? CONFIG : CONFIG.replace("SBD_WATCHDOG_DEV", "#$&"));
  },
);
