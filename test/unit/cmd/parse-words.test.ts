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
