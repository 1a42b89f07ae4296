import { IO_ERROR } from "./crash.ts";
import { errOut } from "./io.ts";
import { takeUnsaved } from "./unsaved.ts";
import { takeQuorumWarning } from "./without-quorum.ts";

/** Says, once, what a command has learnt about its changes on the way. Returns its final exit code. */
export function closeCommand(name: string, code: number): number {
  const warning = takeQuorumWarning();
  if (warning !== null) errOut(`${warning}\n`);
  const unsaved = takeUnsaved();
  if (unsaved === null) return code;
  errOut(`${name}: ${unsaved}\n`);
  return code || (name === "pcs" ? 1 : IO_ERROR);
}
