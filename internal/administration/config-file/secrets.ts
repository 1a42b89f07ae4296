/** Secret values stand in the file as references to an environment variable or to a file. */
import { err, ok, type Result } from "../../foundations/base/mod.ts";
import type { Element } from "../../foundations/xml/mod.ts";
import type { Mapping } from "./format/data.ts";

/** Where the values of references come from. */
export interface SecretSource {
  variable(name: string): string | null;
  /** `beside` is the name of the file that has the reference. */
  file(path: string, beside: string): Result<string>;
}

/** Whether the value of a setting must not be shown. */
export type SecretTest = (name: string, value: string) => boolean;

/** Names a variable for each secret of an export, and remembers the value that it stands for. */
export class SecretVariables {
  readonly values = new Map<string, string>();

  reference(owner: Element, name: string, value: string): Mapping {
    const ownerName = owner.get("uname") ?? (owner.name === "op" ? owner.get("name") : null);
    const resource = owner.name === "op" || owner.name === "recipient" ? idAbove(owner) : "";
    const words = [
      resource,
      ownerName ?? (resource === "" ? owner.id || idAbove(owner) : ""),
      name,
    ];
    const stem = ["MUSTER_SECRET", ...words.filter((word) => word !== "")]
      .join("_")
      .replace(/\W/g, "_")
      .toUpperCase();
    let env = stem;
    for (let n = 2; this.values.has(env); n++) env = `${stem}_${n}`;
    this.values.set(env, value);
    return { env };
  }
}

function idAbove({ parent }: Element): string {
  return parent === null ? "" : parent.id || idAbove(parent);
}

/**
 * The value of a reference. A variable that the export named and that is not set stands for the
 * value that the cluster has, so a fresh export can be applied without knowing any secret.
 */
export function resolveSecret(
  { env, file }: Mapping,
  source: SecretSource,
  current: SecretVariables,
  beside: string,
): Result<string> {
  if (typeof file === "string") {
    const text = source.file(file, beside);
    if (!text.ok) return err(`cannot read the secret in '${file}': ${text.error}`);
    const value = text.value.replace(/\r?\n$/, "");
    return value === "" ? err(`the file '${file}' is empty`) : ok(value);
  }
  const name = String(env);
  const value = source.variable(name) ?? current.values.get(name);
  if (value === undefined)
    return err(`the variable ${name} is not set; set it to the secret value`);
  return value === "" ? err(`the variable ${name} is empty`) : ok(value);
}
