import { expect, test } from "bun:test";
import { mkdirSync } from "node:fs";
import { noMember } from "../../../../internal/engine/node/tools/asked.ts";
import { printXml } from "../../../../internal/foundations/xml/mod.ts";
import { listenLocal } from "../../../../internal/host/engine/local-server.ts";
import { musterBinary } from "../../../harness/sandbox-fixture.ts";
import { scratch } from "../../../harness/scratch.ts";
import { cibOf, history, nodeState } from "../../reports/status/fixture.ts";

const inRoot = scratch();
const failed = history("web", "ocf:pacemaker:Dummy", [["start", 1, 0, 0]]);
const output = printXml(
  cibOf(
    '<primitive id="web" class="ocf" provider="pacemaker" type="Dummy"/>',
    [1, 2, 3].map((id) => nodeState(id, failed)).join(""),
  ),
);

// The CIB still shows a node as online when it, or its driver, has only just gone.
test.each(["--cleanup", "--cleanup -r web", "--refresh -r web"])(
  "crm_resource %s goes on past a node that cannot be asked, and names it",
  async (words) => {
    using opened = new DisposableStack();
    mkdirSync(inRoot("run/muster"), { recursive: true });
    const asked: string[] = [];
    const server = listenLocal(inRoot("run/muster/engine.sock"), {
      request(id, command, body) {
        const { node } = body as { node: string };
        const refused = command === "historyDelete" && asked.push(node) === 1;
        const value = { output, changed: false, version: "0.1.0" };
        server.answer(id, refused ? noMember(node) : { ok: true, value });
      },
      requestGone() {},
      watch() {},
      watchGone() {},
    });
    opened.defer(() => server.close());
    const tool = Bun.spawn([musterBinary, "crm_resource", ...words.split(" ")], {
      env: { MUSTER_ROOT: inRoot() },
      stderr: "pipe",
    });
    expect(await tool.stderr.text()).toContain(`Node ${asked[0]} is not a member`);
    expect(await tool.exited).toBe(68);
    expect(asked.toSorted()).toEqual(["node1", "node2", "node3"]);
  },
);
