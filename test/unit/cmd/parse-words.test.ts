import { expect, test } from "bun:test";
import { asksForHelp, parseWords } from "../../../internal/command-support/program/parse-words.ts";

const OPTIONS = { json: { type: "boolean" }, hours: { type: "string" } } as const;

test("options stand anywhere, and a value may begin with a dash", () => {
  const { json, hours, _ } = parseWords(["timeline", "--hours", "-1", "--json", "x"], OPTIONS);
  expect([json, hours, _]).toEqual([true, "-1", ["timeline", "x"]]);
});

test.each([
  [["--jsno"], "unknown option '--jsno'"],
  [["-j"], "unknown option '-j'"],
  [["--no-json"], "unknown option '--no-json'"],
  [["--hours"], "option '--hours' needs a value"],
])("%p is refused", (words, message) => {
  expect(() => parseWords(words, OPTIONS)).toThrow(message);
});

test("words after -- are arguments", () => {
  expect(parseWords(["--", "--odd"], OPTIONS)._).toEqual(["--odd"]);
  expect(asksForHelp(["--", "--help"])).toBe(false);
});

test.each([
  ["--wait 60 a.yaml", "60", ["a.yaml"]],
  ["--wait=60 a.yaml", "60", ["a.yaml"]],
  ["--wait 2min a.yaml", "120", ["a.yaml"]],
  ["--wait=1h", "3600", []],
  ["--wait 10-web.yaml", "0", ["10-web.yaml"]],
  ["a.yaml --wait", "0", ["a.yaml"]],
  ["--wait -- 60", "0", ["60"]],
])("only a number is the value of --wait: %s", (line, wait, files) => {
  const given = parseWords(line.split(" "), {
    wait: { type: "string", valueHint: "SECONDS", bare: "0" },
  });
  expect([given.wait, given._]).toEqual([wait, files]);
});

test("an option may be repeated, have a letter, or begin with no-", () => {
  const given = parseWords("--disk a --no-fencing -n 5 --disk=b=c".split(" "), {
    disk: { type: "string", multiple: true },
    "no-fencing": { type: "boolean" },
    lines: { type: "string", alias: "n", default: "50" },
  });
  expect([given.disk, given["no-fencing"], given.lines]).toEqual([["a", "b=c"], true, "5"]);
});
