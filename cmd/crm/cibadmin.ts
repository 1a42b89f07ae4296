import {
  type CibRefusal,
  type CibSource,
  hint,
  isGiven,
  lastValue,
  type OptionSpec,
  OUTPUT_OPTIONS,
  openCib,
  type ParsedOptions,
  parseInput,
  readXmlFile,
  readXmlStdin,
  runTool,
  ToolError,
  type ToolOutput,
  type ToolRun,
  textOrNull,
} from "../../internal/command-support/crm/mod.ts";
import { errOut } from "../../internal/command-support/program/mod.ts";
import { CRM_FEATURE_SET, ExitCode } from "../../internal/foundations/base/mod.ts";
import type { CibOperation, CibRequest } from "../../internal/foundations/cib/mod.ts";
import { CibFailures, isSection } from "../../internal/foundations/cib/mod.ts";
import { Element, printXml } from "../../internal/foundations/xml/mod.ts";
import { type AccessStyle, accessText, showAccess } from "./cib/show-access.ts";
import { resolveXPathChange } from "./cib/xpath-change.ts";

const COMMANDS: OptionSpec[] = [
  { long: "upgrade", short: "u", help: "Upgrade to the newest schema", group: "Commands" },
  { long: "query", short: "Q", help: "Print the CIB or a part of it", group: "Commands" },
  { long: "erase", short: "E", help: "Empty the whole CIB", group: "Commands" },
  { long: "bump", short: "B", help: "Increase the epoch of the CIB by 1", group: "Commands" },
  { long: "create", short: "C", help: "Create an object", group: "Commands" },
  { long: "modify", short: "M", help: "Find an object and change it", group: "Commands" },
  { long: "patch", short: "P", help: "Apply a patchset of crm_diff", group: "Commands" },
  { long: "replace", short: "R", help: "Replace an object", group: "Commands" },
  { long: "delete", short: "D", help: "Delete the first matching object", group: "Commands" },
  { long: "delete-all", short: "d", help: "Delete all objects of an XPath", group: "Commands" },
  {
    long: "empty",
    short: "a",
    value: "optional",
    help: "Print an empty CIB",
    group: "Commands",
  },
  { long: "md5-sum", short: "5", help: "Print the digest of a CIB on disk", group: "Commands" },
  { long: "md5-sum-versioned", short: "6", help: "Print the digest of a CIB", group: "Commands" },
];

const OPTIONS: OptionSpec[] = [
  ...OUTPUT_OPTIONS,
  ...COMMANDS,
  { long: "xml-text", short: "X", value: "text", help: "XML to work with", group: "Data" },
  { long: "xml-file", short: "x", value: "text", help: "File with the XML", group: "Data" },
  { long: "xml-pipe", short: "p", help: "XML on standard input", group: "Data" },
  {
    long: "force",
    short: "f",
    help: "Proceed even if the command is dangerous",
    group: "Additional",
  },
  { long: "timeout", short: "t", value: "integer", help: "Seconds to wait", group: "Additional" },
  { long: "user", short: "U", value: "text", help: "Act as this user", group: "Additional" },
  { long: "sync-call", short: "s", help: "Wait until the call is complete", group: "Additional" },
  { long: "extended-version", short: "!" },
  { long: "local", short: "l", group: "Additional" },
  { long: "scope", short: "o", value: "text", help: "Section to work on", group: "Additional" },
  { long: "xpath", short: "A", value: "text", help: "XPath to work on", group: "Additional" },
  { long: "node-path", short: "e", help: "Print paths of the matches", group: "Additional" },
  {
    long: "show-access",
    short: "S",
    value: "optional",
    help: "Show what a user may see and change",
    group: "Additional",
  },
  {
    long: "score",
    help: "Treat a value such as score++ as an increment (the default)",
    group: "Additional",
  },
  {
    long: "allow-create",
    short: "c",
    help: "With --modify: create the object if it does not exist",
    group: "Additional",
  },
  {
    long: "no-children",
    short: "n",
    help: "Print the matching element without its children",
    group: "Additional",
  },
  { long: "node", short: "N", value: "text", help: "Node to ask", group: "Additional" },
];

const OPERATIONS: Record<string, CibOperation> = {
  upgrade: "upgrade",
  query: "query",
  erase: "erase",
  bump: "bump",
  create: "create",
  modify: "modify",
  patch: "apply_patch",
  replace: "replace",
  delete: "delete",
  "delete-all": "delete_all",
};

const TOOL = {
  name: "cibadmin",
  summary: "Query and change the cluster's configuration",
  operands: "<command>",
  options: OPTIONS,
};

