/** Commands that change nothing. They state what a scenario is about, so that no rewritten `expected` can give it up. */
import { DISCARDED_ATTRIBUTE } from "../../../internal/foundations/cib/mod.ts";
import type { Element } from "../../../internal/foundations/xml/mod.ts";
import { overviewOf } from "./clients/site.ts";
import { type Command, nothing, type Stage } from "./stage.ts";

/** `look` gives what is so, in the words that the script has to give. */
function expectation(what: string, look: (stage: Stage) => string[]): Command {
  return (stage, words) => {
    const [found, wanted] = [look(stage).join(" "), words.join(" ")];
    if (found !== wanted) stage.cluster.wrong(`${what}: '${found}' instead of '${wanted}'`);
    return nothing;
  };
}

export const namesIn = (cib: Element | undefined): string[] =>
  cib?.descendants("nvpair").map((pair) => pair.get("name") ?? "") ?? [];

/** The nodes of which the status says that their changes were discarded. */
export const discardedIn = (cib: Element): string[] =>
  cib
    .descendants("node_state")
    .filter((state) => namesIn(state).includes(DISCARDED_ATTRIBUTE))
    .map((state) => state.get("uname")!);

/** Marks in the log where the last look at discarded changes was taken. */
const JUDGED = "looks for lost changes";

/** The changes with these names are gone. The status and the log say so, and a checkpoint on their node holds them. */
const expectDiscarded: Command = ({ cluster }, [loser = "", ...names]) => {
  const saved = namesIn(cluster.machine(loser).disk.discarded.at(-1));
  const cibs = cluster.machines.map(({ node }) => node!.cib);
  const isLost = names.length > 0;
  const since = cluster.log.findLastIndex((line) => line.includes(JUDGED)) + 1;
  cluster.note("-", "admin", JUDGED);
  if (cibs.some((cib) => namesIn(cib).some((name) => names.includes(name))))
    cluster.wrong(`the copy of ${loser} has won`);
  if (cibs.some((cib) => discardedIn(cib).includes(loser) !== isLost))
    cluster.wrong(`the status is wrong about the changes of ${loser}`);
  if (cluster.log.slice(since).some((line) => line.includes("are discarded")) !== isLost)
    cluster.wrong(`the log is wrong about the changes of ${loser}`);
  if (!names.every((name) => saved.includes(name)))
    cluster.wrong("the discarded changes are not in a checkpoint");
  return nothing;
};

export const EXPECTATIONS: Readonly<Record<string, Command>> = {
  "expect-running": (stage, [resource = "", ...nodes]) =>
    expectation(`${resource} runs on`, ({ cluster }) => cluster.world.where(resource))(
      stage,
      nodes,
    ),
  "expect-fencings": expectation("the number of fencings is", ({ cluster }) => [
    String(cluster.fenced.filter(({ action }) => action !== "on").length),
  ]),
  "expect-client": expectation("the client is", ({ cluster }) => [
    cluster.world.clients.isServed(cluster.queue.nowMs) ? "served" : "unserved",
  ]),
  "expect-verdict": expectation("the verdict is", ({ cluster }) => [overviewOf(cluster).verdict]),
  "expect-kept": ({ cluster }, names) => {
    for (const { name, node } of cluster.machines)
      for (const lost of names.filter((each) => !namesIn(node?.cib).includes(each)))
        cluster.wrong(`${name} has lost the change ${lost}`);
    return nothing;
  },
  "expect-discarded": expectDiscarded,
};
