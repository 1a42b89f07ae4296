/** What pcsd does for whom. Arguments: see harness/checks.ts. */
import { ensure, runChecks } from "../harness/checks.ts";
import { must, on, until } from "../harness/machines.ts";
import { askPcsd, logIn, makeReader, SECRET } from "../harness/reader.ts";

const resources = (): string => must("node1", "cibadmin -Q -o resources");
const brief = (answer: string): string => answer.replace(/\s+/g, " ").slice(0, 160);
const web = { resource_or_tag_ids: ["web"] };

function changesNothing(path: string, input: Record<string, unknown>): string {
  const before = resources();
  const answer = askPcsd(logIn("reader"), path, input);
  ensure(answer.endsWith(" 200") && resources() === before, `changed, or no answer: ${answer}`);
  return brief(answer);
}

function answers(answer: string, wanted: RegExp): string {
  ensure(wanted.test(answer), answer);
  return brief(answer);
}

await runChecks({ nodes: 2, prepare: ({ nodes }) => makeReader(nodes) }, [
  {
    name: "words-among-options",
    run: () =>
      changesNothing("run_pcs", {
        command: ["status"],
        options: ["resource", "create", "own", "ocf:pacemaker:Dummy", "clone"],
      }),
  },
  { name: "acl-v1", run: () => changesNothing("api/v1/resource-disable/v1", web) },
  {
    name: "acl-v2",
    run: () =>
      changesNothing("api/v2/task/run", {
        command_name: "resource.disable",
        params: web,
        options: {},
      }),
  },
  {
    name: "acl-reading",
    run() {
      must("node1", `crm_attribute -N node1 -n passwd -v ${SECRET}`);
      const status = (user: string) =>
        askPcsd(logIn(user), "run_pcs", { command: ["status"], options: ["--full"] });
      ensure(status("hacluster").includes(SECRET), "hacluster is not shown the attribute");
      const hers = status("reader");
      ensure(hers.includes("web") && !hers.includes(SECRET), hers);
    },
  },
  {
    name: "superuser-writes",
    run() {
      const answer = askPcsd(logIn("hacluster"), "api/v1/resource-disable/v1", web);
      ensure(resources().includes("Stopped"), answer);
    },
  },
  {
    name: "known-hosts",
    run: () =>
      answers(
        askPcsd(logIn("reader"), "remote/known_hosts_change", {
          data_json: { known_hosts_add: {}, known_hosts_remove: [] },
        }),
        / 403$/,
      ),
  },
  {
    name: "account-without-password",
    run({ stack }) {
      must("node1", "useradd -G haclient blank && passwd -d blank");
      const admitted = logIn("blank") !== "";
      ensure(!admitted || stack === "reference", "a made-up password was accepted");
      return admitted ? "admitted" : "refused";
    },
  },
  {
    name: "socket",
    run() {
      const curl =
        "curl -s -w %{http_code} -o /dev/null -H x-muster-peer:root --unix-socket /run/pcsd.socket http://localhost/remote/get_cluster_known_hosts";
      return answers(must("node1", `${curl}; echo; runuser -u reader -- ${curl}`), /^200\n403$/);
    },
  },
  {
    name: "addresses",
    async run() {
      for (const list of ["127.0.0.1, ::1", "0.0.0.0,::"]) {
        must(
          "node2",
          `echo 'PCSD_BIND_ADDR="${list}"' >>/etc/default/pcsd; systemctl restart pcsd`,
        );
        await until(
          list,
          () => on("node2", "curl -sk https://127.0.0.1:2224/ && curl -sk https://[::1]:2224/").ok,
          30,
        );
      }
    },
  },
  {
    name: "without-quorum",
    spoils: true,
    async run() {
      must("node1", "pcs cluster stop --all && systemctl start corosync");
      const token = logIn("hacluster");
      answers(askPcsd(token, "remote/get_quorum_info"), /Quorate: +No.* 200$/s);
      answers(
        askPcsd(token, "remote/remove_nodes_from_cib", { data_json: { node_list: ["node2"] } }),
        /success/,
      );
      const nodes = must("node1", "CIB_file=/var/lib/pacemaker/cib/cib.xml cibadmin -Q -o nodes");
      ensure(nodes.includes("node1") && !nodes.includes("node2"), nodes);
      must("node1", "systemctl start pacemaker");
      await until("the CIB is read", () => on("node1", "cibadmin -Q").ok, 60);
      ensure(
        !on("node1", "ls /var/lib/pacemaker/cib/cib.auto.*").ok,
        "the changed file was taken for damaged",
      );
    },
  },
]);
