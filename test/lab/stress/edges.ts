/** Where a node meets its machine: disks, systemd, clocks, secrets, alerts. See harness/checks.ts for its use. */

import { runChecks } from "../harness/checks.ts";
import { withPackages } from "../harness/more-packages.ts";
import { agentChecks } from "./edges/agents.ts";
import { clockChecks } from "./edges/clocks.ts";
import { installAgents } from "./edges/common.ts";
import { daemonChecks } from "./edges/daemons.ts";
import { deviceChecks } from "./edges/devices.ts";
import { diskChecks } from "./edges/disk.ts";
import { optionChecks } from "./edges/options.ts";
import { resultChecks } from "./edges/results.ts";
import { systemdChecks } from "./edges/systemd.ts";
import { watchdogChecks } from "./edges/watchdog.ts";

withPackages("logrotate");
await runChecks({ nodes: 2, prepare: installAgents }, [
  ...resultChecks,
  ...deviceChecks,
  ...agentChecks,
  ...daemonChecks,
  ...systemdChecks,
  ...diskChecks,
  ...watchdogChecks,
  ...clockChecks,
  ...optionChecks,
]);
