import { err, ok, type Result } from "../../../foundations/base/mod.ts";
import {
  applyCibRequest,
  authorizeChange,
  type CibCheck,
  CibFailures,
  type CibRequest,
  isPrivileged,
  refuseLongParameters,
  upgradeCib,
  validateCib,
} from "../../../foundations/cib/mod.ts";
import { hideSecretsInChanges } from "../../../foundations/secrets/mod.ts";
import type { Element } from "../../../foundations/xml/mod.ts";
import type { ClusterCopy } from "../../../reports/forecast/mod.ts";
import type { PcsEnvironment } from "../frame/environment.ts";
import { localNow } from "../frame/local-time.ts";
import { quorumText } from "../quorum/votes.ts";
import { changeLines } from "./changes.ts";
import { copyCluster } from "./copy.ts";
import { rejoin } from "./rejoin.ts";

export interface ChangedFile {
  path: string;
  before: string;
  after: string;
}

/** What a verb does while it is tried out: to a copy of the cluster, and beside it. */
export class Trial {
  /** The real one. Only what looks is let through to it. */
  readonly env: PcsEnvironment;
  readonly files: ChangedFile[] = [];
  /** What would be done besides, in order. */
  readonly effects = new Set<string>();
  readonly unknowns = new Set<string>();
  /** The nodes whose pcsd would be asked to do something. */
  readonly commanded = new Set<string>();
  /** The copy, once something was done to it. */
  changed: ClusterCopy | null = null;
  #copy: Promise<Result<ClusterCopy, string>> | null = null;
  #first: Element | null = null;
  /** The CIB after the first change of its configuration. */
  #firstChanged: Element | null = null;

  /** Without `copy`, one is made of the cluster when it is first needed. */
  constructor(env: PcsEnvironment, copy?: ClusterCopy) {
    this.env = env;
    if (copy !== undefined) this.#copy = Promise.resolve(ok(copy));
  }

  get hasActed(): boolean {
    return this.changed !== null || this.files.length + this.effects.size > 0;
  }

  copy(): Promise<Result<ClusterCopy, string>> {
    this.#copy ??= this.#makeCopy();
    return this.#copy;
  }

  /** Lets something happen to the copy. */
  async happen(event: (copy: ClusterCopy) => void): Promise<void> {
    const copy = await this.copy();
    if (!copy.ok) {
      this.unknowns.add("What the cluster does then: its state cannot be read on this machine.");
      return;
    }
    this.changed = copy.value;
    this.doubtRights();
    event(copy.value);
  }

  /** For what is done beside the configuration, of which only the daemons judge the rights. */
  doubtRights(): void {
    const user = this.env.caller()?.user;
    if (user !== undefined && !isPrivileged(user))
      this.unknowns.add(`Whether ${user} has the right to do this.`);
  }

  /** A request to the copy's CIB, judged as the cluster judges it. */
  request(copy: ClusterCopy, request: CibRequest): ReturnType<typeof applyCibRequest> {
    const caller = request.operation === "query" ? null : this.#judgedCaller(copy.cib);
    const rules = { validate, upgrade: upgradeCib, authorize: authorizeChange };
    const applied = applyCibRequest(copy.cib, { ...request, ...caller }, rules);
    if (!applied.ok || !applied.value.changed) return applied;
    const cib = applied.value.cib.clone();
    const pushes = request.operation === "replace" || request.operation === "apply_patch";
    if (pushes && isOnCluster(this.env)) rejoin(copy.cib, cib);
    this.store(copy, cib);
    return applied;
  }

  store(copy: ClusterCopy, cib: Element): void {
    copy.cib = cib;
    this.changed = copy;
    if (
      this.#firstChanged === null &&
      this.#first !== null &&
      changeLines(this.#first, cib).length > 0
    )
      this.#firstChanged = cib.clone();
  }

  /** How the configuration differs in the end; if it does not, how it did in between. */
  async configurationLines(): Promise<string[]> {
    const lasting = await this.#linesTo(this.changed?.cib ?? null);
    if (lasting.length > 0 || this.#firstChanged === null) return lasting;
    return [...(await this.#linesTo(this.#firstChanged)), "(undone before the command ends)"];
  }

  async #linesTo(cib: Element | null): Promise<string[]> {
    if (this.#first === null || cib === null) return [];
    const lines = changeLines(this.#first, cib);
    const described = lines.length > 0 ? await this.env.describeChange?.(this.#first, cib) : [];
    return described?.length
      ? described
      : hideSecretsInChanges(lines, [this.#first, cib], this.env.agents);
  }

  #judgedCaller(cib: Element): ReturnType<PcsEnvironment["caller"]> {
    const caller = this.env.caller();
    if (caller === null || isPrivileged(caller.user)) return null;
    if (cib.first("configuration")?.first("acls") != null) return caller;
    this.unknowns.add(`Whether ACLs that ${caller.user} cannot read refuse the change.`);
    return null;
  }

  async #makeCopy(): Promise<Result<ClusterCopy, string>> {
    const { env } = this;
    const read = await env.cib.read();
    if (!read.ok) return err(read.error);
    this.#first = read.value;
    const votes = isOnCluster(env) ? await quorumText((argv) => env.tool(argv)) : "";
    return ok(copyCluster(read.value, localNow(env), votes));
  }
}

export function isOnCluster({ cib }: PcsEnvironment): boolean {
  return cib.live && cib.standIn !== true;
}

/** What ACLs leave of a CIB need not fit the schema: then the change is not to blame. */
const validate: CibCheck = (cib, before) =>
  validateCib(cib) !== null && validateCib(before) === null
    ? CibFailures.schemaValidation
    : refuseLongParameters(cib, before);
