/** What `muster check`, `muster logs`, `muster reload`, `muster sync`, `muster init`, the reports, the built-in alert and a dry run ask of another node. */

import { z } from "zod";
import { SignedRequest } from "../../../reports/settings/mod.ts";
import {
  AgentsRequest,
  IncidentsRequest,
  MachineQuestion,
  OutputRequest,
  PartRequest,
  PortQuestion,
  RecordRequest,
  ReloadRequest,
  ReportRequest,
} from "../../../reports/status/mod.ts";
import { json } from "../input.ts";
import type { Right } from "../permissions.ts";
import { Refusal, Route } from "../route.ts";
import { form } from "./form.ts";

function question(name: string, right: Right, schema: z.ZodType): Route {
  return new Route(form, {
    right,
    input: z.object({ question: json(schema) }),
    async handle(world, input) {
      const done = await world.run(["muster", "look", name], JSON.stringify(input.question));
      if (done.code !== 0) throw new Refusal((done.stderr || done.stdout).trim());
      return done.stdout;
    },
  });
}

export const checkCommands: Record<string, Route> = {
  check_agents: question("agentStates", "read", AgentsRequest),
  service_output: question("serviceOutput", "write", OutputRequest),
  reload_service: question("reload", "full", ReloadRequest),
  availability_record: question("ownRecord", "full", RecordRequest),
  recent_part: question("recentPart", "full", PartRequest),
  check_node: question("nodeReport", "full", ReportRequest),
  last_incidents: question("lastIncidents", "full", IncidentsRequest),
  sync_settings: question("syncSettings", "superuser", SignedRequest),
  init_machine: question("initMachine", "full", MachineQuestion),
  init_ports: question("initPorts", "full", PortQuestion),
  watchdog_report: question("watchdogReport", "full", z.object({})),
};
