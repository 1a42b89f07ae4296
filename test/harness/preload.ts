/** Runs before each test file. Tests call the commands' code directly, so they pass in the table as the executable does. */
import { commands } from "../../cmd/commands.ts";
import { useCommands } from "../../internal/command-support/program/command-table.ts";

useCommands(commands);
