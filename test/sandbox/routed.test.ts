/** The two agents for networks that ignore announcements, as `muster example` places them. */
import { expect, test } from "bun:test";
import { once } from "node:events";
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { connect } from "node:net";
import { join } from "node:path";
import type { Overview } from "../../internal/reports/status/mod.ts";
import { until, withCluster } from "../harness/sandbox-fixture.ts";

const PORT = 23_861;
const FILE = (program: string) => `resources:
  web: {agent: "ocf:pacemaker:Dummy"}
  door: {agent: "ocf:muster:balancer-port", parameters: {port: ${PORT}}}
  route:
    agent: ocf:muster:provider-address
    parameters: {ip: "192.0.2.10; touch injected", program: ${program}}
constraints:
  colocation: [{resource: door, with: web}, {resource: route, with: door, influence: false}]
  order: [{first: door, then: route}]
resource-defaults: {resource-stickiness: 100}
properties: {stonith-enabled: false}`;

const answers = () =>
  fetch(`http://127.0.0.1:${PORT}/any`, { signal: AbortSignal.timeout(10_000) }).then(
    ({ status }) => status,
    () => null,
  );

test(
  "the port answers while the service runs, and a provider that fails is named and stops nothing",
  () =>
    withCluster({ net: 179 }, async (cluster) => {
      const run = (line: string) => cluster.exec("node1", ...line.split(" "));
      const program = join(cluster.root("node1"), "provider");
      const file = join(cluster.root("node1"), "web.yaml");
      const script = `#!/bin/sh\n[ -e $0.repaired ] || exit 22\nprintf '%s|' "$@" > $0.told\n`;
      writeFileSync(program, script, { mode: 0o755 });
      writeFileSync(file, FILE(program));
      expect(run(`muster apply ${file} --yes --force`).output).not.toContain("Not running");
      const status = (): Overview => JSON.parse(run("muster status --json").output);
      const fails = () => status().findings.some(({ kind }) => kind === "provider-fails");
      await until("the failure is named", 60_000, fails);
      // The program can fail, and be named, before the start of its resource has ended.
      expect(run("crm_resource --wait").code).toBe(0);
      expect(status().services).toMatchObject([{ name: "web", state: "running" }]);
      const idle = Array.from({ length: 300 }, () =>
        connect(PORT, "127.0.0.1").on("error", () => {}),
      );
      await Promise.all(idle.map((socket) => once(socket, "connect")));
      expect(await answers()).toBe(200);
      for (const socket of idle) socket.destroy();

      const target = status().services[0]!.servesOn[0] === "node2" ? "node3" : "node2";
      expect(run(`muster move web ${target} --yes`).output).toContain(`web runs on ${target}`);
      writeFileSync(`${program}.repaired`, "");
      await until("the provider is told", 60_000, () => existsSync(`${program}.told`) && !fails());
      expect(readFileSync(`${program}.told`, "utf8")).toBe(`192.0.2.10; touch injected|${target}|`);
      expect(status().failures).toEqual([]);
      run("muster stop web --yes");
      expect(await answers()).toBeNull();
    }),
  240_000,
);
