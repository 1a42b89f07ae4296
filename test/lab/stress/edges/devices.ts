/** What fence agents are given, and when. */
import { type Check, type Cluster, ensure } from "../../harness/checks.ts";
import { install, must, on, until } from "../../harness/machines.ts";
import { rest } from "../../harness/services.ts";
import { linesOf, reboots } from "./common.ts";

/** A device that takes notes, but for the `cases` of its input. */
async function addDevice(
  { nodes }: Cluster,
  id: string,
  options: string,
  cases = "",
): Promise<void> {
  const script = `#!/bin/sh
[ $# = 0 ] || exec fence_notes "$@"
input=$(cat)
case $input in ${cases} *) echo "$input" | fence_notes;; esac
`;
  install(nodes, `/usr/sbin/fence_${id}`, script);
  must("node1", `pcs stonith create ${id} fence_${id} ${options} --force`);
  await rest("node1");
}

function ensureGiven(cluster: Cluster, target: string, text: string): void {
  must("node1", `stonith_admin --reboot ${target}`);
  const given = reboots(cluster, target).join();
  ensure(given.includes(text), `the agent got: ${given}`);
}

async function longList(cluster: Cluster): Promise<void> {
  await addDevice(
    cluster,
    "many",
    "pcmk_host_check=dynamic-list",
    "*action=list*) seq -f m%070g, 5000; echo tail,;;",
  );
  ensureGiven(cluster, "tail", "=tail");
}

async function escapedMap(cluster: Cluster): Promise<void> {
  await addDevice(cluster, "mapped", "'pcmk_host_map=guest:my\\ machine'");
  ensureGiven(cluster, "guest", "=my machine");
}

async function retryPause(cluster: Cluster): Promise<string> {
  const refuse = "*action=reboot*) cut -d' ' -f1 /proc/uptime >>/run/tries; exit 1;;";
  await addDevice(cluster, "refusing", "pcmk_host_list=board", refuse);
  on("node1", "stonith_admin --reboot board; stonith_admin --cleanup --history board");
  const [first = 0, second = 0] = cluster.nodes
    .flatMap((node) => linesOf(node, "/run/tries"))
    .map(Number);
  ensure(second - first >= 1, `tries at ${first} and ${second}`);
  return `${(second - first).toFixed(1)} s`;
}

async function datedParameter(cluster: Cluster): Promise<void> {
  await addDevice(cluster, "dated", "pcmk_host_list=rack password=old");
  const change = new Date(Date.now() + 15_000);
  const date = `<date_expression id="d" operation="gt" start="${change.toISOString().slice(0, 19)}Z"/>`;
  const set = `<instance_attributes id="new" score="9"><rule id="r">${date}</rule><nvpair id="p" name="password" value="new"/></instance_attributes>`;
  must("node1", `cibadmin -M -X '<primitive id="dated">${set}</primitive>'`);
  await until("the date has passed", () => Date.now() > change.getTime() + 3_000, 30);
  await rest("node1");
  ensureGiven(cluster, "rack", "password=new");
}

/** The machines have no sshd: this ssh leaves what it was to send in the folder that they share. */
async function cibsecret(cluster: Cluster): Promise<string | undefined> {
  if (cluster.stack === "reference") return "not tried, it needs a real ssh";
  await addDevice(cluster, "safe", "pcmk_host_list=cellar password=sesame");
  install(["node1"], "/usr/bin/ssh", "#!/bin/sh\nexit 255\n");
  ensure(!on("node1", "cibsecret stash safe password").ok, "a member was left without the secret");
  must("node1", "cibadmin -Q | grep -q sesame");
  install(["node1"], "/usr/bin/ssh", "#!/bin/sh\ncat >/lab/sent\n");
  for (const command of ["stash safe password", "sync"]) {
    must("node1", `cibsecret ${command}`);
    const got = must(
      "node2",
      "rm -rf /var/lib/pacemaker/lrm; sh </lab/sent; cibsecret get safe password",
    );
    ensure(got === "sesame\n", `${command}: ${got}`);
  }
  must("node1", "crm_resource --wait; crm_resource --cleanup -r safe");
  ensureGiven(cluster, "cellar", "password=sesame");
  return undefined;
}

export const deviceChecks: Check[] = [
  { name: "long-list", run: longList },
  { name: "escaped-map", run: escapedMap },
  { name: "retry-pause", run: retryPause },
  { name: "cibsecret", run: cibsecret },
  { name: "dated-parameter", run: datedParameter },
];
