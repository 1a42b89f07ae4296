import { expect, test } from "bun:test";
import { jsonFault } from "../../../../internal/foundations/base/mod.ts";

test.each([
  ["", "a value at line 1, column 1"],
  ['{\n  "a": 1,\n}', "a name in double quotes at line 3, column 1"],
  ['{"a" 1}', "':' at line 1, column 6"],
  ['{"a": [1, 2}', "',' or ']' at line 1, column 12"],
  ['{"a": "open}', "a value at line 1, column 7"],
  ["{} {}", "the end of the text at line 1, column 4"],
])("%j lacks %s", (text, expected) => {
  expect(jsonFault(text)).toBe(`expected ${expected}`);
});

test("no depth is too deep", () => {
  expect(jsonFault("[".repeat(100_000))).toBe("expected a value at line 1, column 100001");
});

test("it agrees with the runtime's parser on a text that lacks any one character", () => {
  const whole = '{"a": [1, -2.5e3, true, null, {}, []], "é\\n\\u00e9": {"b": "c"}}';
  for (let at = 0; at <= whole.length; at++) {
    const text = whole.slice(0, at) + whole.slice(at + 1);
    if (jsonFault(text) === null) expect(() => JSON.parse(text)).not.toThrow();
    else expect(() => JSON.parse(text)).toThrow();
  }
});
