import { readFileSync } from "node:fs";

/** The text of a file; empty if it cannot be read, as when its process has just ended. */
export function textOrEmpty(path: string, encoding: BufferEncoding = "utf8"): string {
  try {
    return readFileSync(path, encoding);
  } catch {
    return "";
  }
}
