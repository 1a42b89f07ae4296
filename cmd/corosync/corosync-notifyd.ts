import { ask, getopt, startInBackground } from "../../internal/command-support/corosync/mod.ts";
import { errOut, out } from "../../internal/command-support/program/mod.ts";
import { DAEMON_FACILITY } from "../../internal/foundations/base/mod.ts";
import type { LinkStatus, QuorumAnswer } from "../../internal/host/clients/mod.ts";
import { watchQuorum } from "../../internal/host/clients/mod.ts";
import { notifySupervisor, syslog } from "../../internal/host/daemon/mod.ts";
import { Paths, underRoot } from "../../internal/host/os/mod.ts";
import { linkNews, quorumNews, type RingNews } from "./notify-events.ts";

const USAGE = `usage: corosync-notifyd [-f] [-l] [-o] [-d] [-n] [-h]

Reports nodes that join or leave, and changes of quorum and links.
        -f     : Stay in the foreground.
        -l     : Write events to syslog.
        -o     : Print them too.
        -d     : Send them as signals on the system bus (needs dbus-send).
        -n     : Accepted; names always come from corosync.conf.
        -h     : Print this help.
`;

const NOTICE = 5;
const POLL_MS = 500;
const SIGNAL_LIMIT_MS = 5_000;

export async function main(argv: string[], name: string): Promise<number> {
  const parsed = getopt(name, argv, "c:floshdnm:", { help: "h" });
  const has = (letters: string): boolean => parsed.options.some((o) => letters.includes(o.letter));
  const fail = (text: string): number => {
    errOut(text);
    return 1;
  };
  if (!parsed.ok) return fail(parsed.message + USAGE);
  if (has("h")) {
    out(USAGE);
    return 0;
  }
  if (has("sm")) return fail(`${name}: SNMP traps are not supported; use an alert (pcs alert)\n`);
  if (!has("lod")) return fail(`${name}: no event type enabled, see ${name} -h\n`);
  if (has("d") && Bun.which("dbus-send") === null) return fail(`${name}: -d needs dbus-send\n`);
  const [quorum, status] = [await ask("quorum", {}), await ask("status", {})];
  if (!quorum.ok || !status.ok) return fail(`${name}: corosync does not answer; start corosync\n`);
  if (!has("f")) {
    startInBackground(name, argv);
    return 0;
  }
  notifySupervisor("READY=1");
  await follow(quorum.value, status.value.links, (news) => {
    if (has("lo")) syslog("notifyd", DAEMON_FACILITY, NOTICE, news.text);
    if (has("o")) out(`${news.text}\n`);
    if (has("d")) signal(news);
  });
  return fail(`${name}: corosync has exited\n`);
}

/** Until the ring ends. Members and quorum are told by it; links and names are asked for. */
async function follow(
  first: QuorumAnswer,
  firstLinks: LinkStatus[],
  tell: (news: RingNews) => void,
): Promise<void> {
  let quorum = { ...first, quorate: !first.quorate };
  let links = firstLinks;
  const ended = watchQuorum(underRoot(Paths.ringSocket), (answer) => {
    if (!answer.ok) return;
    const now = { ...quorum, ...answer.value };
    quorumNews(quorum, now).forEach(tell);
    quorum = now;
  });
  while (Bun.peek.status(ended) === "pending") {
    await Bun.sleep(POLL_MS);
    const [named, status] = [await ask("quorum", {}), await ask("status", {})];
    if (named.ok) Object.assign(quorum.names, named.value.names);
    if (!status.ok || status.value.transport !== "knet") continue;
    linkNews(quorum, links, status.value.links).forEach(tell);
    links = status.value.links;
  }
}

function signal(news: RingNews): void {
  const values = news.arguments.map(
    (one) => `${typeof one === "number" ? "uint32" : "string"}:${one}`,
  );
  Bun.spawnSync(
    [
      "dbus-send",
      "--system",
      "--type=signal",
      "/org/corosync",
      `org.corosync.${news.member}`,
      ...values,
    ],
    { timeout: SIGNAL_LIMIT_MS, stderr: "inherit" },
  );
}
