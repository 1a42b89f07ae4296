import { existsSync } from "node:fs";
import { Paths, underRoot } from "../../host/os/mod.ts";
import { defaultDir, loadSandbox, SandboxError } from "./layout.ts";
import { isUp } from "./node-control.ts";

/** Where to type a command if this machine has no cluster, but a running sandbox. Else null. */
export function sandboxHint(command: string): string | null {
  if (existsSync(underRoot(Paths.corosyncConf))) return null;
  try {
    const sandbox = loadSandbox(defaultDir());
    const node = sandbox?.nodes.find((each) => isUp(sandbox, each));
    if (node === undefined) return null;
    return `This machine is in no cluster, but a sandbox is running. Ask one of its nodes:\n    muster sandbox exec ${node.name} -- ${command}\n`;
  } catch (error) {
    if (error instanceof SandboxError) return null;
    throw error;
  }
}
