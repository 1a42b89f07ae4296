/** What the clients have seen. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { STATE } from "../harness/machines.ts";
import { type Answer, outagesOf } from "./judge/story.ts";
import type { Service } from "./services.ts";
import { nowS } from "./world.ts";

/** The file in which a service's client, or the timer's job, notes each answer. */
export const answersFile = ({ name }: Service): string => join(STATE, "fence", `answers.${name}`);

/** Oldest first. */
export function answersOf(service: Service, most = Infinity): Answer[] {
  const lines = readFileSync(answersFile(service), "utf8").split("\n").slice(0, -1);
  return lines.slice(-most).map((line) => {
    const [sentS, atS, number, writer, route] = line.split(" ");
    return {
      sentS: Number(sentS),
      atS: Number(atS),
      number: number!,
      writer: writer!,
      isDirect: route === "direct",
    };
  });
}

/** Whether its client has had answers for so long, without a break. */
export function isServed(service: Service, forS: number): boolean {
  const period = { fromS: nowS() - forS - service.everyS - 1, toS: nowS() };
  return outagesOf(answersOf(service, 200), service.everyS, period).length === 0;
}
