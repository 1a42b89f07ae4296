/** The daily commands. The shell's commands and the page's buttons come from this table. */
import type { Snapshot } from "../work/mod.ts";
import { moveOrder } from "./move.ts";
import type { Order, Wish } from "./order.ts";
import { reloadOrder, restartOrder } from "./restart.ts";
import {
  maintenanceOrder,
  standbyOrder,
  startOrder,
  stopOrder,
  unstandbyOrder,
} from "./switches.ts";

export interface DailyCommand {
  /** Its arguments, as the help shows them. */
  args: "SERVICE [NODE]" | "SERVICE..." | "NODE..." | "[SERVICE|NODE]";
  /** Throws `NotStarted` if the wish cannot be met. */
  plan(now: Snapshot, wish: Wish): Order;
}

export const DAILY_COMMANDS = {
  move: { args: "SERVICE [NODE]", plan: moveOrder },
  restart: { args: "SERVICE [NODE]", plan: restartOrder },
  reload: { args: "SERVICE [NODE]", plan: reloadOrder },
  stop: { args: "SERVICE...", plan: stopOrder },
  start: { args: "SERVICE...", plan: startOrder },
  standby: { args: "NODE...", plan: standbyOrder },
  unstandby: { args: "NODE...", plan: unstandbyOrder },
  maintenance: { args: "[SERVICE|NODE]", plan: (now, wish) => maintenanceOrder(now, wish, true) },
  unmaintenance: {
    args: "[SERVICE|NODE]",
    plan: (now, wish) => maintenanceOrder(now, wish, false),
  },
} as const satisfies Record<string, DailyCommand>;
