/** Tries the command of each finding on a copy of the cluster. */

import { joined, type Message, say } from "../../foundations/messages/mod.ts";
import { interruptions } from "../explain/mod.ts";
import { type ClusterCopy, costsData, warningMessage } from "../forecast/mod.ts";
import type { Finding } from "../status/mod.ts";
import { messagesOf, sentencesOf } from "../status/mod.ts";
import type { Cluster } from "./cluster.ts";
import { Simulator } from "./failures.ts";
import { withNote } from "./run.ts";

/** Runs a command of pcs, or a tool, against the copy alone; false if it is refused. */
type RunOnCopy = (copy: ClusterCopy, words: readonly string[]) => Promise<boolean>;

/** A simulation costs about nodes times resources. All trials together may cost this much. */
const MOST_SIMULATED_PLACES = 10_000;

/** The other nouns of pcs change the nodes' files and services, which the scheduler does not see. */
const OF_THE_CIB = ["constraint", "node", "property", "resource", "stonith"];

const NOT_TRIED = say("advice.not-tried");

/** The same findings, whose advice also says what its command would interrupt. A command that can cost data is left out. */
export async function withTriedAdvice(
  cluster: Cluster,
  findings: readonly Finding[],
  run: RunOnCopy,
): Promise<Finding[]> {
  const trials = new Trials(cluster, run);
  const verdicts = new Map<string, Verdict>();
  const tried: Finding[] = [];
  for (const finding of findings) {
    const verdict = verdicts.get(finding.fix) ?? (await trials.judge(commandsOf(finding)));
    verdicts.set(finding.fix, verdict);
    const messages = messagesOf(finding);
    const note = joined("sentences", verdict.notes);
    const advice = note === null ? messages.next : withNote(messages.next, note);
    const withheld = { command: [], commands: undefined, fix: "" };
    const next = verdict.isHarmful ? note! : advice;
    tried.push({
      ...finding,
      ...sentencesOf({ ...messages, next }, messages.detail ?? finding.detail),
      ...(verdict.isHarmful && withheld),
    });
  }
  return tried;
}

function commandsOf({ command, commands }: Finding): string[][] {
  const [noun = "", verb, node] = command;
  const startsNode = noun === "cluster" && verb === "start" && node !== undefined;
  return commands ?? (OF_THE_CIB.includes(noun) || startsNode ? [["pcs", ...command]] : []);
}

interface Verdict {
  notes: Message[];
  isHarmful?: boolean;
}

class Trials {
  readonly #cluster: Cluster;
  readonly #run: RunOnCopy;
  #placesLeft = MOST_SIMULATED_PLACES;
  #simulator: Simulator | undefined;

  constructor(cluster: Cluster, run: RunOnCopy) {
    this.#cluster = cluster;
    this.#run = run;
  }

  async judge(commands: readonly string[][]): Promise<Verdict> {
    if (commands.length === 0) return { notes: [] };
    const cluster = this.#cluster;
    this.#placesLeft -= cluster.state.nodes.length * cluster.state.resources.length;
    if (this.#placesLeft < 0) return { notes: [NOT_TRIED] };
    this.#simulator ??= new Simulator(cluster);
    const copy = this.#simulator.copy();
    for (const words of commands) {
      if (!(await this.#run(copy, words))) return { notes: [NOT_TRIED] };
      copy.settle();
    }
    const { steps, coded } = this.#simulator.forecast(copy);
    const harm = coded.find(costsData);
    if (harm !== undefined)
      return {
        notes: [say("advice.not-safe"), warningMessage(harm)],
        isHarmful: true,
      };
    const caused = steps.filter(({ anyway }) => !anyway);
    const effects = [
      ...caused
        .filter(({ action }) => action === "fence")
        .map(({ node }) => say("advice.would-be-fenced", { node })),
      ...interruptions(cluster.working, copy.settle(), caused),
    ];
    return {
      notes: [
        ...(effects.length > 0 ? [say("advice.effects", { effects })] : []),
        ...coded.map(warningMessage),
      ],
    };
  }
}
