import { errOut, out } from "../../internal/command-support/program/mod.ts";
import type { AgentId } from "../../internal/engine/executor/mod.ts";
import { unitName } from "../../internal/engine/executor/mod.ts";
import { Ocf } from "../../internal/foundations/base/mod.ts";
import { serviceMetadata } from "../../internal/host/agents/mod.ts";

/** An action on a systemd unit, without the cluster's drop-in: no engine would take that away again. */
export async function runUnit(agent: AgentId, action: string): Promise<number> {
  const unit = unitName(agent.type);
  const systemctl = (verb: string, stdout: "inherit" | "ignore" = "inherit"): boolean =>
    Bun.spawnSync(["systemctl", verb, "--", unit], { stdout, stderr: stdout }).success;
  if (Bun.which("systemctl") === null || !systemctl("cat", "ignore")) {
    errOut(
      `muster agent: there is no agent ${agent.class}:${agent.type}: systemd has no unit ${unit}, or is not running\n`,
    );
    return Ocf.notInstalled;
  }
  switch (action) {
    case "meta-data":
      out((await serviceMetadata("systemd", agent.type)) ?? "");
      return Ocf.ok;
    case "monitor":
    case "status":
      return systemctl("is-active") ? Ocf.ok : Ocf.notRunning;
    case "start":
    case "stop":
    case "reload":
      return systemctl(action) ? Ocf.ok : Ocf.error;
    default:
      errOut(
        `muster agent: a systemd unit supports start, stop, reload, monitor and meta-data, but not '${action}'\n`,
      );
      return Ocf.unimplemented;
  }
}
