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
import {
  BUILT_IN_ALERT,
  builtInRecipients,
  type Recipient,
} from "../../internal/engine/node/mod.ts";
import { err, ok, type Result } from "../../internal/foundations/base/mod.ts";
import { localDate } from "../../internal/foundations/cib/mod.ts";
import { localNow } from "../../internal/host/os/mod.ts";
import {
  absentMailServer,
  deliver,
  recipientText,
  sendHeartbeat,
} from "../../internal/operations/alert/mod.ts";
import { type Report, reportOf } from "../../internal/reports/alert/mod.ts";
import { absent, type Overview } from "../../internal/reports/status/mod.ts";
import { send } from "./send.ts";

const SET_UP = `  pcs alert create id=notify path=${BUILT_IN_ALERT}
  pcs alert recipient add notify value=ADDRESS
`;

const ALERT_OPTIONS = ["format", "proxy", "ca", "smtp", "smtp-user", "from"] as const;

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
        smtp: alertOption("HOST[:PORT]", "smtp"),
        "smtp-user": alertOption("NAME", "smtp-user"),
        from: alertOption("ADDRESS", "from"),
        ...REPORT_OPTIONS,
      },
      result: (z) =>
        z.object({
          recipients: z.array(z.object({ recipient: z.string(), error: z.string().nullable() })),
        }),
      run({ _: addresses, ...given }) {
        const options = Object.fromEntries(ALERT_OPTIONS.map((name) => [name, given[name] ?? ""]));
        const used = ALERT_OPTIONS.find((name) => given[name]);
        if (addresses.length === 0 && used !== undefined)
          throw new UsageError(`--${used} needs an ADDRESS; see --help`);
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
  exitCodes: { 0: "each message was taken", 1: "a message was not taken, or a wrong command line" },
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
  const overview = await readOverview();
  const report = reportOf("test", overview, news, localNow().localOffset);
  const recipients: { recipient: string; error: string | null }[] = [];
  for (const target of targets) {
    const [recipient, sent] = [
      recipientText(target.address),
      await tryOne(target, report, overview),
    ];
    if (sent.ok) out(`${sent.value}\n`);
    else errOut(`muster alert: cannot send to ${recipient}: ${sent.error}\n`);
    recipients.push({ recipient, error: sent.ok ? null : sent.error });
  }
  addToResult({ recipients });
  return Number(recipients.length === 0 || recipients.some(({ error }) => error !== null));
}

/** The value says what is known of the message. */
async function tryOne(
  { address, options, heartbeat }: Target,
  report: Report,
  overview: Overview,
): Promise<Result<string>> {
  const recipient = recipientText(address);
  if (heartbeat) {
    const sent = await sendHeartbeat(address, options);
    return sent.ok ? ok(`Sent a heartbeat to ${recipient}`) : sent;
  }
  const taker = await deliver(report, address, options);
  if (!taker.ok) return taker;
  if (taker.value === null) return ok(`Sent a test message to ${recipient}`);
  const server = options["smtp"] ? undefined : await absentMailServer(overview);
  if (server !== undefined)
    return err(
      `${taker.value} has taken the mail, but the cluster does not run ${server} on this node, so it may stay in the queue; name a mail server outside the cluster with the option smtp`,
    );
  return ok(
    `Gave a test message for ${recipient} to ${taker.value}. Only the mailbox shows whether it arrives.`,
  );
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
