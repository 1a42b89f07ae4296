import { err, Limits, ok, type Result } from "../base/mod.ts";
import { encodeCryptoReconfig, encodeReload } from "../wire/mod.ts";
import type { RingDaemon } from "./daemon.ts";
import { rereadConfig } from "./reload.ts";
import { checkSupported } from "./transport/knet-compression.ts";

/** Notices of what was left as it is, or why nothing was changed. */
type Outcome = Result<string[]>;

/** Reloads and changes of the key, one after the other in the order of their messages. */
export class Reconfiguration {
  readonly #daemon: RingDaemon;
  readonly #askers: ((outcome: Outcome) => void)[] = [];
  #last: Promise<void> = Promise.resolve();
  #queued = 0;

  constructor(daemon: RingDaemon) {
    this.#daemon = daemon;
  }

  /** Asks every node to read its file again; resolves to what came of it on this one. */
  async everywhere(): Promise<Outcome> {
    if (this.#askers.length >= Limits.ringReloads) return err("too many reloads wait already");
    const outcome = new Promise<Outcome>((resolve) => this.#askers.push(resolve));
    this.#send(encodeReload(this.#daemon.config.me.nodeId));
    return outcome;
  }

  reload(from: number): void {
    const { log } = this.#daemon;
    const asker = this.#isMe(from) ? this.#askers.shift() : undefined;
    // Those that wait will read the same file.
    if (asker === undefined && this.#queued >= Limits.ringReloads) return;
    this.#enqueue(async () => {
      log.write("notice", "CFG", `Config reload requested by node ${from}`);
      const outcome = await this.#reload(from).catch((error: Error) => err(error.message));
      if (outcome.ok) for (const notice of outcome.value) log.write("warning", "CFG", notice);
      else log.write("error", "CFG", `Unable to reload config file: ${outcome.error}`);
      asker?.(outcome);
    });
  }

  /** A new key in three steps: all can read it, all use it, all forget the old one. */
  keyPhase(phase: number, from: number): void {
    this.#enqueue(async () => {
      this.#daemon.transport?.keyPhase(phase);
      this.#daemon.log.write("notice", "TOTEM", `Crypto reconfiguration phase ${phase}`);
      if (phase === 1 && this.#isMe(from)) this.#send(encodeCryptoReconfig(2));
    });
  }

  /** Whatever can fail comes before the first change. */
  async #reload(from: number): Promise<Outcome> {
    const daemon = this.#daemon;
    const read = await rereadConfig(daemon.config);
    if (!read.ok) return read;
    const { config, notices } = read.value;
    checkSupported(config.settings);
    const newKey = daemon.transport?.prepareKey(config) === true;
    daemon.apply(config);
    if (newKey && this.#isMe(from)) this.#send(encodeCryptoReconfig(1));
    daemon.clients.admit(await daemon.readAdmitted());
    return ok(notices);
  }

  #enqueue(step: () => Promise<void>): void {
    this.#queued += 1;
    this.#last = this.#last.then(step).finally(() => {
      this.#queued -= 1;
    });
  }

  #isMe(nodeId: number): boolean {
    return nodeId === this.#daemon.config.me.nodeId;
  }

  #send(message: Uint8Array): void {
    this.#daemon.run(() => this.#daemon.stack.send(message));
  }
}
