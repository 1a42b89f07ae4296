import type { Resource } from "../../../engine/scheduler/mod.ts";
import type { ShowOptions } from "../options.ts";

/** ` (DESCRIPTION)` when asked for. */
export function descriptionSuffix(resource: Resource, options: ShowOptions): string {
  const text = options.description === true ? resource.xml.get("description") : null;
  return text === null ? "" : ` (${text})`;
}
