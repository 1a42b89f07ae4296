/** Follows file-server.md. Only the addresses of the replication and the operations' times differ. */
import { readFileSync } from "node:fs";
import { stepsOf } from "../../../harness/guide.ts";
import { waitFor } from "../../harness/emulated/machines.ts";
import { CHECK_ALL, ensureNoDataStayBehind } from "../own-application/finding.ts";
import type { Site } from "./site.ts";

const PAGE = readFileSync(`${import.meta.dir}/../../../../packaging/docs/file-server.md`, "utf8");
const RESOURCE = /^resource r0 \{.*?^\}/ms.exec(PAGE)![0].replaceAll("198.51.100.", "203.0.113.");
const TIMEOUT = "timeout: 300s";
/** The group's members get the timeouts that their agents advise, unless the file has operations. */
const OPERATIONS = `[{name: monitor, interval: 300s, ${TIMEOUT}}, {name: start, ${TIMEOUT}}, {name: stop, ${TIMEOUT}}]`;
/** Emulated, a monitor every ten seconds would take all the processor's time. */
export const slower = (file: string): string =>
  `perl -0pi -e 's/interval: [12]([01])s/interval: 6$1s/g; s/ timeout: [0-9]+s/ ${TIMEOUT}/g; s/^( +)agent: ocf:heartbeat:.*\\n(?!(\\1.*\\n)*\\1operations:)/$&$1operations: ${OPERATIONS}\\n/gm' ${file}`;

const commandsOf = (section: number): string[] =>
  stepsOf(PAGE).flatMap(({ heading, command }) =>
    heading.startsWith(`${section}.`) ? command : [],
  );

export const INSTALLATION = commandsOf(1)[0]!;

/** Steps 1 and 2, after which DRBD has a file system. */
export async function prepareMirror({ nodes }: Site): Promise<void> {
  await Promise.all(
    nodes.map(async (node) => {
      await node.must(`cat >/etc/drbd.d/r0.res <<'END'\n${RESOURCE}\nEND`);
      for (const command of commandsOf(1).slice(1)) await node.must(command);
      await node.must("sync");
    }),
  );
  const [node1] = nodes;
  await node1.must(waitFor("drbdadm cstate r0 | grep -x Connected"));
  for (const command of commandsOf(2)) await node1.must(command);
}

export async function followGuide(site: Site): Promise<void> {
  const {
    nodes: [node1],
    client,
  } = site;
  await prepareMirror(site);
  const [example, apply, check] = commandsOf(3);
  await node1.must(`cd; ${example} && ${slower("nfs.yaml")}`);
  await node1.must(`cd; ${apply} --yes`);
  console.log((await node1.run(`${check} --timeout 300`)).out);
  ensureNoDataStayBehind((await node1.run(CHECK_ALL)).out);
  await client.must("mount -t nfs4 192.0.2.20:/ /mnt");
  await client.must("systemd-run -q --unit writer python3 /opt/writer.py");
}
