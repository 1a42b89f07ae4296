import { realpathSync } from "node:fs";
import type { Subprocess } from "bun";

/** Starts this program again with -f, in a session of its own: the runtime cannot fork. */
export function startInBackground(name: string, argv: string[]): Subprocess {
  const link = Bun.which(process.argv0);
  // By its link where there is one, so that ps and pidof know it by that name.
  const linked = link?.endsWith(`/${name}`) && realpathSync(link) === process.execPath;
  const script = Bun.main.startsWith("/$bunfs/") ? [] : [Bun.main];
  const program = linked ? [link!] : [process.execPath, ...script, name];
  const child = Bun.spawn([...program, "-f", ...argv], {
    detached: true,
    stdio: ["ignore", "ignore", "ignore"],
  });
  child.unref();
  return child;
}
