import { expect, test } from "bun:test";
import { unknownCommand } from "../../../cmd/unknown-command.ts";

test.each([
  ["move web node2", "pcs resource move web node2"],
  ["restart web", "pcs resource restart web"],
  ["stop web --wait", "pcs resource disable web --wait"],
  ["standby", "pcs node standby NODE"],
  ["stanby node1", "pcs node standby node1"],
  ["explain a;b", "pcs resource explain 'a;b'"],
  ["resource config web", "pcs resource config web"],
  ["stauts --json", "muster status --json"],
  ["log web", "muster logs web"],
])("muster %s names the command that was meant", (line, meant) => {
  const [word, ...rest] = line.split(" ");
  expect(unknownCommand(word!, rest).split("\n")[1]).toBe(`    ${meant}`);
});

test("a word that may mean a node names that command too", () => {
  expect(unknownCommand("stop", ["node1"])).toContain("pcs cluster stop NODE");
});

test.each(["frobnicate", "constructor", "rolling-workers"])("nothing is guessed for %s", (word) => {
  expect(unknownCommand(word, [])).toBe(
    `muster: unknown command '${word}'. See 'muster --help'.\n`,
  );
});
