/** PostgreSQL by the commands of database.md. */
import { readFileSync } from "node:fs";
import { stepsOf } from "../../harness/guide.ts";
import { must, on } from "../machines.ts";
import { VIP } from "../services.ts";
import { Client, type Database } from "./client.ts";

const NODES = ["node1", "node2", "node3"];
const STEPS = stepsOf(
  readFileSync(`${import.meta.dir}/../../../packaging/docs/database.md`, "utf8"),
);
const SCORED = `cibadmin -Q -o nodes | grep -cE 'master-postgres" value="(1000|990)"'`;

export function follow(heading: RegExp, nodesFor: (command: string) => string[]): void {
  for (const { command } of STEPS.filter(
    (step) => heading.test(step.heading) && !step.command.startsWith("apt"),
  ))
    for (const node of nodesFor(command))
      must(
        node,
        `cd /tmp; ${command.replaceAll("192.0.2.54", VIP).replace(/^muster apply/, "$& --yes")}`,
      );
}

const client = new Client([VIP]);

export const BY_THE_GUIDE: Database = {
  name: "muster",
  nodes: NODES,
  client,
  async setUp() {
    must(
      "node1",
      `echo lab | muster init ${NODES.join(" ")} --fence fence_lab && pcs property set load-threshold=0%`,
    );
    follow(/^1\./, () => NODES);
    follow(/^[23]\./, (command) =>
      /^rm|pg_basebackup/.test(command) ? NODES.slice(1) : ["node1"],
    );
    console.log(on("node1", "muster check --timeout 60").out);
  },
  switchTo: (node) => void must("node3", `pcs resource move postgres-clone ${node} --promoted`),
  replicates: (standbys) => client.streams(standbys) && on("node3", SCORED).out === `${standbys}\n`,
};
