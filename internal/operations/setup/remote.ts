/** What is done to the machine of a remote node, through its pcsd. */

import { z } from "zod";
import { explainFailure, type NodeAccess, printSbdConfig } from "../../administration/pcs/mod.ts";
import { err, ok, type Result } from "../../foundations/base/mod.ts";
import { Paths, readDefaults } from "../../host/os/mod.ts";

/** As long as systemd waits for the daemon, which first has its services moved away. */
const UNIT_MS = 1_800_000;

const Outcome = z.object({
  actions: z.object({ only: z.object({ code: z.string(), message: z.string() }) }),
});

export async function callNode(
  access: NodeAccess,
  name: string,
  route: string,
  form: Record<string, string>,
  timeoutMs?: number,
): Promise<Result<string>> {
  const host = (await access.known()).get(name);
  if (host === undefined) return err(`${name} is not known to pcs: run 'pcs host auth ${name}'`);
  const answer = await access.call(host, route, form, timeoutMs);
  return answer.ok ? ok(answer.body) : err(explainFailure(name, answer));
}

/** Null, or why it has failed. */
export async function commandUnit(
  access: NodeAccess,
  name: string,
  command: "start" | "stop" | "enable" | "disable",
  service: "pacemaker_remote" | "sbd_remote",
): Promise<string | null> {
  const form = {
    data_json: JSON.stringify({ only: { type: "service_command", service, command } }),
  };
  const timeoutMs = command === "stop" ? UNIT_MS : undefined;
  const answer = await callNode(access, name, "remote/manage_services", form, timeoutMs);
  if (!answer.ok) return answer.error;
  const { code, message } = Outcome.parse(JSON.parse(answer.value)).actions.only;
  return code === "success" ? null : `${name} could not ${command} ${service}: ${message}`;
}

/** Gives it this node's SBD settings. The watcher then starts with its daemon. */
export async function setUpRemoteSbd(
  access: NodeAccess,
  name: string,
  { watchdog, isSoftdog }: { watchdog: string; isSoftdog: boolean },
): Promise<string | null> {
  const config = printSbdConfig({
    ...readDefaults(Paths.sbdDefaults),
    SBD_OPTS: `-n ${name}`,
    SBD_WATCHDOG_DEV: watchdog,
    ...(isSoftdog && { SBD_SOFTDOG: "yes" }),
  });
  const saved = await callNode(access, name, "remote/set_sbd_config", { config });
  return saved.ok ? commandUnit(access, name, "enable", "sbd_remote") : saved.error;
}
