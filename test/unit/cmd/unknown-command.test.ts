import { expect, test } from "bun:test";
import { unknownCommand } from "../../../cmd/unknown-command.ts";

test.each([
  ["failover web node2", "muster move web node2"],
  ["disable web --wait", "muster stop web --wait"],
  ["drain", "muster standby NODE"],
  ["stanby node1", "muster standby node1"],
  ["explain a;b", "pcs resource explain 'a;b'"],
  ["resource config web", "pcs resource config web"],
  ["stauts --json", "muster status --json"],
  ["log web", "muster logs web"],
])("muster %s names the command that was meant", (line, meant) => {
  const [word, ...rest] = line.split(" ");
  expect(unknownCommand(word!, rest).split("\n")[1]).toBe(`    ${meant}`);
});

test.each(["frobnicate", "constructor", "rolling-workers"])("nothing is guessed for %s", (word) => {
  expect(unknownCommand(word, [])).toBe(
    `muster: unknown command '${word}'. See 'muster --help'.\n`,
  );
});
