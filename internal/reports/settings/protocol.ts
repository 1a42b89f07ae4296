/** What the nodes exchange for `muster sync`. No answer holds a file's content. What 0.7.0 lacks is optional. */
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
  /** Its entries, with the names of their accounts; empty if it has none. */
  acl: z.string().max(65_536).optional(),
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

/** A node that has missed more versions of a file than these has a conflict. */
export const LONGEST_LINEAGE = 100;

/** One file in a node's base; see `base.ts`. */
const Mark = z.object({
  /** Null if it was removed. */
  state: z.string().max(64).nullable(),
  /** The id of this version, and then those of the versions that it has replaced. */
  lineage: z.array(z.string().max(64)).min(1).max(LONGEST_LINEAGE),
});
export type Mark = z.infer<typeof Mark>;

const Base = z.record(Path, Mark);
export type Base = z.infer<typeof Base>;

/** A later sync has a higher number. The ids of the versions that it brings begin with its own. */
const Sync = z.object({ id: z.string().max(16), number: z.number() });
export type Sync = z.infer<typeof Sync>;

/** What a node is to remember. `sync` is null if no node gets a file, and only the sender has `sent`. */
const Note = z.object({ sync: Sync.nullable(), marks: Base, sent: z.array(Path).optional() });
export type Note = z.infer<typeof Note>;

export const Listing = z.object({
  files: z.record(z.string(), Listed),
  /** An earlier sync has replaced files here, and was cut off before it had tried them. */
  isOpen: z.boolean(),
  /** The node has sent or got this service's settings, or a sync has found them equal. */
  wasSynced: z.boolean(),
  history: z
    .object({
      /** Null before the node's first sync. */
      base: Base.nullable(),
      /** `isOpen`: it has failed, or was cut off. */
      last: Sync.extend({ isOpen: z.boolean(), isTakenBack: z.boolean() }).optional(),
    })
    .optional(),
  /** The resources whose last start here has read today's files. */
  inUse: z.array(z.string()).optional(),
  /** The files that are mounted singly, as into a container. */
  bound: z.array(z.string()).optional(),
  /** Those that were asked about, and exist. */
  folders: z.record(z.string(), Access).optional(),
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
    /** It is only a link, and leads to something on the sender's own disk. */
    needsTarget: z.boolean().optional(),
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
 * `dangling`: it is a link that would lead nowhere.
 */
const Refusal = z.enum(["foreign", "uncounted", "changed", "no-account", "dangling"]);
export type Refusal = z.infer<typeof Refusal>;

export const Previews = z.array(
  z.object({
    path: z.string(),
    refusal: Refusal.optional(),
    /** The receiver has this file already, although it did not list it. */
    isEqual: z.boolean().optional(),
    /** The receiver's own name or address would give way to the sender's. */
    isPersonal: z.boolean().optional(),
    /** It would go, with nothing of the sender's in its place. */
    losesIdentity: z.boolean().optional(),
    /** The lines that go and come, without secrets. Absent for a file that is not shown. */
    lines: z.array(z.string()).optional(),
  }),
);
export type Preview = z.infer<typeof Previews>[number];

/** The resources that neither a start nor a test has shown to work there. `reason` is why their test could not. */
export const Trial = z.object({
  untried: z.array(z.object({ resource: z.string(), reason: z.string().optional() })),
});
export type Trial = z.infer<typeof Trial>;

export const WayBack = z.object({
  changes: z.array(
    z.object({
      path: z.string(),
      action: z.enum(["add", "replace", "remove"]),
      /** Somebody has changed it since the sync. */
      isEdited: z.boolean(),
    }),
  ),
  /** The files whose former version the node no longer has. */
  notKept: z.array(z.string()),
});
export type WayBack = z.infer<typeof WayBack>;

/**
 * `write` and `back` replace files, and keep the former ones at hand until `keep` or `put-back`. `join` is for a node
 * that gets no file, and `give-up` tells it that no node has kept any. `back` is about the sync with this `id`, and replaces no edit but those in `edited`.
 */
export const SyncStep = z.union([
  z.object({ step: z.enum(["test", "keep", "put-back", "give-up"]) }),
  z.object({ step: z.literal("list"), folders: z.array(Path).optional() }),
  z.object({ step: z.literal("join"), note: Note.optional() }),
  z.object({ step: z.enum(["preview", "write"]), offer: Offer, note: Note.optional() }),
  z.object({
    step: z.enum(["preview-back", "back"]),
    id: z.string(),
    edited: z.array(Path).optional(),
  }),
]);
export type SyncStep = z.infer<typeof SyncStep>;

/** `node` is the cluster's name for the node that is asked. `draft` is the CIB, for a service that `muster apply` has yet to create. */
export const SyncRequest = z.intersection(
  z.object({ node: z.string(), service: z.string(), draft: z.string().optional() }),
  SyncStep,
);
export type SyncRequest = z.infer<typeof SyncRequest>;

/** The request as JSON, with the proof that root has made it. */
export const SignedRequest = z.object({ request: z.string(), proof: z.string() });
export type SignedRequest = z.infer<typeof SignedRequest>;
