import { reportOf } from "../../internal/alert/mod.ts";
import { localDate } from "../../internal/cib/mod.ts";
import { deliver, recipientText, sendHeartbeat } from "../../internal/command-support/alert/mod.ts";
import { readCib, readOverview } from "../../internal/command-support/cluster/mod.ts";
import {
  addToResult,
  errOut,
  form,
  out,
  ownCommand,
  REPORT_OPTIONS,
  UsageError,
} from "../../internal/command-support/program/mod.ts";
import { localNow } from "../../internal/host/os/mod.ts";
import { BUILT_IN_ALERT, builtInRecipients, type Recipient } from "../../internal/node/mod.ts";
import { absent } from "../../internal/status/mod.ts";
import { send } from "./send.ts";

const SET_UP = `  pcs alert create id=notify path=${BUILT_IN_ALERT}
  pcs alert recipient add notify value=ADDRESS
`;

type Target = Pick<Recipient, "address" | "options" | "heartbeat">;

export const main = ownCommand({
  forms: {
    test: form({
      args: "[ADDRESS...]",
      about: `Sends a test message from this node to each recipient of the built-in alert, or to ADDRESS.
An address is a mail address, or the web address of a webhook. A configured recipient is tested with its own options.

The built-in alert reports incidents and changes of the cluster's health ('muster help alerts'). To set it up:

${SET_UP.trimEnd()}`,
      options: {
        format: alertOption("NAME", "format"),
        proxy: alertOption("URL", "proxy"),
        ca: alertOption("FILE", "ca"),
        ...REPORT_OPTIONS,
      },
      result: (z) =>
        z.object({
          recipients: z.array(z.object({ recipient: z.string(), error: z.string().nullable() })),
        }),
      run({ _: addresses, format = "", proxy = "", ca = "" }) {
        if (addresses.length === 0 && (format || proxy || ca))
          throw new UsageError("--format, --proxy and --ca need an ADDRESS; see --help");
        const options = { format, proxy, ca };
        return test(addresses.map((address) => ({ address, options, heartbeat: false })));
      },
    }),
    send: form({
      about: "Sends the news that the engine has named in the environment.",
      isHidden: true,
      run() {
        if (process.env["MUSTER_ALERT_SINCE"] !== undefined) return send(process.env);
        throw new UsageError("the only command is 'muster alert test [ADDRESS]'; see --help");
      },
    }),
  },
  examples: { "muster alert test ops@example.org": "see whether mail from this node arrives" },
  exitCodes: { 0: "all was sent", 1: "a message was not sent, or a wrong command line" },
  usageCode: 1,
});

function alertOption(
  valueHint: string,
  name: string,
): { type: "string"; valueHint: string; description: string } {
  return { type: "string", valueHint, description: `for ADDRESS, the alert's option '${name}'` };
}

async function test(given: Target[]): Promise<number> {
  const targets = given.length > 0 ? given : await configuredRecipients();
  const news = { incidents: [], worse: [], over: [] };
  const report = reportOf("test", await readOverview(), news, localNow().localOffset);
  const recipients: { recipient: string; error: string | null }[] = [];
  for (const { address, options, heartbeat } of targets) {
    const sent = await (heartbeat
      ? sendHeartbeat(address, options)
      : deliver(report, address, options));
    if (sent.ok)
      out(`Sent a ${heartbeat ? "heartbeat" : "test message"} to ${recipientText(address)}\n`);
    else errOut(`muster alert: cannot send to ${recipientText(address)}: ${sent.error}\n`);
    recipients.push({ recipient: recipientText(address), error: sent.ok ? null : sent.error });
  }
  addToResult({ recipients });
  return Number(recipients.length === 0 || recipients.some(({ error }) => error !== null));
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
