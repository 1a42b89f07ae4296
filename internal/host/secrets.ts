import { createHash } from "node:crypto";
import { join } from "node:path";
import type { SpawnResult } from "../ports/mod.ts";
import { underRoot } from "./paths.ts";
import { readRegular } from "./regular-file.ts";

/** Stands in the CIB for a value that only the nodes have (cibsecret). */
const SECRET = "lrm://";
const FOLDER = "/var/lib/pacemaker/lrm/secrets";

/** What a run by hand ends with, as the original's: OCF's "invalid parameter". */
export const NO_SECRETS: SpawnResult = {
  outcome: "exited",
  code: 2,
  stdout: "",
  stderr: "",
  error: "Unable to load CIB secrets",
  runMs: 0,
};

export interface WithSecrets<T> {
  /** With every secret that could be read. */
  value: T;
  /** Why each of the others could not. */
  faults: string[];
}

/** An OCF agent's environment, with what the CIB keeps out. */
export function environmentWithSecrets(
  env: Record<string, string>,
): WithSecrets<Record<string, string>> {
  const resource = env["OCF_RESOURCE_INSTANCE"] ?? "";
  const faults: string[] = [];
  const value = { ...env };
  for (const name of Object.keys(env)) {
    if (env[name] === SECRET)
      value[name] = secret(resource, name.replace(/^OCF_RESKEY_/, ""), faults);
  }
  return { value, faults };
}

/** The same for a fence agent's input, a `NAME=VALUE` on each line. */
export function inputWithSecrets(device: string, input: string): WithSecrets<string> {
  const faults: string[] = [];
  const lines = input.split("\n").map((line) => {
    const name = line.split("=", 1)[0]!;
    if (line !== `${name}=${SECRET}`) return line;
    // A second line would be another option.
    return `${name}=${secret(device, name, faults).split("\n", 1)[0]}`;
  });
  return { value: lines.join("\n"), faults };
}

function secret(resource: string, name: string, faults: string[]): string {
  // The instances of a clone share the secrets of their primitive, unless they have their own.
  const owners = new Set([resource, resource.replace(/:\d+$/, "")]);
  let why = "";
  for (const owner of owners) {
    try {
      return readSecret(owner, name);
    } catch (error) {
      why = (error as Error).message;
    }
  }
  faults.push(`The secret '${name}' of ${resource} cannot be used: ${why}`);
  return SECRET;
}

function readSecret(resource: string, name: string): string {
  if (`${resource}${name}`.includes("/")) throw new Error("its name is no file's");
  const path = join(underRoot(FOLDER), resource, name);
  const text = readRegular(path).toString();
  const sum = readRegular(`${path}.sign`).toString().trim().toLowerCase();
  // The original reads the first line alone, without the blanks at its end.
  const readings = [text.replace(/\n+$/, ""), text.split("\n", 1)[0]!.trimEnd()];
  const value = readings.find((each) => createHash("md5").update(each).digest("hex") === sum);
  if (value === undefined) throw new Error(`${path} does not match the sum in ${name}.sign`);
  return value;
}
