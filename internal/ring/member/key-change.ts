import { type CryptoReconfig, encodeCryptoReconfig } from "../wire/mod.ts";
import type { Member } from "./member.ts";
import type { MemberPorts } from "./ports.ts";

/**
 * A new key is used once every member has said that it has the same one, so a file that did not
 * reach a node does not cost the ring that node. Corosync waits for nobody: whoever hears a member
 * use the new key follows at once.
 */
export class KeyChange {
  readonly #member: Member;
  readonly #log: MemberPorts["log"];
  /** Fingerprints of the members' new keys, since the last reload or change of the ring. */
  readonly #offers = new Map<number, number>();
  #offered = false;

  constructor(member: Member, log: MemberPorts["log"]) {
    this.#member = member;
    this.#log = log;
  }

  forgetOffers(): void {
    this.#offers.clear();
    this.#offered = false;
  }

  /** Tells the others of our new key, if there is one. */
  offer(): void {
    const keys = this.#member.transport?.keys;
    if (keys === undefined || keys.next === null) return;
    this.#offered = true;
    keys.onNextHeard = (from) => this.#heard(from);
    this.#log("notice", "TOTEM", "The new key will be used when all members have loaded it");
    this.#member.stack.send(encodeCryptoReconfig(1, keys.next));
  }

  take({ phase, fingerprint }: CryptoReconfig, from: number): void {
    const { transport, nodeId } = this.#member;
    if (phase === 1) {
      this.#offers.set(from, fingerprint);
      if (transport?.keys?.next === fingerprint && this.awaited.length === 0) this.#use();
    } else if (from === nodeId) {
      transport?.keys?.forgetOld();
      this.#log("notice", "TOTEM", "Crypto reconfiguration phase 2");
    }
  }

  /** Members that have not loaded our new key. */
  get awaited(): number[] {
    const { transport, stack } = this.#member;
    const next = transport?.keys?.next ?? null;
    return next === null ? [] : stack.totem.members.filter((id) => this.#offers.get(id) !== next);
  }

  /** A node that has started on the new key waits outside until all members have it. */
  #heard(from: number): void {
    if (this.#member.stack.totem.keeps(from)) this.#use();
    else if (!this.#offered) this.offer();
  }

  #use(): void {
    this.#member.transport?.keys?.useNext();
    this.#member.tune();
    this.#log("notice", "TOTEM", "Crypto reconfiguration phase 1");
    this.#member.stack.send(encodeCryptoReconfig(2));
  }
}
