/** Commands that can cost data, or the page itself. Their dry run asks for a second confirmation. */

import { parseAnyRelease } from "../../administration/pcs/mod.ts";
import { parseBoolean } from "../../foundations/base/mod.ts";
import { guardsData, writerOf } from "../../foundations/cib/mod.ts";
import type { Forecast, Overview } from "../../reports/status/mod.ts";
import type { Phrase } from "./frame.ts";

export type Danger = [Phrase, ...string[]];

export function dangerOf(
  argv: string[],
  { seenFrom, resources }: Overview,
  forecast?: Forecast | null,
): Danger | null {
  if (forecast?.coded?.some(({ code }) => code === "promotes-stale"))
    return ["This promotes a replica that is not in sync. Data can be lost."];
  const [noun, verb = "", ...rest] = parseAnyRelease(argv).words;
  const [first = ""] = rest;
  const state = programState(noun, verb, rest);
  if (state !== undefined)
    return [
      "A program maintains {0}. If you change it, a node with outdated data can be promoted.",
      state,
    ];
  if (noun === "property" && verb === "set") return dangerOfProperties(rest);
  if (noun === "cluster" && verb === "destroy")
    return ["This deletes the cluster's configuration."];
  if (noun !== "stonith") return null;
  if (verb === "confirm")
    return [
      "This tells the cluster that {0} is off. If it still runs, services run twice and data can be destroyed.",
      first,
    ];
  if (verb === "fence" && first.toLowerCase() === seenFrom.toLowerCase())
    return [
      "This cuts the power of {0}, which serves this page. You will get no answer here.",
      first,
    ];
  if (verb === "fence")
    return ["This cuts the power of {0}, without stopping its services first.", first];
  const devices = resources.filter(
    ({ agent, disabled }) => agent.startsWith("stonith:") && !disabled,
  );
  const takesAll = devices.length > 0 && devices.every(({ id }) => rest.includes(id));
  return ["delete", "remove", "disable"].includes(verb) && takesAll
    ? ["This leaves no fence device. The services of a lost node will not be recovered."]
    : null;
}

/** The constraint, node attribute or property of a program that a command changes. */
function programState(noun: string | undefined, verb: string, words: string[]): string | undefined {
  if (noun === "constraint") return words.find(guardsData);
  const assigned = words.flatMap((word) => /^([^=]+)=/.exec(word)?.[1] ?? []);
  if (noun === "node") return assigned.find((name) => writerOf("attribute", name) !== null);
  if (noun !== "property") return undefined;
  return (verb === "unset" ? words : assigned).find((name) => writerOf("property", name) !== null);
}

function dangerOfProperties(words: string[]): Danger | null {
  for (const [name = "", value = ""] of words.map((word) => word.split("="))) {
    if (/^((stonith|fencing)-enabled|startup-fencing)$/.test(name) && parseBoolean(value) === false)
      return [
        "This turns fencing off. After a network failure, services can run twice and data can be destroyed.",
      ];
    if (name === "no-quorum-policy" && value.toLowerCase() === "ignore")
      return ["This lets nodes without quorum run services and fence the others."];
  }
  return null;
}
