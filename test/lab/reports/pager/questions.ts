/** What is asked after every step. */
import { keepLogs, on, seenTwice, until } from "../../harness/machines.ts";
import { resets } from "../../harness/watchdogs/hardware.ts";
import { nowS } from "../../harness/web-service/site.ts";
import type { Site } from "./site.ts";

export interface Step {
  name: string;
  /** The longest time for which a client may have no answer. */
  outageS: number;
  /** No node may call it critical, and no message may come. */
  isPlanned?: boolean;
  /** Throws if it fails. A text that it returns is printed. */
  run: (site: Site, harm: Harm) => Promise<unknown>;
}

/** The machines that a step has broken: only these may be reset. */
export type Harm = Set<string>;

/** A node has to know of an outage that has lasted this long. */
const NOTICE_S = 15;
const CALM_S = 90;

/** Takes a step, asks the questions, prints a line and sets the exit code. False if the cluster is not whole any more. */
export async function take(site: Site, step: Step): Promise<boolean> {
  site.records.tell(`===== ${step.name}`);
  const [sinceS, resetsBefore, harm] = [nowS(), resets().length, new Set<string>()];
  const clients = [...site.clients];
  const wrong: string[] = [];
  const note = (error: Error): void => void wrong.push(error.message.slice(0, 1500));
  const seen = await step.run(site, harm).catch(note);
  const isWhole = await site.whole().then(() => true, note);
  if (isWhole && clients.length > 0) await calm(site, sinceS).catch(note);
  const outages = clients.map(([name, client]) => [name, client.longestOutage(sinceS)] as const);
  wrong.push(
    ...outages
      .filter(([, seconds]) => seconds > step.outageS)
      .map(([name]) => `${name} was down for longer than ${step.outageS} s`),
    ...seenTwice(site.members).map((what) => `ran twice: ${what}`),
    ...resets()
      .slice(resetsBefore)
      .filter((node) => !harm.has(node))
      .map((node) => `${node} was healthy, and was reset`),
    ...(clients.length > 0 ? disagreements(site, step, sinceS) : []),
    ...(isWhole ? unprotected(site) : []),
  );
  const facts = [
    `${Math.round(nowS() - sinceS)} s`,
    ...outages.map(([name, seconds]) => `${name} down ${seconds.toFixed(1)} s`),
    ...(typeof seen === "string" ? [seen] : []),
  ];
  if (wrong.length > 0) {
    process.exitCode = 1;
    wrong.push(`logs: ${keepLogs(`${process.env["LAB_ID"]}-${step.name}`)}`);
  }
  const head = `${wrong.length > 0 ? "FAILED" : "ok    "}  ${step.name}: ${facts.join(", ")}`;
  const line = [head, ...wrong].join("\n        ");
  console.log(line);
  site.records.tell(line);
  return isWhole === true;
}

/** The clients have answers, so every member has to say that all is well, and so has the step's last message. */
async function calm({ members, records }: Site, stepS: number): Promise<void> {
  const sinceS = nowS();
  const isWell = (node: string): boolean =>
    records.since("answers", sinceS).findLast((each) => each.node === node)?.verdict === "ok";
  await until("every node says that all is well", () => members.every(isWell), CALM_S, 1_000);
  const isResolved = (): boolean =>
    (records.since("messages", stepS).at(-1)?.health ?? "ok") === "ok";
  await until("the last message says that all is well", isResolved, CALM_S, 1_000);
}

function disagreements({ records, clients }: Site, { isPlanned }: Step, sinceS: number): string[] {
  const answers = records.since("answers", sinceS);
  const outages = [...clients.values()].flatMap((client) => client.outages(sinceS));
  const blind = answers.filter(
    ({ verdict, fromS, atS }) =>
      verdict === "ok" && outages.some((each) => each.fromS + NOTICE_S < fromS && atS < each.toS),
  );
  const critical = isPlanned ? answers.filter(({ verdict }) => verdict === "critical") : [];
  const messages = isPlanned ? records.since("messages", sinceS) : [];
  return [
    ...(blind.length > 0 ? [`${blind.length} answers were OK during an outage`] : []),
    ...(critical.length > 0
      ? [`${critical.length} answers were critical during planned work`]
      : []),
    ...messages.map(({ subject }) => `a message came during planned work: ${subject}`),
  ];
}

/** Judged without the verdict, which may be wrong. */
function unprotected({ members, clients }: Site): string[] {
  const property = (name: string): string => `$(crm_attribute -Gqn ${name} -d unset)`;
  const conditions = {
    "fencing is off": `test ${property("stonith-enabled")} != false && test ${property("stonith-watchdog-timeout")} != unset`,
    "the watchdog is not fed": "systemctl -q is-active sbd",
    "the cluster does not start at boot": "systemctl -q is-enabled pacemaker",
    ...(clients.size > 0 && { "the alert is gone": "pcs alert config | grep -q 10.77.0.254" }),
  };
  const line = Object.entries(conditions)
    .map(([what, test]) => `{ ${test}; } || echo "$HOSTNAME: ${what}"`)
    .join("\n");
  return members.flatMap((node) => on(node, line).out.split("\n").filter(Boolean));
}
