/**
 * Agents ask the tools while the cluster is at work: galera, for example, searches crm_mon's XML for a
 * promoted instance during its own promotion. under-way/answers.txt has what Pacemaker 3.0.0 says of
 * the CIBs in under-way/states.ts. MUSTER_RECORD=1 with MUSTER_DEBIAN_ROOT records it anew.
 */
import { expect, test } from "bun:test";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { DebianRoot } from "../harness/debian-root.ts";
import { toolShell } from "../harness/tool-shell.ts";
import { QUESTIONS, STATES } from "./under-way/states.ts";

const file = join(import.meta.dir, "under-way/answers.txt");

const SCRIPT = [
  "export TZ=UTC CIB_file=state.xml",
  ...QUESTIONS.map((line) => `echo '$ ${line}'; ${line} 2>/dev/null; echo "exit code $?"`),
].join("\n");

/** The root element has versions and the command line. */
const plain = (output: string) => output.replace(/^<(pacemaker-result|crm_mon) .*>$/gm, "<$1>");

if (process.env["MUSTER_RECORD"] === "1") {
  const root = new DebianRoot("original");
  const answers = Object.entries(STATES).map(([name, stdin]) => {
    const { stdout } = root.run(["bash", "-c", `cat >state.xml\n${SCRIPT}`], {
      stdin,
      cwd: "/tmp",
    });
    return `=== ${name}\n${plain(stdout)}`;
  });
  root.close();
  writeFileSync(file, answers.join(""));
}

const recorded = readFileSync(file, "utf8").split(/^=== /m);

test.each(Object.keys(STATES))("the tools answer as Pacemaker's do: %s", (name) => {
  const ours = plain(toolShell(SCRIPT, { "state.xml": STATES[name]! }));
  expect(`${name}\n${ours}`).toBe(recorded.find((each) => each.startsWith(`${name}\n`))!);
});
