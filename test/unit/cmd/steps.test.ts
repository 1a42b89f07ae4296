import { expect, test } from "bun:test";
import { commands, ownNames } from "../../../cmd/commands.ts";
import { DAILY_COMMANDS } from "../../../internal/administration/daily/mod.ts";

test("each of muster's own commands declares the steps for which it asks the gate", () => {
  expect(ownNames().filter((name) => commands[name]!.steps === undefined)).toEqual([]);
});

test("each daily command is a command that gives an order", () => {
  for (const name of Object.keys(DAILY_COMMANDS)) expect(commands[name]!.steps).toEqual(["order"]);
});
