import { basename } from "node:path";
import { isGiven, ToolError, type ToolRun } from "../../../internal/command-support/crm/mod.ts";
import { ExitCode, shellQuote, unhidden } from "../../../internal/foundations/base/mod.ts";
import { Element, Text } from "../../../internal/foundations/xml/mod.ts";

const LEAVE = "Press Ctrl+D to exit the crm_shadow shell";

/**
 * A tool cannot set a variable of the shell that called it, so it becomes a shell in which all tools
 * work on the copy. With `--batch`, or without $SHELL, it says what to type, beginning with `lead`.
 */
export function enterShadow(tool: ToolRun, name: string, lead: string): number {
  if (inShellOf(name)) return ExitCode.OK;
  const shell = process.env["SHELL"];
  if (shell === undefined || isGiven(tool.options, "batch")) {
    instruct(
      tool,
      `${lead}, enter the following into your shell:\n\texport CIB_shadow=${shellQuote(name)}`,
    );
    return ExitCode.OK;
  }
  const program = shell === "" ? null : Bun.which(shell);
  if (program !== null) {
    tool.output.info("Setting up shadow instance");
    instruct(tool, LEAVE);
    // Its start-up files would set another prompt.
    const words = basename(shell) === "bash" ? ["--norc", "--noprofile"] : [];
    process.execve?.(program, [shell, ...words], {
      ...unhidden(process.env),
      CIB_shadow: name,
      PS1: prompt(name),
    });
  }
  throw new ToolError(
    ExitCode.NOSUCH,
    `Failed to launch shell '${shell}': commands still go to the cluster until you enter 'export CIB_shadow=${shellQuote(name)}'`,
  );
}

/** After a copy was deleted that is still the one in use. */
export function tellHowToLeave(tool: ToolRun, name: string): void {
  if (process.env["CIB_shadow"] !== name) return;
  const unset = "Please remember to unset the CIB_shadow variable by entering the following into";
  instruct(tool, inShellOf(name) ? LEAVE : `${unset} your shell:\n\tunset CIB_shadow`);
}

function prompt(name: string): string {
  return `shadow[${name.slice(0, 40)}] # `;
}

function inShellOf(name: string): boolean {
  return process.env["CIB_shadow"] === name && process.env["PS1"] === prompt(name);
}

function instruct({ output }: ToolRun, text: string): void {
  output.info(text);
  output.add(new Element("instruction", {}, [new Text(text)]));
}
