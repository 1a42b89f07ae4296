import { remoteRefusal } from "../../internal/command-support/crm/mod.ts";
import { errOut, UsageError } from "../../internal/command-support/program/mod.ts";
import { printable } from "../../internal/foundations/base/mod.ts";

/** Prints lines on standard error. They may quote a file, so control characters are written out. */
export function complain(...lines: string[]): void {
  for (const line of lines.flatMap((text) => text.split("\n"))) errOut(`${printable(line)}\n`);
}

/** These commands work on this node's cluster or on a file, never through `CIB_server`. */
export function refuseRemoteCib(): void {
  const refusal = remoteRefusal();
  if (refusal !== null) throw new UsageError(refusal);
}
