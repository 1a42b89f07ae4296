import { readFile } from "node:fs/promises";
import { ask } from "../../internal/command-support/corosync/mod.ts";
import { errOut, out } from "../../internal/command-support/program/mod.ts";
import { blackboxFile } from "../../internal/host/ring-daemon/mod.ts";

const USAGE = `usage: corosync-blackbox

Prints corosync's last log lines, debug messages included. If corosync is not running, prints those\nsaved at its last crash.
`;

export async function main(argv: string[], name: string): Promise<number> {
  if (argv.length > 0) {
    const asked = argv[0] === "-h" || argv[0] === "--help";
    (asked ? out : errOut)(USAGE);
    return asked ? 0 : 1;
  }
  const answer = await ask("blackbox", {});
  if (!answer.ok && answer.reason === "refused") {
    errOut(
      `${name}: ${answer.message}; run this as root, with a corosync of the same muster version\n`,
    );
    return 1;
  }
  const text = answer.ok ? answer.value : await readFile(blackboxFile(), "utf8").catch(() => null);
  if (text === null) {
    errOut(`${name}: corosync does not answer, and ${blackboxFile()} cannot be read\n`);
    return 1;
  }
  out(text);
  return 0;
}
