import { z } from "zod";
import { withoutDevices } from "../../../engine/sbd/mod.ts";
import { json, Nothing, Word } from "../input.ts";
import { type CallerWorld, Refusal, Route } from "../route.ts";
import { form } from "./form.ts";
import { unitState } from "./unit-state.ts";

const CONFIG = "/etc/default/sbd";
/** Where other distributions keep it. The engine reads both. */
const OTHER_CONFIG = "/etc/sysconfig/sbd";
const LARGEST_CONFIG = 16 * 1024;
/** A comment, or a variable whose value no shell would expand. */
const CONFIG_LINE = /^(#[^\\]*|SBD_\w+=("[^"$`\\]*"|[\w/.,:@+-]*))?$/;
/** sbd takes three; pcs asks first and counts afterwards. */
const Devices = z.array(Word).max(32);

/** Whether sbd is on this machine; watchdog and devices of the request are looked at if named. */
const checkSbd = new Route(form, {
  right: "read",
  input: z.object({
    watchdog: Word.default(""),
    device_list: json(Devices).default([]),
    dump: Word.default(""),
  }),
  async handle(world, { watchdog, device_list, dump }) {
    const is = (path: string, flag: string) =>
      world.run(["test", flag, path]).then(({ code }) => code === 0);
    const answer: Record<string, unknown> = { sbd: await unitState(world, "sbd") };
    // Ours, as is `dump`: the original's pcs ignores them.
    answer["status"] = (await world.run(["sbd", "status", "--json"])).stdout.trim();
    if (watchdog !== "") {
      // A named pipe leads to a simulated watchdog, which `muster init` takes too.
      const device = (await is(watchdog, "-c")) || (await is(watchdog, "-p"));
      answer["watchdog"] = {
        path: watchdog,
        exist: await is(watchdog, "-e"),
        is_supported: device,
      };
    }
    const devices = device_list.map(async (path) => ({
      path,
      exist: await is(path, "-e"),
      block_device: await is(path, "-b"),
      ...(dump !== "" && { dump: await dumpOf(world, path) }),
    }));
    return { ...answer, device_list: await Promise.all(devices) };
  },
});

/** A disk's header, or the reason why it has none. */
async function dumpOf(world: CallerWorld, path: string): Promise<string> {
  const { code, stdout, stderr } = await world.run(["sbd", "-d", path, "dump"]);
  return code === 0 ? stdout : stderr.replace(/^sbd: /, "").split("\n")[0]!;
}

/** The one that counts where both exist, which is the later; without any, this distribution's. */
function configPath(world: CallerWorld): string {
  const exists = (path: string): boolean => world.disk.read(world.path(path)) !== null;
  const isRpm = !exists(CONFIG) && exists("/etc/sysconfig/pacemaker");
  return world.path(exists(OTHER_CONFIG) || isRpm ? OTHER_CONFIG : CONFIG);
}

/** The text of sbd's environment file. */
const sbdConfig = new Route(form, {
  right: "read",
  input: Nothing,
  handle(world) {
    const content = world.disk.read(configPath(world));
    if (content === null) throw new Refusal(`Unable to get SBD configuration: no ${CONFIG}`);
    return Buffer.from(content).toString();
  },
});

/** The file is the environment of daemons that run as root, so it may set nothing but SBD's variables. */
const setSbdConfig = new Route(form, {
  right: "write",
  input: z.object({ config: z.string().min(1).max(LARGEST_CONFIG) }),
  handle(world, { config }) {
    const foreign = config.split(/[\r\n]/).find((line) => !CONFIG_LINE.test(line));
    if (foreign !== undefined)
      throw new Refusal(
        `Unable to save SBD configuration: '${foreign}' is not a plain SBD_ variable`,
      );
    const path = configPath(world);
    // A file that is left would still supply what the new one does not set.
    if (path !== world.path(CONFIG)) world.disk.remove(world.path(CONFIG));
    world.writeKeepingAccess(path, config, 0o644);
    return "SBD configuration saved.";
  },
});

async function systemctl(world: CallerWorld, verb: "enable" | "disable"): Promise<void> {
  const done = await world.run(["systemctl", verb, "sbd.service"]);
  if (done.code !== 0) throw new Refusal(done.stderr.trim());
}

const sbdEnable = new Route(form, {
  right: "write",
  input: Nothing,
  async handle(world) {
    await systemctl(world, "enable");
    return "SBD enabled";
  },
});

/**
 * Without the watcher, the engine would feed the watchdog that the file names. So that name becomes a
 * comment, unless the file was meant for the engine: `cluster node add` sends no `watchdog=off`.
 */
const sbdDisable = new Route(form, {
  right: "write",
  input: z.object({ watchdog: Word.default("") }),
  async handle(world, { watchdog }) {
    const { installed, enabled } = await unitState(world, "sbd");
    if (installed) await systemctl(world, "disable");
    for (const path of enabled || watchdog === "off" ? [CONFIG, OTHER_CONFIG] : []) {
      const content = world.disk.read(world.path(path));
      if (content === null) continue;
      const off = withoutDevices(Buffer.from(content).toString());
      world.writeKeepingAccess(world.path(path), off, 0o644);
    }
    return "SBD disabled";
  },
});

/** Lets the watchdog reset this machine. pcsd has to be back after the boot, to tell how long that took. */
const watchdogTest = new Route(form, {
  right: "full",
  input: Nothing,
  async handle(world) {
    for (const unit of ["corosync", "pacemaker", "pacemaker_remote"])
      if ((await unitState(world, unit)).running)
        throw new Refusal("The cluster runs on this node: stop it before the watchdog is tested");
    const config = Buffer.from(world.disk.read(configPath(world)) ?? []).toString();
    if (/^SBD_SOFTDOG="?yes/m.test(config))
      await world.run(["sh", "-c", "[ -e /dev/watchdog ] || modprobe softdog"]);
    for (const argv of [
      ["systemctl", "enable", "pcsd.service"],
      [
        "systemd-run",
        "--collect",
        "--unit=muster-watchdog-test",
        "--nice=-20",
        "sbd",
        "test-watchdog",
      ],
    ]) {
      const done = await world.run(argv);
      if (done.code !== 0) throw new Refusal(done.stderr.trim());
    }
    return "The watchdog is being tested";
  },
});

/** Gives stonith-watchdog-timeout, under both its names, a value or none. */
function watchdogTimeoutRoute(value: string | null): Route {
  return new Route(form, {
    right: "write",
    input: Nothing,
    async handle(world) {
      const file = world.path("/var/lib/pacemaker/cib/cib.xml");
      const { running } = await unitState(world, "pacemaker");
      if (!running && world.disk.read(file) === null) return "OK";
      const tool = [
        ...(running ? [] : ["env", `CIB_file=${file}`]),
        "crm_attribute",
        "--type=crm_config",
      ];
      const change = value === null ? "--delete" : `--update=${value}`;
      for (const words of [
        ["--name=fencing-watchdog-timeout", "--delete"],
        ["--name=stonith-watchdog-timeout", change],
      ]) {
        const done = await world.run([...tool, ...words]);
        if (done.code !== 0) throw new Refusal((done.stdout + done.stderr).trim());
      }
      return "OK";
    },
  });
}

export const sbdCommands: Record<string, Route> = {
  check_sbd: checkSbd,
  get_sbd_config: sbdConfig,
  set_sbd_config: setSbdConfig,
  sbd_enable: sbdEnable,
  sbd_disable: sbdDisable,
  watchdog_test: watchdogTest,
  remove_stonith_watchdog_timeout: watchdogTimeoutRoute(null),
  set_stonith_watchdog_timeout_to_zero: watchdogTimeoutRoute("0"),
};
