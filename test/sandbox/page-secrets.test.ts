/** What the page shows of passwords, on a real engine with ACLs. */
import { expect, test } from "bun:test";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { withCluster } from "../harness/sandbox-fixture.ts";
import { siteOn } from "../harness/site.ts";

const FILE = `properties: {stonith-enabled: false, enable-acl: true}
nodes: {node1: {attributes: {ipmi_password: hunter2}}}
resources: {mail: {agent: ocf:pacemaker:Dummy, parameters: {passwd: hunter2}}}
acls:
  roles:
    reader:
      permissions: [{kind: read, xpath: /cib}, {kind: deny, xpath: /cib/configuration/acls}]
  users: {ann: {roles: [reader]}}
`;

async function logIn({ app }: ReturnType<typeof siteOn>, username: string) {
  const login = { method: "POST", body: JSON.stringify({ username, password: "right" }) };
  const { token } = JSON.parse(await (await app.request("/api/v1/tokens", login)).text());
  return async (path: string, fields?: Record<string, string>) => {
    const response = await app.request(path, {
      headers: { authorization: `Bearer ${token}` },
      ...(fields && { method: "POST", body: new URLSearchParams(fields) }),
    });
    return response.text();
  };
}

function expectMasked(what: string, html: string): void {
  expect([what, html.includes("(secret)"), html.includes("hunter2")]).toEqual([what, true, false]);
}

test(
  "a reader sees no password on the page, and no dry run repeats one",
  () =>
    withCluster({ nodes: 1, net: 174 }, async (cluster) => {
      const path = join(cluster.dir, "cluster.yaml");
      writeFileSync(path, FILE);
      cluster.show("node1", "muster", "apply", path, "--yes", "--wait");
      using site = siteOn(cluster, "node1");

      const admin = await logIn(site, "hacluster");
      expectMasked(
        "an update",
        await admin("/ui/dry-run", { command: "resource update mail passwd=new" }),
      );
      const cloned = await admin("/ui/dry-run", { command: "resource clone mail" });
      expect([
        cloned.includes("moved here from resources.mail"),
        cloned.includes("hunter2"),
      ]).toEqual([true, false]);

      const reader = await logIn(site, "ann");
      for (const command of ["cluster cib", "status --full"])
        expectMasked(command, await reader("/ui/dry-run", { command }));
      const command = "resource config";
      const dryRun = await reader("/ui/dry-run", { command });
      expectMasked("the dry run", dryRun);
      const plan = /name="plan" value="(\w+)"/.exec(dryRun)![1]!;
      expectMasked("the command", await reader("/ui/do", { command, plan, key: "1" }));
      // The scheduler does not take the mask for a changed parameter.
      expect(await reader("/ui/dry-run", { command: "resource explain mail" })).toContain(
        "and stays there",
      );
      expect(await reader("/ui/export")).toContain("# This file is incomplete");
      const service = await reader("/ui/services/mail");
      expect(service).toContain("Parts");
      expect(service).not.toMatch(/\/ui\/order|\/ui\/log\?|hunter2/);
      expect(await reader("/ui/change")).not.toContain("Undo");
      const stop = { verb: "stop", subject: "mail", plan: "x", key: "2" };
      for (const path of ["/ui/order", "/ui/order/do"])
        expect(await reader(path, stop)).toContain("The ACLs give you read access only");
      expect(await reader("/ui/dry-run", { command: "muster stop mail" })).toContain(
        "read access only",
      );
      // Programs get what `cibadmin --query` gives the same user.
      expect(await reader("/api/v1/cib")).toContain("hunter2");
    }),
  600_000,
);
