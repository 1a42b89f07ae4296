/** What becomes of an agent's answers, and what the tools say of them. */
import { type Check, type Cluster, ensure } from "../../harness/checks.ts";
import { install, must, on, until } from "../../harness/machines.ts";
import { rest } from "../../harness/services.ts";
import { linesOf, runsOn } from "./common.ts";

/** A clone of the plain agent with `prelude` before it. */
async function addClone({ nodes }: Cluster, id: string, prelude = ""): Promise<void> {
  const folder = "/usr/lib/ocf/resource.d/lab";
  install(nodes, `${folder}/${id}`, `#!/bin/sh\n${prelude}\nexec ${folder}/plain $1\n`);
  const monitor = `<operations><op id="${id}-m" name="monitor" interval="2s"/></operations>`;
  const primitive = `<primitive id="${id}" class="ocf" provider="lab" type="${id}">${monitor}</primitive>`;
  must("node1", `cibadmin -C -o resources -X '<clone id="${id}-clone">${primitive}</clone>'`);
  await rest("node1");
}

/** Has one monitor end by `ending`; gives what crm_mon says of it. */
async function failOnce(cluster: Cluster, id: string, ending: string): Promise<string> {
  await addClone(
    cluster,
    id,
    `[ $1 = monitor ] && rm /run/fail-${id} 2>/dev/null && { ${ending}; }`,
  );
  const failures = () => on("node1", "crm_mon -1 --exclude=all --include=failures").out;
  must("node1", `touch /run/fail-${id}`);
  await until("the failure is recorded", () => failures().includes(id), 30, 2_000);
  const said = failures().replace(/^.*\* | at .*$/gs, "");
  must("node1", `crm_resource --cleanup -r ${id}`);
  return said;
}

async function oddCode(cluster: Cluster): Promise<string> {
  const said = await failOnce(cluster, "odd", "exit 42");
  ensure(!/unknown exit/i.test(said), said);
  return said;
}

async function externalAgent(cluster: Cluster): Promise<string> {
  await addClone(cluster, "told");
  const words = ["rsc", "node", "task", "desc", "rc", "status"].map(
    (name) => `$CRM_notify_${name}`,
  );
  install(["node1"], "/opt/told", `#!/bin/sh\necho ${words.join(" ")} >>/run/told\n`);
  must(
    "node1",
    "systemd-run -u told -p Type=forking crm_mon -d -E /opt/told --output-as=html --output-to=/run/page",
  );
  await until("crm_mon watches", () => linesOf("node1", "/run/page").length > 0, 60);
  must("node1", "rm /run/plain-told");
  const wanted = ["monitor Not running 7 0", "stop Pending 193 -1", "stop OK 0 0", "start OK 0 0"];
  const heard = () => linesOf("node1", "/run/told");
  const complete = () => wanted.every((line) => heard().includes(`told node1 ${line}`));
  await until("all is told", complete, 30).catch(() => 0);
  must("node1", "systemctl stop told; crm_resource --cleanup -r told");
  ensure(complete(), heard().join(", "));
  return heard().join(", ");
}

async function byHand(cluster: Cluster): Promise<string> {
  await addClone(cluster, "asked", "echo name=$OCF_RESOURCE_INSTANCE");
  const said = must("node1", "crm_resource -r asked --force-check -V");
  ensure(/name=asked$/m.test(said), said);
  must("node1", "crm_resource -r asked-clone -m -p is-managed -v false");
  const restart = on("node1", "crm_resource -r asked-clone --restart; echo $?").out;
  ensure(!restart.endsWith("\n0\n") && runsOn("node1", "asked"), restart);
  return restart.replaceAll("\n", " ");
}

function savedInput(): void {
  const path =
    "$(grep -o '/var/lib/pacemaker/pengine/pe-[a-z0-9.-]*' /var/log/pacemaker/pacemaker.log | tail -1)";
  const dc = must("node1", "crmadmin -Dq").trim();
  must(dc, `crm_simulate -R -x ${path} && CIB_file=${path} cibadmin -Q`);
}

export const resultChecks: Check[] = [
  { name: "odd-code", run: oddCode },
  { name: "external-agent", run: externalAgent },
  { name: "by-hand", run: byHand },
  { name: "saved-input", run: savedInput },
  {
    name: "coloured-reason",
    run: (cluster) =>
      failOnce(cluster, "red", "printf 'ocf-exit-reason:\\033[31mbad\\n' >&2; exit 1"),
  },
];
