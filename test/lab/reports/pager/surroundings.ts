/**
 * What is around the machines: a webhook, a monitoring system that asks each running node every five seconds, and
 * firmware that boots a machine which is down. It is a process of its own on the lab's network, so that no step delays it.
 * Usage: surroundings.ts FOLDER MACHINE…. It ends with its standard input.
 */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { labAsync, peek, STATE } from "../../harness/machines.ts";
import { nowS } from "../../harness/web-service/site.ts";
import { Records } from "./records.ts";

const POLL_S = 5;
/** Longer than a watchdog's timeout, so that the watchdog of a machine without power never hits its next boot. */
const BOOT_S = 13;
const VERDICTS = ["ok", "warning", "critical"] as const;
/** A node counts as running if its cluster software ran before and after the answer. */
const ASK = `up() { systemctl -q is-active pacemaker; }
  up || exit; timeout 30 muster status 2>&1; code=$?; up && echo "exit $code"`;

const [folder, ...machines] = process.argv.slice(2);
const records = new Records(folder!);
const isOn = (node: string): boolean => peek(node, "status") !== null;

async function poll(node: string): Promise<void> {
  for (let last = ""; ; ) {
    const fromS = nowS();
    const out = isOn(node) ? (await labAsync("exec", node, ASK)).out : "";
    const code = /^exit (\d+)$/m.exec(out)?.[1];
    if (code !== undefined) {
      const verdict = VERDICTS[Number(code)] ?? "unknown";
      records.add("answers", { fromS, atS: nowS(), node, verdict });
      const text = verdict === "ok" ? "" : out;
      if (verdict !== "ok" || last !== "")
        records.tell(`${node} answers ${verdict}${text === last ? ", as before" : `\n${text}`}`);
      last = text;
    }
    await Bun.sleep(Math.max(0, fromS + POLL_S - nowS()) * 1000);
  }
}

async function firmware(node: string): Promise<void> {
  for (let onS = nowS(); ; await Bun.sleep(500)) {
    if (isOn(node)) onS = nowS();
    if (nowS() - onS < BOOT_S || existsSync(join(STATE, `${node}.off`))) continue;
    records.tell(`${node} boots`);
    await labAsync("kill", node);
    await labAsync("boot", node);
    onS = nowS();
  }
}

Bun.serve({
  hostname: "10.77.0.254",
  port: 8080,
  async fetch(request) {
    const { kind, health, subject, body, node } = (await request.json()) as Record<string, string>;
    records.add("messages", { atS: nowS(), kind: kind!, health: health!, subject: subject! });
    records.tell(`MESSAGE from ${node} (${kind}, ${health}): ${subject}\n${body}`);
    return new Response("ok");
  },
});
for (const node of machines) void Promise.all([poll(node), firmware(node)]);
await Bun.stdin.text();
process.exit();
