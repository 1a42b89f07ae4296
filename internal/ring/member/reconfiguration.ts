import { err, Limits, ok, type Result } from "../../foundations/base/mod.ts";
import { encodeReload } from "../wire/mod.ts";
import type { ConfFile } from "./config.ts";
import type { Member } from "./member.ts";
import type { MemberPorts } from "./ports.ts";
import { reloaded } from "./reload.ts";

/** Notices of what was left as it is, or why nothing was changed. */
export type ReloadOutcome = Result<string[]>;

/** Reloads, one after the other in the order of their messages. */
export class Reconfiguration {
  readonly #member: Member;
  readonly #ports: MemberPorts;
  readonly #askers: ((outcome: ReloadOutcome) => void)[] = [];
  /** The first is under way; each calls {@link #next} when it is done. */
  readonly #steps: (() => void)[] = [];
  lastOutcome: ReloadOutcome | null = null;

  constructor(member: Member, ports: MemberPorts) {
    this.#member = member;
    this.#ports = ports;
  }

  get inProgress(): boolean {
    return this.#steps.length > 0;
  }

  /** Asks every node to read its file again; `asker` hears what came of it on this one. */
  everywhere(asker: (outcome: ReloadOutcome) => void): void {
    if (this.#askers.length >= Limits.ringReloads)
      return asker(err("too many reloads are already waiting"));
    this.#askers.push(asker);
    this.#member.stack.send(encodeReload(this.#member.nodeId));
  }

  reload(from: number): void {
    const { log, readFile } = this.#ports;
    const asker = from === this.#member.nodeId ? this.#askers.shift() : undefined;
    this.#member.keyChange.forgetOffers();
    this.#member.quorum.reloadBegins();
    // Those that wait will read the same file.
    if (asker === undefined && this.#steps.length >= Limits.ringReloads) return;
    this.#enqueue(() => {
      log("notice", "CFG", `Config reload requested by node ${from}`);
      readFile((file) => {
        const outcome = file.ok ? this.#take(file.value, asker !== undefined) : file;
        if (outcome.ok) for (const notice of outcome.value) log("warning", "CFG", notice);
        else log("error", "CFG", `Unable to reload config file: ${outcome.error}`);
        this.lastOutcome = outcome;
        asker?.(outcome);
        this.#next();
      });
    });
  }

  /** Whatever can fail comes before the first change. */
  #take(file: ConfFile, askedHere: boolean): ReloadOutcome {
    const member = this.#member;
    try {
      const read = reloaded(member.config, file, member.stack.totem.members);
      if (!read.ok) return read;
      const { config, notices } = read.value;
      member.transport?.prepare(config);
      member.apply(config, askedHere);
      member.keyChange.offer();
      return ok(notices);
    } catch (error) {
      return err((error as Error).message);
    }
  }

  #enqueue(step: () => void): void {
    if (this.#steps.push(step) === 1) step();
  }

  #next(): void {
    this.#steps.shift();
    this.#steps[0]?.();
  }
}
