import { z } from "zod";
import { json, Nothing, Word } from "../input.ts";
import { Refusal, Route } from "../route.ts";
import { form } from "./form.ts";
import { unitState } from "./unit-state.ts";

const CONFIG = "/etc/default/sbd";
/** Where other distributions keep it. The engine reads both. */
const OTHER_CONFIG = "/etc/sysconfig/sbd";
/** sbd takes three; pcs asks first and counts afterwards. */
const Devices = z.array(Word).max(32);

/** Whether sbd is on this machine; watchdog and devices of the request are looked at if named. */
const checkSbd = new Route(form, {
  right: "read",
  input: z.object({ watchdog: Word.default(""), device_list: json(Devices).default([]) }),
  async handle(world, { watchdog, device_list }) {
    const is = (path: string, flag: string) =>
      world.run(["test", flag, path]).then(({ code }) => code === 0);
    const answer: Record<string, unknown> = { sbd: await unitState(world, "sbd") };
    if (watchdog !== "") {
      const device = await is(watchdog, "-c");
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
    }));
    return { ...answer, device_list: await Promise.all(devices) };
  },
});

/** The text of sbd's environment file. */
const sbdConfig = new Route(form, {
  right: "read",
  input: Nothing,
  handle(world) {
    const content =
      world.disk.read(world.path(CONFIG)) ?? world.disk.read(world.path(OTHER_CONFIG));
    if (content === null) throw new Refusal(`Unable to get SBD configuration: no ${CONFIG}`);
    return Buffer.from(content).toString();
  },
});

/** Watchdog fencing off: nodes that join a cluster bring none of their own. */
const sbdDisable = new Route(form, {
  right: "write",
  input: Nothing,
  async handle(world) {
    const { installed } = await unitState(world, "sbd");
    if (installed) {
      const done = await world.run(["systemctl", "disable", "sbd.service"]);
      if (done.code !== 0) throw new Refusal(done.stderr.trim());
    }
    return "SBD disabled";
  },
});

export const sbdCommands: Record<string, Route> = {
  check_sbd: checkSbd,
  get_sbd_config: sbdConfig,
  sbd_disable: sbdDisable,
};
