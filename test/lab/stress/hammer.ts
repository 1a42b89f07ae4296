/**
 * One of two nodes under a bounded load from a client of each kind: the service stays where it is,
 * no daemon is started again, and the other clients are answered within a second. For the stack
 * `local` (see harness/checks.ts), on a machine that is otherwise idle. HAMMER_SECONDS: 300.
 */
import { ensure, runChecks } from "../harness/checks.ts";
import { install, must, on, until } from "../harness/machines.ts";
import { logIn, makeReader } from "../harness/reader.ts";
import { allOnline, holderOf, rest } from "../harness/services.ts";

const SECONDS = Number(process.env["HAMMER_SECONDS"] ?? 300);
const ANSWER_MS = 1_000;

interface Figures {
  name: string;
  sent: number;
  failed: number;
  slowestMs: number;
}

async function clients(role: string, user: string, token: string): Promise<Figures[]> {
  const file = `/tmp/${role}.json`;
  const service = `-p User=${user} -p RuntimeMaxSec=${SECONDS + 60} -p StandardOutput=file:${file}`;
  must(
    "node1",
    `systemd-run -u ${role} ${service} python3 /opt/clients.py ${role} ${SECONDS} ${token}`,
  );
  await Bun.sleep(SECONDS * 1000);
  await until(`${role} ends`, () => !on("node1", `systemctl is-active ${role}`).ok, 90);
  return JSON.parse(must("node1", `cat ${file}`));
}

/** Differs when a daemon or the service was started again, or the ring formed anew. */
function standing(node: string): string {
  return must(
    node,
    "systemctl show -p MainPID corosync pacemaker pcsd; corosync-quorumtool -s | grep 'Ring ID'; cibadmin -Q --xpath \"//lrm_resource[@id='web']\" | grep -o 'call-id=[^ ]*'",
  );
}

await runChecks({ nodes: 2, prepare: ({ nodes }) => makeReader(nodes) }, [
  {
    name: "hammer",
    async run({ nodes, fenced }) {
      install(
        ["node1"],
        "/opt/clients.py",
        await Bun.file(`${import.meta.dir}/hammer-clients.py`).text(),
      );
      must("node1", "pcs constraint location web prefers node1");
      await rest("node1");
      const before = nodes.map(standing).join();
      const [hers, ours] = [logIn("reader"), logIn("hacluster")];
      const [load, others] = await Promise.all([
        clients("hammer", "reader", hers),
        clients("others", "root", ours),
      ]);
      console.table(load);
      console.table(others);
      console.log(
        must(
          "node1",
          "for u in corosync pacemaker pcsd; do echo $u $(grep VmHWM /proc/$(systemctl show -P MainPID $u)/status); done",
        ),
      );
      ensure(
        load.every(({ sent, failed }) => failed < sent),
        "a kind of load never arrived",
      );
      ensure(fenced().length === 0 && allOnline("node2", 2), "a node was lost");
      ensure(holderOf("web", "node2") === "node1", "the service has moved");
      ensure(nodes.map(standing).join() === before, "something was started again");
      const late = others.filter(({ failed, slowestMs }) => failed > 0 || slowestMs > ANSWER_MS);
      ensure(
        late.length === 0,
        `not answered within a second: ${late.map(({ name }) => name).join(", ")}`,
      );
    },
  },
]);
