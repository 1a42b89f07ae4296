/** What the users of client.py have seen, and what `muster status` said meanwhile. */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { ensure } from "../../harness/checks.ts";
import { LAB, LAB_DIR, STATE, until } from "../../harness/machines.ts";

/** The status may need this long to notice that clients fail. */
const NOTICE_S = 15;

export const nowS = (): number => Date.now() / 1000;

const LOG = join(STATE, "client.log");
const VERDICTS = join(STATE, "verdicts.log");

const linesOf = (path: string): string[][] =>
  readFileSync(path, "utf8")
    .split("\n")
    .slice(0, -1)
    .map((line) => line.split(" "));

function writes(kind: string): { beganS: number; endedS: number; ok: boolean; name: string }[] {
  return linesOf(LOG)
    .filter((words) => words[2] === kind)
    .map(([began, ended, , result, name]) => ({
      beganS: Number(began),
      endedS: Number(ended),
      ok: result === "ok",
      name: name!,
    }));
}

/** Both programs end with the lab. `addresses` has one for each kind of write. */
export function startClient(stack: string, addresses: Record<string, string>): void {
  for (const file of [LOG, VERDICTS]) writeFileSync(file, "");
  const start = (...argv: string[]) =>
    Bun.spawn(["setsid", "-f", ...argv], {
      env: process.env,
      stdio: ["ignore", "ignore", "ignore"],
    });
  const words = Object.entries(addresses).map((pair) => pair.join("="));
  const modules = `PYTHONPATH=${LAB_DIR}/rootfs/cloud-${stack}/usr/lib/python3/dist-packages`;
  start(LAB, "net", "env", modules, "python3", "-B", `${import.meta.dir}/client.py`, LOG, ...words);
  const watch = `while [ -e "$1" ]; do for node in node1 node2 node3; do
    asked=$(date +%s.%N); timeout 10 "$0" exec $node muster status >/dev/null && echo "$asked $node" >>"$1"; sleep 3; done; done`;
  if (stack !== "reference") start("sh", "-c", watch, LAB, VERDICTS);
}

export const confirmed = (kind: string): string[] =>
  writes(kind).flatMap(({ ok, name }) => (ok ? name : []));

/** Waits until the last three writes of each kind were made from now on, and have succeeded. */
export function served(kinds: string[], limitS: number): Promise<number> {
  const fromS = nowS();
  const isServed = (kind: string): boolean =>
    writes(kind)
      .slice(-3)
      .filter(({ ok, beganS }) => ok && beganS > fromS).length === 3;
  return until(`the clients are served`, () => kinds.every(isServed), limitS, 1000);
}

/** From the beginning of a failed write to that of the next one that succeeded. */
function outages(kind: string, fromS: number): [beganS: number, endedS: number][] {
  const found: [number, number][] = [];
  let since: number | null = null;
  for (const { ok, beganS } of writes(kind).filter(({ endedS }) => endedS > fromS)) {
    if (ok && since !== null) found.push([since, beganS]);
    since = ok ? null : (since ?? Math.max(fromS, beganS));
  }
  return since === null ? found : [...found, [since, nowS()]];
}

/** For each kind, the longest outage and the sum of all, in seconds. */
export function outageText(kinds: string[], fromS: number): string {
  const textOf = (kind: string): string => {
    const lengths = outages(kind, fromS).map(([began, ended]) => ended - began);
    const sum = lengths.reduce((a, b) => a + b, 0).toFixed(0);
    return `${kind} ${Math.max(0, ...lengths).toFixed(0)} s${lengths.length > 1 ? ` (${sum} s in ${lengths.length} outages)` : ""}`;
  };
  return kinds.map(textOf).join(", ");
}

/** The times at which a node said that all is well. */
export const saidWell = (fromS: number): number[] =>
  linesOf(VERDICTS)
    .map(([asked]) => Number(asked))
    .filter((asked) => asked > fromS);

export function ensureTrueVerdicts(kinds: string[], fromS: number, noticeS = NOTICE_S): void {
  const well = saidWell(fromS);
  for (const kind of kinds)
    for (const [began, ended] of outages(kind, fromS)) {
      // The service may have returned while the client was still waiting to hear that its last write had failed.
      const failedS = writes(kind).findLast(({ ok, beganS }) => !ok && beganS < ended)!.beganS;
      const late = well.find((asked) => asked > began + noticeS && asked < failedS);
      const after = (late ?? began) - began;
      ensure(late === undefined, `all was "well" after ${after.toFixed(0)} s without a ${kind}`);
    }
}
