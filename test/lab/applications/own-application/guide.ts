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

/** The commands of a section, which ask no question. A file with `services:` gives two: one writes it, and one applies it. */
export function commandsOf(section: string): string[] {
  const typed = (_: string, file: string): string =>
    `    printf '${file.replaceAll("\n", "\\n")}' >services.yaml\n    muster apply services.yaml --wait`;
  const page = PAGE.replace(/^```yaml\n(services:.*?)^```/gms, typed);
  // A comment in a shown file would pass for a heading.
  return stepsOf(page.replace(/^```.*?^```/gms, ""))
    .filter(({ heading }) => heading === section)
    .map(({ command }) => command.replace(/^muster (apply .*|sync \w+$)/, "$& --yes"));
}

/** The command that prints the long form of a section's service, whose words have no lists. */
export function exampleOf(section: string): string {
  const words = commandsOf(section)
    .at(-2)!
    .matchAll(/ {4}([\w-]+): ([^\\]+)/g);
  return `muster example service ${[...words].map(([, word, value]) => `${word}=${value}`).join(" ")}`;
}
