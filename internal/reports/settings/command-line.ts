/** How a unit starts its program, so that a test reads the same settings. */
import type { UnitCommand } from "../../foundations/cib/mod.ts";

/** The files with a unit's variables. `definition` is what `systemctl show` prints. */
export function environmentFilesOf(definition: string): string[] {
  return [...definition.matchAll(/^EnvironmentFiles=(\/.*) \(ignore_errors=\w+\)$/gm)].map(
    ([, path]) => path!,
  );
}

/** `fromFiles` are the variables in those files. */
export function unitCommandOf(definition: string, fromFiles: Record<string, string>): UnitCommand {
  const given = wordsOf(/^Environment=(.*)$/m.exec(definition)?.[1] ?? "");
  const assigned = given.map((each) => /^([^=]*)=?(.*)$/.exec(each)!.slice(1));
  const variables: Record<string, string> = { ...Object.fromEntries(assigned), ...fromFiles };
  const [, program = "", line = ""] =
    /^ExecStart=\{ path=(\S+) ; argv\[\]=\S+(.*?) ; ignore_errors=/m.exec(definition) ?? [];
  // As in systemd, $NAME is split into words, and the form with braces is not.
  const words = (line.match(/\S+/g) ?? []).flatMap((word) =>
    /^\$\w+$/.test(word)
      ? wordsOf(variables[word.slice(1)] ?? "")
      : word.replace(/\$\{(\w+)\}/g, (_, name) => variables[name] ?? ""),
  );
  const pairsOf = (names: string[]): [string, string][] =>
    words.flatMap((word, at): [string, string][] => {
      const [, name = word, value = words[at + 1]] = /^(--[^=]+)=(.*)$/.exec(word) ?? [];
      return names.includes(name) && value ? [[name, value]] : [];
    });
  return {
    program,
    variables,
    options: (...names) => pairsOf(names).flat(),
    value: (...names) => pairsOf(names)[0]?.[1],
  };
}

function wordsOf(text: string): string[] {
  const words = text.match(/(?:"[^"]*"|'[^']*'|\S)+/g) ?? [];
  return words.map((word) => word.replace(/"([^"]*)"|'([^']*)'/g, "$1$2"));
}
