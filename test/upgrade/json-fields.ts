/** `json-0.3.0` holds what that release printed in a sandbox after the loss of a node, with the lists of events shortened. */
import { readFileSync } from "node:fs";

/** Their keys are the names of attributes and nodes. */
const RECORDS = ["attributes", "failCounts"];

function fieldsOf(value: unknown, path = ""): string[] {
  if (Array.isArray(value)) return value.flatMap((item) => fieldsOf(item, `${path}[]`));
  if (typeof value !== "object" || value === null) return [];
  return Object.entries(value).flatMap(([name, inner]) => [
    `${path}.${name}`,
    ...(inner === null ? [] : [`${path}.${name}: ${typeof inner}`]),
    ...(RECORDS.includes(name) ? [] : fieldsOf(inner, `${path}.${name}`)),
  ]);
}

/** The fields of `old` that `now` lacks, or has with another type. */
export function fieldsLostSince(old: unknown, now: unknown): string[] {
  return [...new Set(fieldsOf(old)).difference(new Set(fieldsOf(now)))];
}

/** The same for the recorded output of that name. */
export function lostFields(output: string, now: unknown): string[] {
  const old = JSON.parse(readFileSync(`${import.meta.dir}/json-0.3.0/${output}.json`, "utf8"));
  return fieldsLostSince(old, now);
}
