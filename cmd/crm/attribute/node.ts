import { callerVariable } from "../../../internal/command-support/program/mod.ts";

/** The node named, or the one an agent runs for; null for the engine's own. */
export function attributeNode(given: string | null): string | null {
  if (given !== null && given !== "" && given !== "auto" && given !== "localhost") return given;
  const target = callerVariable("OCF_RESKEY_CRM_meta_container_attribute_target");
  const physical = callerVariable("OCF_RESKEY_CRM_meta_physical_host");
  if (target?.toLowerCase() === "host" && physical !== undefined) return physical;
  return callerVariable("OCF_RESKEY_CRM_meta_on_node") || null;
}
