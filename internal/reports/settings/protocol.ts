/** What the nodes exchange for `muster sync`. No answer holds a file's content. */
import { z } from "zod";
import { Limits } from "../../foundations/base/mod.ts";
import { isPlainPath } from "./paths.ts";

const Path = z.string().max(4096).refine(isPlainPath, "is no plain absolute path");
/** A name, or a number that has none. */
const Account = z.string().min(1).max(256);

const Access = z.object({
  mode: z.number().int().min(0).max(0o7777),
  user: Account,
  group: Account,
});
export type Access = z.infer<typeof Access>;

const Listed = Access.extend({
  exact: z.string(),
  digest: z.string(),
  neutral: z.string().optional(),
  size: z.number(),
  modifiedMs: z.number(),
  link: z.string().optional(),
  isOnlyLink: z.boolean().optional(),
  isGenerated: z.boolean().optional(),
});
export type Listed = z.infer<typeof Listed>;

export const Listing = z.object({
  files: z.record(z.string(), Listed),
  /** An earlier sync has replaced files here, and was cut off before it had tried them. */
  isOpen: z.boolean(),
  /** The node has sent or got this service's settings, or a sync has found them equal. */
  wasSynced: z.boolean(),
});
export type Listing = z.infer<typeof Listing>;

const Change = z.object({
  path: Path,
  /** The exact digest that the receiver has listed; null if it had no such file. */
  expected: z.string().nullable(),
  /** Null removes it. */
  file: Access.extend({
    modifiedMs: z.number().min(0),
    /** In Base64. Without it, the file is only a link. */
    content: z.base64url().optional(),
    link: z
      .string()
      .min(1)
      .max(4096)
      .regex(/^[^\0]*$/)
      .optional(),
    /** SELinux's. */
    label: z.string().max(4096).optional(),
  })
    .refine(({ content, link }) => (content ?? link) !== undefined)
    .nullable(),
});
export type Change = z.infer<typeof Change>;

const Offer = z.object({
  changes: z.array(Change).max(2 * Limits.settingsFiles),
  /** The sender's folders above these files, for those that the receiver lacks. */
  folders: z.record(Path, Access),
  /** The sender's own names and addresses. */
  identity: z.array(z.string().min(1)).max(1_000),
});
export type Offer = z.infer<typeof Offer>;

/**
 * Why a node does not take a file. `foreign`: the service has no such place there. `uncounted`: the new settings
 * name a file that exists, and is not yet one of them. `changed`: something else is there than was listed.
 */
const Refusal = z.enum(["foreign", "uncounted", "changed", "no-account"]);
export type Refusal = z.infer<typeof Refusal>;

export const Previews = z.array(
  z.object({
    path: z.string(),
    refusal: Refusal.optional(),
    /** The receiver has this file already, although it did not list it. */
    isEqual: z.boolean().optional(),
    /** The receiver's own name or address would give way to the sender's. */
    isPersonal: z.boolean().optional(),
    /** The lines that go and come, without secrets. Absent for a file that is not shown. */
    lines: z.array(z.string()).optional(),
  }),
);
export type Preview = z.infer<typeof Previews>[number];

/** `write` replaces the files, and keeps the former ones at hand until `keep` or `put-back`. `join` sets `wasSynced`, as `keep` does. */
export const SyncStep = z.union([
  z.object({ step: z.enum(["list", "test", "join", "keep", "put-back"]) }),
  z.object({ step: z.enum(["preview", "write"]), offer: Offer }),
]);
export type SyncStep = z.infer<typeof SyncStep>;

/** `node` is the cluster's name for the node that is asked. */
export const SyncRequest = z.intersection(
  z.object({ node: z.string(), service: z.string() }),
  SyncStep,
);
export type SyncRequest = z.infer<typeof SyncRequest>;

/** The request as JSON, with the proof that root has made it. */
export const SignedRequest = z.object({ request: z.string(), proof: z.string() });
export type SignedRequest = z.infer<typeof SignedRequest>;
