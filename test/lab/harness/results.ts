/** Keeps what checks saw on each stack, so that runs made at different times print as one table. */
import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Check } from "./checks.ts";
import { LAB_DIR } from "./machines.ts";

const RESULTS = process.env["RESULTS"] ?? join(LAB_DIR, "results");

/** The same check, its last result kept under the topic. */
export function kept(topic: string, check: Check): Check {
  const run: Check["run"] = async (cluster) => {
    const folder = join(RESULTS, topic, cluster.stack);
    mkdirSync(folder, { recursive: true });
    const keep = (text: string): void => writeFileSync(join(folder, check.name), text);
    keep("did not end");
    try {
      const seen = await check.run(cluster);
      keep(String(seen));
      return seen;
    } catch (error) {
      keep(`**wrong:** ${(error as Error).message.replace(/[\s|]+/g, " ").slice(0, 300)}`);
      throw error;
    }
  };
  return { ...check, run };
}

export function resultOf(topic: string, stack: string, name: string): string {
  const file = join(RESULTS, topic, stack, name);
  return existsSync(file) ? readFileSync(file, "utf8") : "not run";
}

/** In Markdown. */
export function printTable(head: string[], rows: string[][]): void {
  for (const row of [head, head.map(() => "---"), ...rows]) console.log(`| ${row.join(" | ")} |`);
}
