import { reportOf } from "../../internal/alert/mod.ts";
import { localDate } from "../../internal/cib/mod.ts";
import { deliver, recipientText, sendHeartbeat } from "../../internal/command-support/alert/mod.ts";
import { readCib, readOverview } from "../../internal/command-support/cluster/mod.ts";
import {
  asksForHelp,
  errOut,
  out,
  parseWords,
  UsageError,
} from "../../internal/command-support/program/mod.ts";
import { localNow } from "../../internal/host/os/mod.ts";
import { BUILT_IN_ALERT, builtInRecipients, type Recipient } from "../../internal/node/mod.ts";
import { absent } from "../../internal/status/mod.ts";
import { send } from "./send.ts";

const SET_UP = `  pcs alert create id=notify path=${BUILT_IN_ALERT}
  pcs alert recipient add notify value=ADDRESS
`;

const USAGE = `Usage: muster alert test [ADDRESS [--format NAME] [--proxy URL] [--ca FILE]]

Sends a test message from this node to each recipient of the built-in alert, or to ADDRESS.
An address is a mail address, or the web address of a webhook. Exit code 1: a message was not sent.
The options stand for the alert's options of the same names. A configured recipient is tested with its own.

The built-in alert reports incidents and changes of the cluster's health ('muster help alerts'). To set it up:

${SET_UP}`;

const OPTIONS = {
  format: { type: "string" },
  proxy: { type: "string" },
  ca: { type: "string" },
} as const;

type Target = Pick<Recipient, "address" | "options" | "heartbeat">;

export async function main(argv: string[]): Promise<number> {
  if (asksForHelp(argv)) {
    out(USAGE);
    return 0;
  }
  const {
    _: [verb, ...addresses],
    format = "",
    proxy = "",
    ca = "",
  } = parseWords(argv, OPTIONS);
  if (addresses.length === 0 && (format || proxy || ca))
    throw new UsageError("--format, --proxy and --ca need an ADDRESS; see --help");
  if (verb === "test")
    return test(
      addresses.map((address) => ({ address, options: { format, proxy, ca }, heartbeat: false })),
    );
  if (verb === "send" && process.env["MUSTER_ALERT_SINCE"] !== undefined) return send(process.env);
  throw new UsageError("the only command is 'muster alert test [ADDRESS]'; see --help");
}

async function test(given: Target[]): Promise<number> {
  const targets = given.length > 0 ? given : await configuredRecipients();
  const news = { incidents: [], worse: [], over: [] };
  const report = reportOf("test", await readOverview(), news, localNow().localOffset);
  let failed = targets.length === 0;
  for (const { address, options, heartbeat } of targets) {
    const sent = await (heartbeat
      ? sendHeartbeat(address, options)
      : deliver(report, address, options));
    if (sent.ok)
      out(`Sent a ${heartbeat ? "heartbeat" : "test message"} to ${recipientText(address)}\n`);
    else errOut(`muster alert: cannot send to ${recipientText(address)}: ${sent.error}\n`);
    failed ||= !sent.ok;
  }
  return Number(failed);
}

/** If there are none, this says why. */
async function configuredRecipients(): Promise<Recipient[]> {
  const cib = await readCib();
  if (!cib.ok) {
    errOut(`muster alert: cannot read the recipients: ${absent(cib.error).body.cause}\n`);
    return [];
  }
  const builtIn = builtInRecipients(cib.value, localDate(localNow()));
  if (builtIn.length === 0)
    errOut(
      `muster alert: the built-in alert is not set up, or is disabled. To set it up:\n${SET_UP}`,
    );
  return builtIn;
}
