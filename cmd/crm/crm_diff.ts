import {
  flagOption,
  isGiven,
  lastValue,
  type OptionSpec,
  OUTPUT_OPTIONS,
  type ParsedOptions,
  parseInput,
  readXmlFile,
  readXmlStdin,
  runTool,
  type ToolOutput,
  type ToolRun,
  textOption,
  textOrNull,
} from "../../internal/command-support/crm/mod.ts";
import { ExitCode } from "../../internal/foundations/base/mod.ts";
import { diffCib, patchCib } from "../../internal/foundations/cib/mod.ts";
import { type Element, printXml } from "../../internal/foundations/xml/mod.ts";

const OPTIONS: OptionSpec[] = [
  textOption("original", "o", "File with the first XML", "XML"),
  textOption("original-string", "O", "The first XML itself", "XML"),
  textOption("new", "n", "File with the second XML", "Operation"),
  textOption("new-string", "N", "The second XML itself", "Operation"),
  textOption("patch", "p", "File with a patchset to apply to the first XML", "Operation"),
  flagOption(
    "cib",
    "c",
    "Compare as CIBs: ignore attributes that do not matter, such as time stamps",
    "Additional",
  ),
  flagOption("stdin", "s", "Read the second XML from standard input", "Additional"),
  flagOption("no-version", "u", "Leave the CIB's version numbers out of the patch", "Additional"),
];

const TOOL = {
  name: "crm_diff",
  summary: "Compare two CIBs, or apply the difference",
  options: [...OUTPUT_OPTIONS, ...OPTIONS],
};

/** Difference between two XML documents as a patchset; exit code 1 when there is one. */
export function main(argv: string[]): Promise<number> {
  return runTool(TOOL, argv, ["text", "xml", "none"], run);
}

function run({ options, output }: ToolRun): number {
  const patching = isGiven(options, "patch");
  const first = read(options, "original");
  if (first === null) return unreadable(output, "first");
  const second = patching ? readText(lastValue(options, "patch") ?? null) : secondOf(options);
  if (second === null) return unreadable(output, "second");
  if (patching) return patch(output, first, second, isGiven(options, "cib"));
  const plain = isGiven(options, "no-version");
  if (plain) keepVersion(first, second);
  const cib = isGiven(options, "cib");
  const diff = diffCib(first, second, { attributeOrder: !cib, digest: cib, original: true });
  if (diff === null) return ExitCode.OK;
  if (plain) {
    diff.first("version")?.remove();
    diff.unset("digest");
  }
  output.quote("patchset", printXml(diff, { pretty: true }));
  return ExitCode.ERROR;
}

function unreadable(output: ToolOutput, which: string): number {
  output.err(`Could not parse the ${which} XML fragment`);
  return ExitCode.DATAERR;
}

function secondOf(options: ParsedOptions): Element | null {
  if (!isGiven(options, "stdin")) return read(options, "new");
  return readStandardInput();
}

function readStandardInput(): Element | null {
  return parse(textOrNull(readXmlStdin()));
}

function read(options: ParsedOptions, name: "original" | "new"): Element | null {
  const string = lastValue(options, `${name}-string`);
  if (typeof string === "string") return parse(string);
  return readText(lastValue(options, name) ?? null);
}

function readText(path: string | null): Element | null {
  if (path === null) return null;
  if (path === "-") return readStandardInput();
  return parse(textOrNull(readXmlFile(path), path));
}

function parse(source: string | null): Element | null {
  const parsed = source === null ? null : parseInput(source);
  return parsed?.ok === true ? parsed.value : null;
}

/** So that a difference in the version alone does not show. */
function keepVersion(from: Element, to: Element): void {
  for (const name of ["admin_epoch", "epoch", "num_updates"]) {
    const value = from.get(name);
    if (value === null) to.unset(name);
    else to.set(name, value);
  }
}

function patch(output: ToolOutput, first: Element, change: Element, cib: boolean): number {
  const result = patchCib(first, change, { anyVersion: !cib });
  if (!result.ok) {
    output.err(`Could not apply patch: ${result.error.message}`);
    return result.error.code;
  }
  output.quote("updated", printXml(result.value, { pretty: true }));
  return ExitCode.OK;
}
