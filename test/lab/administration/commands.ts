/** Ordinary commands that must do what was typed and no more. Arguments: see harness/checks.ts. */
import { switchableAgent } from "../../harness/switchable-agent.ts";
import { type Check, ensure, runChecks } from "../harness/checks.ts";
import { install, lab, must, on, until } from "../harness/machines.ts";
import { holderOf, rest } from "../harness/services.ts";

/** Types lines on node1; all that they print, then `exit N`, must match. */
function says(lines: string, wanted: RegExp): void {
  const { out } = on("node1", `cd /root; (${lines}\n) 2>&1; echo "exit $?"`);
  ensure(wanted.test(out.trim()), `${lines}\n${out}`);
}

async function create(name: string, more = ""): Promise<void> {
  must("node1", `pcs resource create ${name} ocf:test:svc ${more}`);
  await rest("node1");
}

const INIT_SCRIPT = `#!/bin/sh
case $1 in
  start) setsid sleep 100000 >/dev/null 2>&1 & echo $! >/run/sleeper.pid ;;
  stop) kill $(cat /run/sleeper.pid) 2>/dev/null; rm -f /run/sleeper.pid ;;
  status) kill -0 $(cat /run/sleeper.pid) 2>/dev/null || exit 3 ;;
esac
`;

const onRunningCluster: Record<string, Check["run"]> = {
  "delete-blocked": async ({ fenced }) => {
    await create("app", "op stop on-fail=block");
    says(
      "touch /lab/fail-stop-app; pcs resource delete app",
      /Cannot stop resource 'app'.*exit 1$/s,
    );
    says("crm_mon -1", /app.*FAILED.*blocked/);
    says("rm /lab/fail-stop-app; pcs resource cleanup app; pcs resource delete app", /exit 0$/);
    ensure(fenced().length === 0, `fenced: ${fenced()}`);
  },
  "restart-one-node": async () => {
    await create("web", "clone");
    for (const name of ["web-clone", "web"]) {
      const line = `: >/lab/actions; pcs resource restart ${name} node2 && cat /lab/actions`;
      says(line, /restarted\nstop web node2\nstart web node2\nexit 0$/);
    }
    says("crm_resource --restart -r web:1", /clone resource instance.*exit 2$/s);
  },
  "restart-refused": async () => {
    await create("db");
    says("pcs resource restart db node2", /clone or bundle, 'db' is a resource.*exit 1$/s);
    says("pcs resource unmanage db; crm_resource --restart -r db", /^Unmanaged.*exit 113$/s);
  },
  "wait-runs-out": async () => {
    await create("slow");
    const line = "touch /lab/hold-stop-slow; pcs resource disable slow --wait=3";
    says(line, /Pending actions:.*Action \d+: slow_stop_0\ton node\d.*exit 1$/s);
    must("node1", "rm /lab/hold-stop-slow");
  },
  "init-script": async ({ nodes }) => {
    install(nodes, "/etc/init.d/sleeper", INIT_SCRIPT);
    says("pcs resource create sleeper lsb:sleeper op monitor interval=1s --wait", /exit 0$/);
    const [node, pid] = [holderOf("sleeper", "node1")!, "$(cat /run/sleeper.pid)"];
    const first = must(node, `echo ${pid}; kill -9 ${pid}`).trim();
    await until(
      "it is restarted",
      () => on(node, `[ ${pid} != ${first} ] && kill -0 ${pid}`).ok,
      60,
    );
    says("pcs resource delete sleeper", /exit 0$/);
    ensure(!on(node, "test -e /run/sleeper.pid").ok, "the script was not stopped");
  },
  "written-through": () => {
    says(
      "mknod full c 1 7; pcs cluster cib full; test -c full",
      /No space left on device\nexit 0$/,
    );
    says("ln -s real link; pcs cluster cib link; test -L link -a -s real", /^exit 0$/);
    says("mkfifo pipe; timeout 60 cat pipe & pcs cluster cib pipe; wait", /<\/cib>\nexit 0$/);
    says("pcs cluster cib /dev/stdout | tail -1", /^<\/cib>\nexit 0$/);
  },
  "shadow-shell": ({ stack }) => {
    // The original pcs changes the live cluster from a shadow shell.
    const change =
      stack === "reference"
        ? "crm_attribute -n batch-limit -v 7"
        : "pcs property set batch-limit=7";
    const inside = `${change}; crm_shadow -F; cibadmin --erase --force`;
    says(
      `echo '${inside}' | SHELL=/bin/bash crm_shadow --create test`,
      /pacemaker\/cib\/shadow.test.*exit 0$/s,
    );
    says("cibadmin -Q -o configuration | grep -Eo 'fence_lab|batch-limit'", /^fence_lab\nexit 0$/);
  },
  "remote-cib": ({ stack }) => {
    const remote = "CIB_server=node2 CIB_port=1234 CIB_user=hacluster CIB_passwd=lab";
    says(`${remote} cibadmin --erase --force`, /exit 102$/);
    // The original pcs changes the local cluster here.
    if (stack !== "reference") says(`${remote} pcs stonith disable fence`, /exit 1$/);
    says("pcs stonith status", /fence.*Started/);
  },
  "latin-1": async () => {
    await create("text", "word=old");
    const word = "crm_resource -r text -g word";
    says(`pcs resource update text word=$(printf 'f\\374r') || ${word}`, /\nold\nexit 0$/);
    says(`crm_resource -r text -p word -v $(printf 'f\\374r')`, /exit 64$/);
    const declaration = `echo '<?xml version="1.0" encoding="ISO-8859-1"?>'`;
    const save = `(${declaration}; cibadmin -Q | LC_ALL=C sed 's/"old"/"f\\xfcr"/') >l.xml`;
    says(`${save}; pcs cluster cib-push l.xml --config; ${word}`, /\nfür\nexit 0$/);
  },
};

/** Node2 loses power while the cluster is down, and the administrator goes on with node1. */
const alone: Check = {
  name: "alone",
  spoils: true,
  run: async ({ fenced }) => {
    await create("last");
    must("node1", "pcs cluster stop --all");
    lab("kill", "node2");
    says("pcs cluster start --wait=10", /Waiting timeout\nexit 1$/);
    says("pcs cluster start node1 --wait=120", /node1: Started\nexit 0$/);
    says("pcs quorum unblock", /'node2' are not powered off.*exit 1$/s);
    says("pcs quorum unblock --yes", /Quorum unblocked.*exit 0$/s);
    await until("the service starts", () => holderOf("last", "node1") === "node1", 120);
    says("pcs cluster stop --all", /node2: Not stopping cluster.*exit 1$/s);
    says("systemctl is-active pacemaker corosync", /^inactive\ninactive/);
    ensure(fenced().length === 0, `fenced: ${fenced()}`);
  },
};

await runChecks(
  {
    nodes: 2,
    prepare: ({ nodes }) =>
      install(nodes, "/usr/lib/ocf/resource.d/test/svc", switchableAgent("/lab")),
  },
  [...Object.entries(onRunningCluster).map(([name, run]) => ({ name, run })), alone],
);
