/** What both directions of the proxy have to know of Pacemaker's local protocols. */
import type { AttributeUpdateCall, CibCall } from "../../tools/local.ts";

export const IpcFlag = { proxied: 256, response: 512 } as const;

export const CibOption = {
  xpath: 2,
  multiple: 4,
  allowCreate: 8,
  discardReply: 16,
  noChildren: 32,
  nodePath: 64,
  dryRun: 512,
  scoreUpdate: 2048,
  synchronous: 4096,
} as const;

/** The options that a {@link CibCall} has under the same name. */
export const CIB_FLAGS = ["allowCreate", "noChildren", "nodePath", "scoreUpdate"] as const;

export const CIB_OPERATIONS = {
  query: "cib_query",
  create: "cib_create",
  modify: "cib_modify",
  delete: "cib_delete",
  replace: "cib_replace",
  erase: "cib_erase",
  bump: "cib_bump",
  apply_patch: "cib_apply_diff",
  upgrade: "cib_upgrade",
} satisfies Record<Exclude<CibCall["operation"], "delete_all">, string>;

export const ATTRIBUTE_TASKS = {
  update: "update",
  both: "update-both",
  delay: "update-delay",
  refresh: "refresh",
} satisfies Record<NonNullable<AttributeUpdateCall["kind"]>, string>;

export const FenceOption = {
  selfFencing: 2,
  confirm: 8,
  synchronous: 4096,
  cleanUp: 1 << 19,
} as const;

export const FenceState = { pending: 1, success: 2, failed: 4 } as const;

/** Our word for one of Pacemaker's. */
export function ownWord<K extends string>(table: Record<K, unknown>, word: unknown): K | undefined {
  return (Object.keys(table) as K[]).find((key) => table[key] === word);
}
