/** `muster move`, `stop`, `standby` and the like: their help. The table in `internal/administration/daily` says what each does. */

import { DAILY_COMMANDS } from "../../internal/administration/daily/mod.ts";
import {
  type CommandMain,
  form,
  type Given,
  ownCommand,
} from "../../internal/command-support/program/mod.ts";
import {
  DECLARED,
  OPTIONS,
  result,
  runOrder,
  waitSeconds,
} from "../../internal/operations/daily/mod.ts";

const ALL_OPTION = { all: { type: "boolean", description: "the whole cluster" } } as const;

function daily(
  verb: keyof typeof DAILY_COMMANDS,
  about: string,
  examples: Record<string, string>,
): CommandMain {
  const { args, plan } = DAILY_COMMANDS[verb];
  const run = (given: Given<typeof OPTIONS> & { all?: boolean | undefined }): Promise<number> => {
    const wish = { args: given._, all: given.all, force: given.force, waitS: waitSeconds(given) };
    return runOrder((now) => plan(now, wish), given);
  };
  const options = args === "[SERVICE|NODE]" ? { ...ALL_OPTION, ...OPTIONS } : OPTIONS;
  return ownCommand({
    forms: { "": form({ args, about, options, result, run }) },
    examples,
    ...DECLARED,
  });
}

export const move = daily(
  "move",
  `Moves a service to NODE, or to the best other node, and leaves no constraint behind. Of a service on all
nodes it moves the addresses, and of a replicated database the promoted role.`,
  {
    "muster move web node2": "move a service",
    "muster move db --dry-run": "see a switchover first",
  },
);

export const restart = daily(
  "restart",
  `Stops a service and starts it again, together with what depends on it. Several copies restart one after
the other, or only that on NODE: addresses leave first, and a database switches once. It watches each for 15 seconds,
and ends at the first that does not come back. To restart the nodes, use 'muster rolling'.`,
  { "muster restart web": "restart a service after its upgrade" },
);

export const reload = daily(
  "reload",
  `Has a service read its settings again without a stop, as 'systemctl reload' does. It takes one node after
the other, or only NODE, watches each for 15 seconds, and ends at the first failure. It needs root.`,
  { "muster reload haproxy": "after you have changed its settings on all nodes" },
);

export const stop = daily(
  "stop",
  `Stops services with all their parts until 'muster start'. It asks first if other services would stop too.
To stop the cluster on a node, use 'pcs cluster stop'.`,
  { "muster stop web --dry-run": "see what else would stop", "muster stop web": "stop it" },
);

export const start = daily(
  "start",
  `Lets services run again with all their parts, and watches them for 15 seconds. To start the cluster on a
node, use 'pcs cluster start'.`,
  { "muster start web": "start a service that was stopped" },
);

export const standby = daily(
  "standby",
  `Moves all services away from a node, until 'muster unstandby'. The node still votes. It asks first if a
service would have no node left.`,
  { "muster standby node2": "empty a node before you work on it" },
);

export const unstandby = daily("unstandby", "Lets a node run services again.", {
  "muster unstandby node2": "give a node back to the cluster",
});

export const maintenance = daily(
  "maintenance",
  `Has the cluster leave a service, a node's services or all services alone, so that you can work on them by
hand. They keep running, but are not monitored and do not fail over.`,
  { "muster maintenance db": "before you upgrade a database by hand" },
);

export const unmaintenance = daily(
  "unmaintenance",
  `Ends a maintenance. If you have stopped or started a service meanwhile, first run
'pcs resource refresh SERVICE', so that the cluster knows its true state.`,
  { "muster unmaintenance db": "give a service back to the cluster" },
);
