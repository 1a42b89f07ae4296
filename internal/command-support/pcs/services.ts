import { existsSync } from "node:fs";
import type { ServiceVerb, ToolResult } from "../../administration/pcs/mod.ts";
import { rootPrefix } from "../../host/os/mod.ts";

/** Commands a unit through systemd. Where there is none, says what to do instead. */
export async function serviceControl(verb: ServiceVerb, name: string): Promise<ToolResult> {
  if (rootPrefix() !== "" || !existsSync("/run/systemd/system")) {
    const hint = "services of a sandbox node are controlled by 'muster sandbox boot' and 'stop'";
    return { code: 1, stdout: "", stderr: `systemd does not run here: ${hint}` };
  }
  const words = verb === "kill" ? ["kill", "--signal=SIGKILL"] : [verb];
  const unit = `${name}.service`;
  const done = await systemctl([...words, unit]);
  if (done.code === 0 || verb !== "enable" || !name.includes("@")) return done;
  // systemd refuses to enable an instance whose template has a plain alias, as Debian's booth@.service has.
  const linked = await systemctl(["add-wants", "multi-user.target", unit]);
  return linked.code === 0 ? linked : done;
}

async function systemctl(words: string[]): Promise<ToolResult> {
  const child = Bun.spawn(["systemctl", ...words], {
    stdin: "ignore",
    stdout: "pipe",
    stderr: "pipe",
  });
  const [stdout, stderr] = await Promise.all([child.stdout.text(), child.stderr.text()]);
  return { code: await child.exited, stdout, stderr };
}
