/** Turns the text of a configuration file into checked data, or says what is wrong where. */
import type { z } from "zod";
import { err, ok, type Result } from "../../../foundations/base/mod.ts";
import { isMapping, type Mapping, type Path, pathText, type Remark } from "./data.ts";
import { ConfigFile } from "./schema.ts";
import { parseYaml } from "./yaml.ts";

/** A remark as the user gets it. */
export interface Message {
  severity: Remark["severity"];
  /** Null if the message is not about a part of the file. */
  line: number | null;
  /** Of several files, the one that the line is in. */
  file?: string;
  key: string;
  message: string;
}

export interface LoadedFile {
  data: Mapping;
  locate(remark: Remark): Message;
}

type Issue = z.core.$ZodIssue;

export function loadFile(text: string): Result<LoadedFile, Message[]> {
  const parsed = parseYaml(text);
  if (!parsed.ok) return err(parsed.error.map((remark) => located(remark, () => 1)));
  const { data, lineOf } = parsed.value;
  const locate = (remark: Remark): Message => located(remark, lineOf);
  if (!isMapping(data) || Object.keys(data).length === 0) {
    const message = "the file holds no configuration; 'muster export' prints one to start from";
    return err([locate({ severity: "error", path: [], message })]);
  }
  // Whoever lists only services does not mean --prune to delete the fencing and the alerts.
  const scope = Object.keys(data).join() === "services" && { scope: "services" };
  const checked = ConfigFile.safeParse(
    { ...scope, ...withEmptySections(data) },
    {
      error: (issue) =>
        issue.code === "invalid_type" ? wrongType(issue.expected, issue.input) : undefined,
      reportInput: true,
    },
  );
  if (checked.success) return ok({ data: checked.data as Mapping, locate });
  const messages = checked.error.issues.flatMap((issue) => remarksOf(issue, [])).map(locate);
  return err(messages.sort((a, b) => (a.line ?? 0) - (b.line ?? 0)));
}

function located(
  { severity, path, message, line }: Remark,
  lineOf: (path: Path) => number,
): Message {
  const found = line ?? (path.length === 0 ? null : lineOf(path));
  return { severity, line: found, key: pathText(path), message };
}

/** A section whose entries have all been deleted or commented out counts as absent. `scope` is no section. */
function withEmptySections(data: Mapping): Mapping {
  const filled = (section: Mapping): Mapping =>
    Object.fromEntries(
      Object.entries(section).filter(([key, value]) => value !== null || key === "scope"),
    );
  const sections = filled(data);
  for (const name of ["constraints", "acls"]) {
    const section = sections[name];
    if (isMapping(section)) sections[name] = filled(section);
  }
  return sections;
}

function remarksOf(issue: Issue, above: Path): Remark[] {
  const path = [...above, ...(issue.path as Path)];
  const error = (message: string, at: Path = path): Remark => ({
    severity: "error",
    path: at,
    message,
  });
  switch (issue.code) {
    case "invalid_union":
      return likeliest(issue.errors).flatMap((inner) => remarksOf(inner, path));
    case "invalid_key":
      return issue.issues.flatMap((inner) => remarksOf(inner, path));
    case "unrecognized_keys": {
      const messages = issue.message.split("\n");
      return issue.keys.map((key, i) => error(messages[i] ?? "unknown key", [...path, key]));
    }
    case "too_small":
      return [error("must not be empty")];
    default:
      return [error(issue.message)];
  }
}

/** Of the forms that a value may have, the one that was meant has the fewest faults at its top. */
function likeliest(forms: Issue[][]): Issue[] {
  const weight = (issue: Issue): number => {
    if (issue.code === "unrecognized_keys") return issue.path.length === 0 ? issue.keys.length : 0;
    if (issue.code !== "invalid_type") return 0;
    if (issue.path.length === 0) return 100;
    return issue.path.length === 1 && issue.input === undefined ? 1 : 0;
  };
  const distance = (issues: Issue[]): number => issues.reduce((sum, each) => sum + weight(each), 0);
  return forms.toSorted((a, b) => distance(a) - distance(b))[0] ?? [];
}

function wrongType(expected: string, given: unknown): string {
  if (given === undefined) return "is missing";
  const isScalar = expected === "string";
  if (given === null) {
    return isScalar
      ? "has no value; put the value in quotes if it begins with '#', or is empty, '~' or 'null'. Between { and }, also quote a value that contains a comma"
      : "is empty; indent its content below it, or remove the key";
  }
  if (isScalar) return "must be a single value; put it in quotes if it contains ':', '[' or '{'";
  return expected === "array"
    ? "must be a list, with '- ' before each entry"
    : "must be a mapping, with a line 'NAME: VALUE' for each entry";
}
