import type { Help } from "./help-text.ts";

/** Words that a program's options are written with. */
function optionWords(help: Help): string[] {
  const options = help.sections.flatMap((section) => section.options);
  return [...new Set(options.flatMap(({ short, long }) => [long, short]))].filter(
    (word): word is string => word !== null,
  );
}

/** Options whose value is the name of a resource or a node. */
const NAMING = ["--resource", "--node"];

/** bash: the options of a program, and the names that they take. */
export function bashOptions(help: Help): string {
  const name = help.name.replaceAll("-", "_");
  const naming = help.sections
    .flatMap((section) => section.options)
    .filter(({ long, value }) => value !== null && NAMING.includes(long ?? ""))
    .map(
      ({ short, long }) =>
        `        ${short === null ? long : `${short}|${long}`}) mapfile -t COMPREPLY < <(muster complete ${help.name} ${long} "$2") ;;\n`,
    );
  return `# Completion of ${help.name} for bash.
_muster_${name}() {
    case $3 in
${naming.join("")}        *) COMPREPLY=($(compgen -W '${optionWords(help).join(" ")}' -- "\${COMP_WORDS[COMP_CWORD]}")) ;;
    esac
}
complete -o default -F _muster_${name} ${help.name}
`;
}

/** zsh: the options of a program, with what they are for. */
export function zshOptions(help: Help): string {
  const quoted = (text: string) => text.replaceAll("'", "'\\''").replace(/[[\]:]/g, "\\$&");
  const lines = help.sections
    .flatMap((section) => section.options)
    .flatMap(({ short, long, value, text }) =>
      [long, short]
        .filter((word) => word !== null)
        .map((word) => {
          const action = NAMING.includes(long ?? "")
            ? `{compadd -- $(muster complete ${help.name} ${long} "")}`
            : "_files";
          const argument = value === null ? "" : `:${quoted(value.replace(/[<>]/g, ""))}:${action}`;
          return `  '${word}[${quoted(text)}]${argument}'`;
        }),
    );
  return `#compdef ${help.name}\n_arguments \\\n${[...lines, "  '*:argument:_files'"].join(" \\\n")}\n`;
}

/** bash: muster tells what may stand at the cursor. bash itself would split an agent's name at its colons. */
export function bashAsking(program: string): string {
  return `# Completion of ${program} for bash: 'muster complete' tells what may follow.
_${program}_completion() {
    local line=\${COMP_LINE:0:COMP_POINT} words
    read -ra words <<<"$line"
    [[ $line == *[[:space:]] ]] && words+=("")
    mapfile -t COMPREPLY < <(muster complete ${program} "\${words[@]:1}" 2>/dev/null)
    [[ \${COMPREPLY[*]} == *: ]] && compopt -o nospace
    COMPREPLY=("\${COMPREPLY[@]#"\${words[-1]%"$2"}"}")
}
complete -o default -F _${program}_completion ${program}
`;
}

/** zsh: the same. */
export function zshAsking(program: string): string {
  return `#compdef ${program}
local -a found
found=(\${(f)"$(muster complete ${program} "\${(@)words[2,CURRENT]}" 2>/dev/null)"})
compadd -- \${found:#*:}
compadd -S '' -- \${(M)found:#*:}
(( \${#found} )) || _files
`;
}
