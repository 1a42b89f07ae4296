/** What the programs need to follow own-application.md. */
import { readFileSync } from "node:fs";
import { stepsOf } from "../../../harness/guide.ts";

const PAGE = readFileSync(
  `${import.meta.dir}/../../../../packaging/docs/own-application.md`,
  "utf8",
);

export const SHOP = {
  program: readFileSync(`${import.meta.dir}/shop.py`, "utf8"),
  unit: "[Service]\nStateDirectory=shop\nExecStart=/usr/bin/python3 /opt/shop.py\n",
};

/** The commands of a section, which ask no question. */
export function commandsOf(section: string): string[] {
  // A comment in a shown file would pass for a heading.
  return stepsOf(PAGE.replace(/^```.*?^```/gms, ""))
    .filter(({ heading }) => heading === section)
    .map(({ command }) => command.replace(/^muster (apply .*|sync \w+$)/, "$& --yes"));
}
