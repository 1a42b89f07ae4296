import { decodeText, type Result } from "../../foundations/base/mod.ts";
import { endBySignal, errOut, promptOut, readBlocking } from "./io.ts";
import { printsJson, showHeldText } from "./result.ts";

/** The longest line that a terminal takes. */
const LINE_BYTES = 4096;

/** Whether somebody sees questions and can answer them. */
export function atTerminal(): boolean {
  return process.stdout.isTTY === true && process.stdin.isTTY === true;
}

/** Asks for a line; null when there is nobody to ask. Who wants JSON is a script, even at a terminal. */
export function ask(prompt: string): string | null {
  if (!atTerminal() || printsJson()) return null;
  return typedLine(prompt).toString();
}

/** Asks for a yes. Null if the user agrees, or else why the command does not go on. */
export function confirm(prompt: string): string | null {
  const answer = ask(prompt);
  if (answer === null) return "no question is asked without a terminal or with --json; add --yes";
  return /^y(es)?$/i.test(answer.trim()) ? null : "you did not answer yes";
}

/** Asks for a name or, `hidden`, a password; null when standard input is no terminal. */
export function askLogin(prompt: string, hidden: boolean): Result<string> | null {
  if (process.stdin.isTTY !== true) return null;
  return decodeText(hidden ? hiddenLine(prompt) : typedLine(prompt));
}

function hiddenLine(prompt: string): Buffer {
  Bun.spawnSync(["stty", "-echo"], { stdin: "inherit" });
  try {
    return typedLine(prompt);
  } finally {
    Bun.spawnSync(["stty", "echo"], { stdin: "inherit" });
    promptOut("\n");
  }
}

function typedLine(prompt: string): Buffer {
  showHeldText();
  promptOut(prompt);
  const line = Buffer.alloc(LINE_BYTES);
  const count = readBlocking(0, line);
  return line.subarray(0, line.includes("\n") ? count - 1 : count);
}

export function sayOnInterrupt(line: string): () => void {
  const interrupted = (): void => {
    errOut(`${line}\n`);
    endBySignal("SIGINT");
  };
  process.once("SIGINT", interrupted);
  return () => process.off("SIGINT", interrupted);
}
