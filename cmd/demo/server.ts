/** The demo's service: a web server that says which node it runs on. */
import { writeFileSync } from "node:fs";
import { basename, join } from "node:path";

/** Below the node's folder. */
export const SERVER_PID = "run/demo-web.pid";

export function serve(root: string, hostname: string, port: number): Promise<never> {
  writeFileSync(join(root, SERVER_PID), String(process.pid));
  // Without reusePort a second copy cannot take the address while one has it.
  Bun.serve({ hostname, port, fetch: () => new Response(`${basename(root)}\n`) });
  return new Promise(() => {});
}