const DANGEROUS = new Set(["upgrade", "erase", "delete-all"]);
const NEEDS_INPUT = new Set([
  "create",
  "modify",
  "patch",
  "replace",
  "md5-sum",
  "md5-sum-versioned",
]);

/** Queries and changes the CIB. Exit codes and messages are those of Pacemaker 3.0. */
export function main(argv: string[]): Promise<number> {
  return runTool(TOOL, argv, ["text", "xml", "none"], async (tool) =>
    isGiven(tool.options, "extended-version") ? tool.output.version() : run(tool),
  );
}

async function run(tool: ToolRun): Promise<number> {
  const { options, output } = tool;
  const rest = options.rest;
  const xpath = lastValue(options, "xpath") ?? undefined;
  let command = options.given.findLast((option) =>
    COMMANDS.some((c) => c.long === option.name),
  )?.name;
  if (command === undefined) throw usage("Must specify a command option");
  if (rest.length > 0) throw usage(`non-option ARGV-elements: ${rest.join(" ")}`);
  if (command === "empty") {
    output.quote(
      "output",
      printXml(emptyCib(lastValue(options, "empty") ?? null), { pretty: true }),
    );
    return ExitCode.OK;
  }
  const access = showAccess(options);
  if (DANGEROUS.has(command) && !isGiven(options, "force")) {
    throw new ToolError(
      ExitCode.UNSAFE,
      "The supplied command is considered dangerous. To prevent accidental destruction of the " +
        "cluster, the --force flag is required in order to proceed.",
    );
  }
  const input = readInput(options, command, xpath !== undefined);
  if (command === "md5-sum" || command === "md5-sum-versioned") {
    return printDigest(output, command, input);
  }
  if (command === "delete-all" && xpath === undefined) command = "delete";
  const request = buildRequest(command, options, input, xpath);
  return perform(request, tool, access);
}

function usage(message: string): ToolError {
  return new ToolError(ExitCode.USAGE, message, true);
}

function emptyCib(schema: string | null): Element {
  const sections = ["crm_config", "nodes", "resources", "constraints"];
  const configuration = new Element(
    "configuration",
    {},
    sections.map((name) => new Element(name)),
  );
  const attributes = {
    crm_feature_set: CRM_FEATURE_SET,
    "validate-with": schema ?? "pacemaker-4.0",
    epoch: "1",
    num_updates: "0",
    admin_epoch: "0",
  };
  return new Element("cib", attributes, [configuration, new Element("status")]);
}

function readInput(options: ParsedOptions, command: string, byPath: boolean): Element | undefined {
  const source = ["xml-file", "xml-text", "xml-pipe"].find((name) => isGiven(options, name));
  if (source === undefined) {
    if (NEEDS_INPUT.has(command) || (command === "delete" && !byPath)) {
      const message = "Please supply XML to process with -X, -x, or -p";
      // The original sends such a change, and ends with the code of the CIB's refusal.
      throw new ToolError(command.startsWith("md5") ? ExitCode.USAGE : ExitCode.SOFTWARE, message);
    }
    return undefined;
  }
  const [text, name] = inputText(source, lastValue(options, source) ?? "");
  const parsed = text === null ? null : parseInput(text, { dropText: source !== "xml-text" });
  if (parsed?.ok === true) return parsed.value;
  if (parsed !== null && !parsed.error.overLimit)
    hint(`line ${parsed.error.line}: ${parsed.error.message}`, isGiven(options, "verbose"));
  throw new ToolError(ExitCode.CONFIG, `Couldn't parse input from ${name}.`);
}

function inputText(source: string, value: string): [string | null, string] {
  if (source === "xml-text") return [value, "input string"];
  if (source === "xml-pipe") return [textOrNull(readXmlStdin()), "STDIN"];
  return [textOrNull(readXmlFile(value), value), value];
}

async function printDigest(
  output: ToolOutput,
  command: string,
  input: Element | undefined,
): Promise<number> {
  const { cibDigest, diskDigest } = await import("../../internal/foundations/cib/mod.ts");
  const element = input!;
  const digest = command === "md5-sum" ? diskDigest(element) : cibDigest(element);
  if (command === "md5-sum" && output.isText) errOut("Digest: ");
  output.info(digest);
  output.add(new Element("md5-sum", { digest }));
  return ExitCode.OK;
}

