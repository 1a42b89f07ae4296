import { errnoOf, errnoText } from "../../host/os/mod.ts";

const ERRNO: Record<string, number> = {
  ENOENT: 2,
  EACCES: 13,
  ENOTDIR: 20,
  EISDIR: 21,
  ENOSPC: 28,
  EROFS: 30,
};

/** The runtime generates code for each call of the C library, such as the one that locks a file. */
export function lacksExecutableMemory(error: unknown): boolean {
  return error instanceof Error && error.message.includes("requires the JIT");
}

/** `No such file or directory`: what went wrong with a file. Rethrows what is no fault of the file. */
export function fileErrorText(error: unknown): string {
  if (lacksExecutableMemory(error)) throw error;
  return errnoText(errnoOf(error)) ?? String((error as Error).message);
}

/** The same with number and path, as Python prints it. */
export function numberedFileError(error: unknown, path: string): string {
  return `[Errno ${ERRNO[errnoOf(error)] ?? 5}] ${fileErrorText(error)}: '${path}'`;
}
