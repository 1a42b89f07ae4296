import { expect, test } from "bun:test";
import { escapeText } from "../../../../internal/foundations/xml/mod.ts";

test("an agent's coloured output becomes well-formed text", () => {
  expect(escapeText("\x1b[31m<red>\0\t\n")).toBe("\ufffd[31m&lt;red&gt;\ufffd\t\n");
});
