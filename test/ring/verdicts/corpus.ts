/** Files for `corosync -t`: each way of writing one, with each edit of edits.txt. */
import { readFileSync, writeFileSync } from "node:fs";
import { hostname } from "node:os";
import { join } from "node:path";

export const EDITS_FILE = join(import.meta.dir, "edits.txt");

const nodes = (count: number, entry: string): string =>
  `nodelist { ${Array.from({ length: count }, (_, i) => `node { ${entry.replaceAll("N", `${i + 1}`)} }`).join(" ")} }`;
const VOTES = "provider: corosync_votequorum";

/** In the short form of edits.txt, and in the order of its columns. */
export const GENERATIONS: Record<string, string> = {
  "pcs 0.12": `totem { version: 2; cluster_name: c; transport: knet; crypto_cipher: aes256; crypto_hash: sha256; keyfile: DIR/key }
    ${nodes(2, "ring0_addr: 127.0.0.N; name: hostN; nodeid: N")} quorum { ${VOTES}; two_node: 1 }
    logging { to_logfile: yes; logfile: DIR/log; timestamp: on }`,
  "two links, as hypervisors write it": `logging { debug: off }
    ${nodes(3, "name: hostN; nodeid: N; quorum_votes: 1; ring0_addr: 127.0.0.N; ring1_addr: 2001:db8::N")} quorum { ${VOTES} }
    totem { cluster_name: c; config_version: 7; interface { linknumber: 0 } interface { linknumber: 1 } ip_version: ipv4-6; link_mode: passive; secauth: on; keyfile: DIR/key; version: 2 }`,
  "udpu without ids, as cloud guides write it": `totem { version: 2; cluster_name: c; token: 30000; consensus: 36000; join: 60; max_messages: 20; token_retransmits_before_loss_const: 10; clear_node_high_bit: yes; secauth: off; transport: udpu; interface { ringnumber: 0; mcastport: 5405; ttl: 1 } }
    ${nodes(2, "ring0_addr: 127.0.0.N; name: hostN")} quorum { ${VOTES}; expected_votes: 2; two_node: 1 }
    logging { fileline: off; logger_subsys { subsys: QUORUM; debug: off } }`,
  "multicast, grown from Corosync 1": `compatibility: whitetank; totem { version: 2; cluster_name: c; threads: 0; vsftype: none; rrp_mode: none; transport: udp; interface { ringnumber: 0; bindnetaddr: 127.0.0.0; mcastaddr: 239.255.1.1; mcastport: 5405 } }
    ${nodes(3, "ring0_addr: 127.0.0.N; name: hostN; nodeid: N")} quorum { ${VOTES} }
    amf { mode: disabled } service { name: pacemaker; ver: 1 } aisexec { user: root; group: root }`,
};

export interface Edit {
  /** Corosync's exit code for each generation. */
  codes: number[];
  edit: string;
  /** Why ours differs on purpose. */
  difference: string | undefined;
}

export function readEdits(): Edit[] {
  const lines = readFileSync(EDITS_FILE, "utf8").trimEnd().split("\n");
  return lines
    .filter((line) => !line.startsWith("#"))
    .map((line) => line.split(" | "))
    .map(([codes = "", edit = "", difference]) => ({
      codes: codes.split(" ").map(Number),
      edit,
      difference,
    }));
}

/** Writes the file and its keys into the folder; returns its path. */
export function writeCase(folder: string, generation: string, edit: string): string {
  const base = `system { state_dir: DIR } logging { to_syslog: no } ${generation}`;
  const [from = "", to] = edit.split(" =>");
  const text = (
    to === undefined ? `${base} ${edit}` : base.replace(new RegExp(from, "g"), to.trim())
  )
    .replace(/\s*([{};])\s*/g, (_, mark) => (mark === "{" ? " {\n" : mark === "}" ? "\n}\n" : "\n"))
    .replace(/x\*(\d+)/, (_, count) => "x".repeat(count))
    .replace(/%(\w\w)/g, (_, hex) => String.fromCharCode(Number.parseInt(hex, 16)))
    .replaceAll("host1", hostname())
    .replaceAll("DIR", folder);
  writeFileSync(join(folder, "key"), "k".repeat(256));
  writeFileSync(join(folder, "short"), "k".repeat(127));
  writeFileSync(join(folder, "corosync.conf"), `${text}\n`);
  return join(folder, "corosync.conf");
}
