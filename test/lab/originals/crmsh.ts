/**
 * A session of crmsh on two machines, from `crm cluster init` on. Each stack's transcript is kept;
 * `--table` lists the commands whose success or errors differ, and fails if one works only with the originals.
 * Usage: [LAB_DEB="MUSTER.deb NAME.deb …"] bun test/lab/originals/crmsh.ts local|reference [PATTERN] | --table
 * With PATTERN, only the first two commands and those that match it run. NODES="node3 node4" uses these
 * machines of a lab that is up and has crmsh, so that both stacks can run at once.
 */
import { appendFileSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { LAB_DIR, lab, must, on, until, unusable } from "../harness/machines.ts";
import { withPackages } from "../harness/more-packages.ts";
import { printTable } from "../harness/results.ts";

const FOLDER = join(LAB_DIR, "results/crmsh");
const ONLY_READS = /\b(ra|corosync|history|status|show|schema|get_property|verify|save)\b/;
const NODES = (process.env["NODES"] ?? "node1 node2").split(" ");

function commands(pattern: string) {
  return readFileSync(join(import.meta.dir, "crmsh-session.txt"), "utf8")
    .split("\n")
    .filter((line) => /^\w/.test(line))
    .filter((line, at) => at < 2 || new RegExp(pattern).test(line));
}

/** crmsh would ask for root's password to do this. */
async function allowSsh() {
  for (const node of NODES) await until("booted", () => on(node, "systemctl start ssh").ok, 120);
  const key = `/lab/${NODES[0]}`;
  must(NODES[0]!, `mkdir ${key}; ssh-keygen -q -t ed25519 -N '' -f ${key}/id_ed25519`);
  const trust = `install -D -m 600 -t /root/.ssh ${key}/*; cp ${key}/*.pub /root/.ssh/authorized_keys`;
  for (const node of NODES) must(node, `${trust}; systemctl stop --no-block pcsd`);
}

/** Runs a line of the session on these machines, and names them as the session does. */
function run(line: string): string {
  const own = line
    .replace(/node([12])/g, (_, number) => NODES[number - 1]!)
    .replace("10.77.0.100", `10.77.0.10${NODES[0]!.at(-1)}`);
  const [, node = NODES[0]!, command] = /^(?:(node\d): )?(.*)/.exec(own)!;
  const settle = ONLY_READS.test(line) ? "" : "timeout 30 crm_resource --wait >/dev/null 2>&1";
  const { out } = on(node, `timeout 170 ${command} 2>&1; echo "[exit $?]"; ${settle}`);
  return out.replace(/node\d/g, (name) => `node${NODES.indexOf(name) + 1}`);
}

async function play(stack: string, pattern: string) {
  const file = join(FOLDER, stack);
  mkdirSync(FOLDER, { recursive: true });
  writeFileSync(file, "");
  await allowSsh();
  // `crm cluster join` hands a script for bash to /bin/sh, which is dash on Debian.
  for (const node of NODES) must(node, "ln -sf bash /bin/sh");
  // With Debian's packages, `crm cluster init` fails until Pacemaker has run and taken this folder.
  if (stack === "reference")
    for (const node of NODES) must(node, "chown hacluster /var/lib/pacemaker");
  for (const line of commands(pattern)) {
    const out = run(line);
    appendFileSync(file, `### ${line}\n${out}`);
  }
}

async function playInOwnLab(stack: string, pattern: string) {
  // `crm cluster join` needs the last three, but Debian's crmsh does not depend on them.
  withPackages("crmsh", "openssh-server", "sudo", "cpio");
  try {
    const up = lab("up", stack, "2");
    if (!up.ok) throw new Error(up.out);
    await play(stack, pattern);
  } finally {
    lab("down");
  }
}

function outcomes(stack: string) {
  const parts = readFileSync(join(FOLDER, stack), "utf8").split(/^### /m).slice(1);
  return new Map(
    parts.map((part) => {
      const errors = /ERROR|Traceback/.test(part) ? ", with errors" : "";
      return [part.split("\n")[0]!, `${/\[(exit \d+)\]/.exec(part)?.[1] ?? "no end"}${errors}`];
    }),
  );
}

const [stack = "local", pattern = ""] = process.argv.slice(2);
if (stack === "--table") {
  const [ours, theirs] = [outcomes("local"), outcomes("reference")];
  const rows = [...ours].map(([line, outcome]) => [line, outcome, theirs.get(line) ?? "not run"]);
  printTable(
    ["command", "muster", "originals"],
    rows.filter(([, a, b]) => a !== b || a !== "exit 0"),
  );
  console.log(`${rows.filter(([, a, b]) => a === b).length} of ${rows.length} end alike`);
  if (rows.some(([, a, b]) => b === "exit 0" && a !== b)) process.exitCode = 1;
} else if (unusable() !== null) console.log(`SKIPPED: ${unusable()}`);
else await (process.env["NODES"] === undefined ? playInOwnLab : play)(stack, pattern);
