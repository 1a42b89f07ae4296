import {
  connectsToRemote,
  isGuest,
  namesOf,
  promisedWatchdogs,
  type RuleInput,
} from "../../../foundations/cib/mod.ts";
import type { Element } from "../../../foundations/xml/mod.ts";
import { type CibChange, findNodeState } from "../../controller/mod.ts";
import { STARTS } from "../history/running-parameters.ts";
import { linkAddress } from "./link.ts";
import { PROTOCOL_VERSION } from "./lrmd/messages.ts";
import { LrmdRequests } from "./lrmd/requests.ts";
import type { Attempt, RemoteOutput } from "./output.ts";
import type { RemoteProtocol } from "./session.ts";
import { isKnownDown, presenceChanges } from "./state.ts";
import { configuredParameters } from "./takeover.ts";

const KNOCK_MS = 10_000;
const BRIEF_START_MS = 6_000;
/** The second finds a daemon that was only restarted. */
const BRIEF_ATTEMPTS = 2;
const KNOCK = "knock:";

export interface AbsentOptions {
  /** Of this node. */
  uuid: string;
  /** PCMK_remote_port: for connections that name none. */
  port?: string | undefined;
  cib(): Element;
  change(changes: CibChange[], reason: "state"): void;
  /** A rule may choose another address for each driver. */
  ruleInput(): RuleInput;
  hasFenceDevice(node: string): boolean;
  /** Forgets that a connection failed to start here: the cluster tries it again. */
  clearFailedStart(node: string): void;
}

/**
 * Remote nodes whose connection failed to start or arrive here, which bars it from this node. Each is
 * knocked at, with a greeting that drives nothing, until its daemon is back.
 */
export class AbsentNodes {
  readonly #options: AbsentOptions;
  readonly #output: RemoteOutput;
  /** By the id of their connection. */
  readonly #knocks = new Map<string, Attempt>();

  constructor(options: AbsentOptions, output: RemoteOutput) {
    this.#options = options;
    this.#output = output;
  }

  /**
   * How long and how often a start tries. Services wait for it, so it is brief for a node that is down. One with a
   * watchdog gets the time of its promise: by then it has stopped its services or has been reset, so waiting saves nothing.
   */
  patience(name: string, timeoutMs: number, onFail = "restart"): { ms: number; attempts: number } {
    const cib = this.#options.cib();
    // Its failure must harm nobody else.
    if (!this.#isKnockedAt(name) || onFail.toLowerCase() !== "restart" || isColocated(cib, name))
      return { ms: timeoutMs, attempts: Infinity };
    if (isKnownDown(findNodeState(cib, name)))
      return { ms: Math.min(timeoutMs, BRIEF_START_MS), attempts: BRIEF_ATTEMPTS };
    // A device would cut the power of a node that is only slow to boot.
    const promisedMs = this.#options.hasFenceDevice(name) ? 0 : promisedWatchdogs(cib).get(name);
    return { ms: Math.min(timeoutMs, promisedMs || Infinity), attempts: Infinity };
  }

  /** A try to connect has failed. */
  missed(name: string): void {
    this.#notePresence(name, false);
    this.#expect(name);
  }

  #notePresence(name: string, answered: boolean): void {
    const changes = presenceChanges(this.#options.cib(), name, answered);
    if (changes.length > 0) this.#options.change(changes, "state");
  }

  #expect(name: string): void {
    this.#output.setTimer(KNOCK + name, KNOCK_MS);
  }

  /** Those that an engine before this one has missed. */
  recall(): void {
    for (const name of this.#barred()) this.#expect(name);
  }

  /** `inUse`: a later start is under way or has succeeded. Its history must stay until it has ended. */
  knock(name: string, inUse: boolean): void {
    const id = KNOCK + name;
    if (!this.#isKnockedAt(name) || !this.#barred().includes(name)) {
      this.#knocks.delete(id);
      return;
    }
    if (inUse) return this.#expect(name);
    const address = linkAddress(name, this.#parameters(name), this.#options.port);
    this.#knocks.set(id, { name, address, obstacle: this.#knocks.get(id)?.obstacle ?? "" });
    this.#output.close({ id });
    this.#output.connect({ id, address });
    this.#expect(name);
  }

  /** A connection that belongs to no link came about. */
  opened(id: string, protocol: RemoteProtocol): void {
    if (!id.startsWith(KNOCK) || protocol === "sealed") return this.answered(id);
    // In TLS 1.3 a daemon refuses our certificate only after our side of the handshake is done.
    const visitor = { lrmd_clientname: "muster-knock", lrmd_protocol_version: PROTOCOL_VERSION };
    new LrmdRequests((payload) => this.#output.write({ id }, payload)).send("register", visitor);
  }

  closed(id: string, reason: string): void {
    const knock = this.#knocks.get(id);
    if (knock !== undefined) this.#output.hindered(knock, reason);
  }

  /** The daemon has let such a connection in. */
  answered(id: string): void {
    this.#output.close({ id });
    if (!id.startsWith(KNOCK)) return;
    const name = id.slice(KNOCK.length);
    this.#output.log(
      "notice",
      `Remote node ${name} answers again: clearing the failed start of its connection`,
    );
    this.#notePresence(name, true);
    this.#options.clearFailedStart(name);
  }

  /** A guest comes back with its container, and an interval is the administrator's own rule. */
  #isKnockedAt(name: string): boolean {
    if (isGuest(this.#options.cib(), name)) return false;
    return !/[1-9]/.test(this.#parameters(name)["reconnect_interval"] ?? "");
  }

  #parameters(name: string): Record<string, string> {
    return configuredParameters(this.#options.cib(), name, this.#options.ruleInput());
  }

  /** The history has a failure sooner than its count; the count outlives an engine. */
  #barred(): string[] {
    const cib = this.#options.cib();
    const state = findNodeState(cib, this.#options.uuid);
    const counted = (state?.descendants("nvpair") ?? []).map((pair) =>
      /^fail-count-(.+)#start_0$/.exec(pair.get("name") ?? ""),
    );
    const recorded = (state?.descendants("lrm_rsc_op") ?? [])
      .filter((op) => STARTS.has(op.get("operation") ?? ""))
      .map(({ id }) => /^(.+)_last_failure_0$/.exec(id));
    // A refresh erases the history before the count.
    const isConnection = (name: string): boolean =>
      state?.byId(name, "lrm_resource")?.get("type") === "remote" ||
      connectsToRemote(cib.byId(name, "primitive"));
    return [...counted, ...recorded].flatMap((match) => match?.[1] ?? []).filter(isConnection);
  }
}

function isColocated(cib: Element, name: string): boolean {
  const configuration = cib.first("configuration");
  const primitive = configuration?.byId(name, "primitive");
  const names = primitive == null ? [] : namesOf(primitive);
  return (configuration?.first("constraints")?.elements("rsc_colocation") ?? [])
    .flatMap((each) => [
      each.get("rsc"),
      each.get("with-rsc"),
      ...each.descendants("resource_ref").map(({ id }) => id),
    ])
    .some((id) => id !== null && names.includes(id));
}
