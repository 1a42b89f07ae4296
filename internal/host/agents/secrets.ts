import { isUtf8 } from "node:buffer";
import { createHash } from "node:crypto";
import { join } from "node:path";
import { withoutInstance } from "../../foundations/base/mod.ts";
import type { SpawnResult } from "../../foundations/ports/mod.ts";
import { readRegular } from "../files/regular-file.ts";
import { underRoot } from "../os/paths.ts";

/** Stands in the CIB for a value that only the nodes have (cibsecret). */
export const SECRET = "lrm://";
export const SECRETS_FOLDER = "/var/lib/pacemaker/lrm/secrets";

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
    if (env[name] !== SECRET) continue;
    const parameter = name.replace(/^OCF_RESKEY_/, "");
    const bytes = secret(resource, parameter, faults);
    // The runtime puts nothing else into an environment.
    if (isUtf8(bytes)) value[name] = bytes.toString();
    else faults.push(unusable(resource, parameter, "it is not UTF-8; give it a value that is"));
  }
  return { value, faults };
}

/** The same for a fence agent's input, a `NAME=VALUE` on each line. */
export function inputWithSecrets(device: string, input: string): WithSecrets<Buffer<ArrayBuffer>> {
  const faults: string[] = [];
  const parts = input.split(/(\n)/).flatMap((line) => {
    const name = line.split("=", 1)[0]!;
    if (line !== `${name}=${SECRET}`) return [Buffer.from(line)];
    const bytes = secret(device, name, faults);
    // A second line would be another option.
    const end = bytes.indexOf("\n");
    return [Buffer.from(`${name}=`), end < 0 ? bytes : bytes.subarray(0, end)];
  });
  return { value: Buffer.concat(parts), faults };
}

function secret(resource: string, name: string, faults: string[]): Buffer {
  // The instances of a clone share the secrets of their primitive, unless they have their own.
  const owners = new Set([resource, withoutInstance(resource)]);
  let why = "";
  for (const owner of owners) {
    try {
      return readSecret(owner, name);
    } catch (error) {
      why = (error as Error).message;
    }
  }
  faults.push(unusable(resource, name, why));
  return Buffer.from(SECRET);
}

function unusable(resource: string, name: string, why: string): string {
  return `The secret '${name}' of ${resource} cannot be used: ${why}`;
}

/** What the file beside a secret holds. */
export function sumOf(secret: Buffer): string {
  return createHash("md5").update(secret).digest("hex");
}

/** Throws when it is missing or does not match its sum. */
export function readSecret(resource: string, name: string): Buffer {
  if (`${resource}${name}`.includes("/")) throw new Error("its name is not a valid file name");
  const path = join(underRoot(SECRETS_FOLDER), resource, name);
  // Byte for byte: a secret has no encoding.
  const text = readRegular(path).toString("latin1");
  const sum = readRegular(`${path}.sign`).toString().trim().toLowerCase();
  // The original reads the first line alone, without the blanks at its end.
  const readings = [text.replace(/\n+$/, ""), text.split("\n", 1)[0]!.replace(/[ \t-\r]+$/, "")];
  const value = readings
    .map((each) => Buffer.from(each, "latin1"))
    .find((each) => sumOf(each) === sum);
  if (value === undefined) throw new Error(`${path} does not match the sum in ${name}.sign`);
  return value;
}
