/** What `muster rolling` asks of each node. The run itself is in the CIB. */
import { z } from "zod";
import { Settings } from "../../../administration/rolling/mod.ts";
import { Nothing } from "../input.ts";
import { Route } from "../route.ts";
import { form } from "./form.ts";
import { output } from "./status.ts";

export const rollingCommands: Record<string, Route> = {
  rolling_check: new Route(form, {
    right: "full",
    input: z.object({ script: Settings.shape.script.default("") }),
    handle: (world, { script }) => output(world, ["muster", "rolling-worker", "check", script]),
  }),
  rolling_start: new Route(form, {
    right: "full",
    input: Nothing,
    handle: (world) => output(world, ["muster", "rolling-worker", "start"]),
  }),
};
