import { userInfo } from "node:os";

/** In whose name this command changes a file: pcsd's caller, or whoever has run it with or without sudo. */
export function author(): string {
  const { env } = process;
  return (
    env["CIB_user"] || env["SUDO_USER"] || (process.getuid?.() === 0 ? "root" : userInfo().username)
  );
}
