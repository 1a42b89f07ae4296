/** The sample alert agents, put together as the packages have them. */
import { afterAll, expect, test } from "bun:test";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

const folder = mkdtempSync(join(tmpdir(), "muster-alerts-"));
afterAll(() => rmSync(folder, { recursive: true }));
writeFileSync(join(folder, "sendmail"), "#!/bin/sh\ncat", { mode: 0o755 });
writeFileSync(join(folder, "crm_attribute"), "#!/bin/sh\necho shop", { mode: 0o755 });

const FAILURE = {
  CRM_alert_kind: "resource",
  CRM_alert_node: "n1",
  CRM_alert_rsc: "web",
  CRM_alert_task: "monitor",
  CRM_alert_interval: "10000",
  CRM_alert_rc: "7",
  CRM_alert_target_rc: "0",
  CRM_alert_desc: "Not running",
  CRM_alert_timestamp: "noon",
  CRM_alert_timestamp_epoch: "0",
};
const LINE = "Resource operation 'monitor (10000)' for 'web' on 'n1': Not running";

function alert(name: string, recipient: string, variables: Record<string, string> = {}): string {
  const parts = ["lib", name].map((part) =>
    readFileSync(join(import.meta.dir, `../../../agents/alerts/${part}.sh`)),
  );
  const env = {
    PATH: `${folder}:/usr/bin:/bin`,
    TZ: "UTC",
    ...FAILURE,
    CRM_alert_recipient: recipient,
    ...variables,
  };
  const { stdout, stderr } = Bun.spawnSync(["sh", "-c", parts.join("")], { env });
  return `${stdout}${stderr}`;
}

test("a file gets a line for each event that is no cancellation", () => {
  const file = join(folder, "events");
  alert("alert_file", file);
  alert("alert_file", file, { CRM_alert_desc: "Cancelled" });
  alert("alert_file", file, { CRM_alert_kind: "node", CRM_alert_desc: "lost" });
  expect(readFileSync(file, "utf8")).toBe(`noon: ${LINE}\nnoon: Node 'n1' is now 'lost'\n`);
  expect(alert("alert_file", "")).toContain("add a file");
});

test("a mail has the event as its subject", () => {
  expect(alert("alert_smtp", "a@localhost")).toContain(
    `To: a@localhost\nSubject: noon shop: ${LINE}\n\n`,
  );
});

test("a trap is sent for the events that are asked for", () => {
  const trap = (variables: Record<string, string>): string =>
    alert("alert_snmp", "localhost", { trap_binary: "echo", ...variables });
  expect(trap({})).toMatch(
    /^-v 2c -c public localhost .*32723\.1\.2 s web .* x 07b2010100000000\n$/,
  );
  expect(trap({ trap_resource_tasks: "start,Monitor" })).toContain("web");
  expect(trap({ trap_resource_tasks: "start,stop" })).toBe("");
  expect(trap({ CRM_alert_rc: "0" })).toBe("");
});
