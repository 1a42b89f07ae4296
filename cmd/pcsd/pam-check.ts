import { readStdin } from "../../internal/command-support/program/mod.ts";
import { checkPassword } from "../../internal/host/pcsd/mod.ts";

const INPUT_BYTES_MAX = 4096;

/**
 * `muster pam-check SERVICE USER`, password on standard input: exit code 0 when it is right. A
 * process of its own, because PAM blocks for seconds and may load anything. With the further word
 * `account`, it only checks that the account may be used.
 */
export function main(argv: string[]): number {
  const [service, user, only] = argv;
  const password = readStdin(INPUT_BYTES_MAX);
  if (service === undefined || user === undefined || password === null) return 2;
  // A library that the system lacks is looked for in the current folder by the runtime.
  process.chdir("/");
  return checkPassword(service, user, only === "account" ? null : password) ? 0 : 1;
}
