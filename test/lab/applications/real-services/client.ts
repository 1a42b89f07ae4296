import { readFileSync } from "node:fs";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { Readable } from "node:stream";
import { ensure } from "../../harness/checks.ts";
import { LAB_DIR } from "../../harness/machines.ts";
import type { Service } from "./recipes.ts";

export interface Tally {
  name: string;
  rows: number;
  lost: number;
  /** All pauses of over a second, together. */
  awayS: number;
}

/** What client.py, on the lab's network and with the libraries of `root`, sees during `work`. */
export async function whileWriting(
  root: string,
  services: Service[],
  work: () => Promise<void>,
): Promise<Tally[]> {
  const inLab = [
    "nsenter",
    `--net=/run/netns/halab-${process.env["LAB_ID"]}`,
    "chroot",
    join(LAB_DIR, "rootfs", root),
  ];
  const program = readFileSync(join(import.meta.dir, "client.py"), "utf8");
  const targets = services.map(({ name, address }) => `${name}=${address}`);
  const child = Bun.spawn([...inLab, "python3", "-Bc", program, ...targets], { stdin: "pipe" });
  const lines = createInterface(Readable.from(child.stdout))[Symbol.asyncIterator]();
  const said = async (start: string): Promise<string> => {
    const text = (await lines.next()).value ?? "nothing";
    ensure(text.startsWith(start), `the client says: ${text}`);
    return text;
  };
  try {
    await said("ready");
    await work();
    await child.stdin.end();
    return JSON.parse(await said("["));
  } finally {
    child.kill();
  }
}