function buildRequest(
  command: string,
  options: ParsedOptions,
  input: Element | undefined,
  xpath: string | undefined,
): CibRequest {
  const request: CibRequest = { operation: OPERATIONS[command]! };
  // Scope and XPath say the same thing two ways: the last one given counts.
  const target = options.given.findLast((o) => o.name === "scope" || o.name === "xpath");
  const scope = target?.name === "scope" ? target.value! : undefined;
  if (target?.name === "xpath") request.xpath = xpath!;
  if (scope !== undefined) {
    if (isSection(scope)) request.scope = scope;
    else {
      errOut(`Invalid value '${scope}' for '--scope'. Operation will apply to the entire CIB.\n`);
    }
  }
  if (input !== undefined) request.input = input;
  if (isGiven(options, "allow-create")) request.allowCreate = true;
  if (request.operation === "modify") request.scoreUpdate = true;
  if (isGiven(options, "no-children")) request.noChildren = true;
  if (isGiven(options, "node-path")) request.nodePath = true;
  const user = lastValue(options, "user");
  if (user !== undefined && user !== null && !isGiven(options, "show-access")) request.user = user;
  return request;
}

async function perform(
  asked: CibRequest,
  tool: ToolRun,
  access: AccessStyle | null,
): Promise<number> {
  const { options, output } = tool;
  const opened = await openCib();
  if (!opened.ok) {
    const { message, code } = opened.error;
    output.err(`Could not connect to the CIB: ${message}`);
    throw new ToolError(code, `Init failed, could not perform requested operations: ${message}`);
  }
  const resolved = await resolveXPathChange(opened.value, asked);
  if (!resolved.ok) return refused(opened.value, asked, resolved.error, tool);
  const request = resolved.value;
  if (access === null && request.nodePath !== true) {
    const result = await opened.value.requestText(request);
    if (!result.ok) return refused(opened.value, request, result.error, tool);
    if (result.value !== null) output.quote("output", result.value);
    await warnOfMistakes(opened.value, asked);
    return ExitCode.OK;
  }
  const result = await opened.value.request(request);
  if (!result.ok) return refused(opened.value, request, result.error, tool);
  const found = result.value.output;
  if (found === null) return ExitCode.OK;
  // A part of the CIB lacks the ACLs that say what may be done with it.
  if (access !== null && found.name === "cib")
    output.quote("output", await accessText(found, lastValue(options, "user")!, access));
  else if (request.nodePath === true && output.isText) output.write(paths(found));
  else output.quote("output", printXml(found, { pretty: true }));
  return ExitCode.OK;
}

async function warnOfMistakes(source: CibSource, { input, operation }: CibRequest): Promise<void> {
  if (input === undefined || operation.startsWith("delete")) return;
  const { mistakesIn } = await import("./cib/change-advice.ts");
  for (const text of await mistakesIn(source, input)) errOut(`Warning: ${text}\n`);
}

async function refused(
  source: CibSource,
  request: CibRequest,
  refusal: CibRefusal,
  { options, output }: ToolRun,
): Promise<number> {
  const { message, code } = refusal;
  if (message === CibFailures.schemaUnchanged.message) {
    output.info(`Upgrade unnecessary: ${message}`);
    return ExitCode.OK;
  }
  const live = source.kind === "live";
  const operation = CALL_NAMES[request.operation] ?? request.operation;
  output.err(`Call ${live ? `cib_${operation} ` : ""}failed: ${message}`);
  const xml = live ? await refusedXml(source, request, code) : refusal.output;
  if (xml !== null) output.quote("output", printXml(xml, { pretty: true }));
  if (code !== ExitCode.CONFIG) return code;
  const invalid = await (await import("./cib/change-advice.ts")).refusedCib(source, request);
  if (invalid === null) return code;
  if (live && request.operation !== "upgrade")
    output.quote("output", printXml(invalid, { pretty: true }));
  const { whyInvalid } = await import("../../internal/foundations/cib/mod.ts");
  hint(whyInvalid(invalid), isGiven(options, "verbose"));
  return code;
}

const CALL_NAMES: Record<string, string> = { apply_patch: "apply_diff", delete_all: "delete" };

/** The engine says only why not. What it refused is found again on as much as this user may read. */
async function refusedXml(
  source: CibSource,
  request: CibRequest,
  code: number,
): Promise<Element | null> {
  if (code !== ExitCode.EXISTS) return null;
  const whole = await source.request({ operation: "query" });
  if (!whole.ok || whole.value.output === null) return null;
  const again = (await import("../../internal/command-support/crm/mod.ts")).tryOn(
    whole.value.output,
    request,
  );
  return !again.ok && again.error.code === code ? again.error.output : null;
}

function paths(output: Element): string {
  const all = output.name === "xpath-query" ? output.elements() : [output];
  return all.map((element) => `${element.id}\n`).join("");
}
