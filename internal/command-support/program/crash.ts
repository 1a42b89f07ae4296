/** What is said of an exception that nobody caught: a defect of ours. */

import { VERSION } from "../../foundations/base/mod.ts";
import { errnoText } from "../../host/os/mod.ts";

import { lacksExecutableMemory } from "./file-errors.ts";

import { errOut } from "./io.ts";

/** crm_exit_t's SOFTWARE. The units restart a daemon that ends with it. */
const INTERNAL_ERROR = 70;
/** crm_exit_t's IOERR. */
export const IO_ERROR = 74;

/** crm_exit_t's OSERR. */
const OS_ERROR = 71;

const NO_EXECUTABLE_MEMORY =
  "This process may not have writable and executable memory, which muster needs. Remove " +
  "MemoryDenyWriteExecute= from its systemd unit, or allow execmem in its SELinux domain.";

/** One line for who can run the command again, else the whole report. Returns the exit code. */
export function reportDefect(name: string, error: unknown, repeatable: boolean): number {
  if (lacksExecutableMemory(error)) {
    errOut(`${name}: ${NO_EXECUTABLE_MEMORY}\n`);
    return OS_ERROR;
  }
  const errno = (error as NodeJS.ErrnoException | null)?.code ?? "";
  if (repeatable && ["ENOSPC", "EROFS"].includes(errno)) {
    errOut(`${name}: Could not write: ${errnoText(errno)}\n`);
    return IO_ERROR;
  }
  const { message, stack } = error instanceof Error ? error : new Error(String(error));
  if (repeatable && process.env["MUSTER_TRACE"] === undefined) {
    errOut(`${name}: internal error: ${message} (MUSTER_TRACE=1 shows where)\n`);
  } else {
    errOut(`${name}: internal error: ${message}\n`);
    errOut(`This is a defect of muster ${VERSION}. The report for its maintainers:\n${stack}\n`);
  }
  return INTERNAL_ERROR;
}

/** For exceptions in timers and callbacks, unless the command listens for them itself. */
export function reportUncaught(name: string): void {
  for (const event of ["uncaughtException", "unhandledRejection"]) {
    process.on(event, (error: unknown) => {
      if (process.listenerCount(event) === 1) process.exit(reportDefect(name, error, false));
    });
  }
}
