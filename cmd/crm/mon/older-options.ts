import { shellWords } from "../../../internal/foundations/base/mod.ts";

/** Options of crm_mon 2.1 that only chose the output format, and today's words for them. */
const FLAGS = new Map([
  ["-w", ["--output-as=html", "--html-cgi", "--one-shot"]],
  ["--web-cgi", ["--output-as=html", "--html-cgi", "--one-shot"]],
  ["-N", ["--output-as=text"]],
  ["--disable-ncurses", ["--output-as=text"]],
]);

/** A command line with those options replaced, and a warning for each. `-h` alone asks for help. */
export function withTodaysOptions(typed: readonly string[]): {
  argv: string[];
  warnings: string[];
} {
  const argv: string[] = [];
  const warnings: string[] = [];
  const rest = [...typed];
  for (let word = rest.shift(); word !== undefined; word = rest.shift()) {
    const takesFile = ["-h", "--as-html"].includes(word) && /^[^-]/.test(rest[0] ?? "");
    const file = takesFile ? rest.shift() : /^--as-html=(.+)/.exec(word)?.[1];
    const today =
      file === undefined ? FLAGS.get(word) : ["--output-as=html", `--output-to=${file}`];
    argv.push(...(today ?? [word]));
    if (today === undefined) continue;
    const name = word.split("=")[0];
    warnings.push(
      `Deprecation Warning: ${name} is an option of Pacemaker 2. Use ${shellWords(today)}`,
    );
  }
  return { argv, warnings };
}
