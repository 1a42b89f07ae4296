import { expect, test } from "bun:test";
import { completionAt } from "../../../internal/administration/pcs/mod.ts";
import { bashAsking } from "../../../packaging/manual/completion.ts";
import { toolShell } from "../../harness/tool-shell.ts";

test.each([
  ["resource move", "resource"],
  ["resource move web", "node"],
  ["resource move --promoted web", "node"],
  ["resource enable a b", "resource"],
  ["resource create", ""],
  ["resource create web", "agent"],
  ["resource create web ocf:pacemaker:Dummy", ""],
  ["stonith create fence", "fence-agent"],
  ["stonith delete", "device"],
  ["node standby node1", "node"],
  ["constraint location web prefers", "node"],
  ["constraint colocation add ip with", "resource"],
  ["constraint order a then", "resource"],
  ["nosuch", ""],
])("after 'pcs %s' come the names of: %s", async (line, kinds) => {
  expect((await completionAt(line.split(" "))).kinds.join()).toBe(kinds);
});

test("bash completes muster's commands, their options, and an agent behind its colons", () => {
  const said = toolShell(
    `. ./muster.bash; . ./pcs.bash
    tab() { COMP_LINE=$1 COMP_POINT=\${#1}; _\${1%% *}_completion "" "$2"; echo "\${COMPREPLY[*]}"; }
    tab 'muster dr' dr; tab 'muster drill --' --; tab 'muster help al' al
    tab 'pcs resource create a ocf:pacemaker:Dum' Dum; tab 'pcs alert recipient ' ''; tab 'pcs node standby ' ''`,
    { "muster.bash": bashAsking("muster"), "pcs.bash": bashAsking("pcs") },
  );
  expect(said).toBe(
    "drill\n--dry-run --fence --help --json --json-lines --prove-watchdog --quiet --wait --yes\nalerts all\nDummy\nadd delete remove update\n\n",
  );
}, 120_000);
