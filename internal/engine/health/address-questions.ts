import type { Report } from "./report.ts";

export const QUESTION_MS = 200;
/** One or two questions may be lost on their way. */
const UNANSWERED = 3;
/** How long it takes to find out that nobody answers for an address. */
export const SILENCE_MS = UNANSWERED * QUESTION_MS;
/** Switches limit the rate of ARP packets, so a node that keeps answering gets at most so many questions at a tick. */
const MOST_REPEATS = 2;

export interface AddressPort {
  /** Asks the whole network who has this address. False if that cannot be done from here. */
  ask(address: string): boolean;
  /** Those of the addresses for which somebody has answered since the last call. */
  heard(addresses: string[]): Set<string>;
}

interface Inquiry {
  /** The questions since the last answer. The first of them may still get one. */
  asked: number;
  state: Report["state"];
}

/**
 * Finds out whether some machine still answers for these addresses. The kernel does that without any process, so
 * silence shows that a node is off, paused or cut off from the clients. `passing` means that nobody answers, `failing`
 * that somebody does, and `unknown` that this node cannot ask.
 */
export class AddressQuestions {
  readonly #port: AddressPort;
  readonly #tell: (address: string, state: Report["state"]) => void;
  /** The one that has waited longest for its next question comes first. */
  readonly #inquiries = new Map<string, Inquiry>();

  constructor(port: AddressPort, tell: (address: string, state: Report["state"]) => void) {
    this.#port = port;
    this.#tell = tell;
  }

  get isIdle(): boolean {
    return this.#inquiries.size === 0;
  }

  /** The first question goes out at the next tick. */
  begin(address: string): void {
    this.#inquiries.set(address, { asked: 0, state: "starting" });
  }

  end(address: string): void {
    this.#inquiries.delete(address);
  }

  /** To be called every {@link QUESTION_MS}. Time is counted in ticks, so a pause of this machine is not taken for silence. */
  tick(): void {
    const heard = this.#port.heard([...this.#inquiries.keys()]);
    let repeats = 0;
    for (const [address, inquiry] of Array.from(this.#inquiries)) {
      if (heard.has(address)) this.#conclude(address, inquiry, "failing");
      else if (inquiry.asked >= UNANSWERED) this.#conclude(address, inquiry, "passing");
      const isRepeat = inquiry.state === "failing" && inquiry.asked === 0;
      if (isRepeat && repeats++ >= MOST_REPEATS) continue;
      if (this.#port.ask(address)) inquiry.asked += 1;
      else this.#conclude(address, inquiry, "unknown");
      if (this.#inquiries.delete(address)) this.#inquiries.set(address, inquiry);
    }
  }

  #conclude(address: string, inquiry: Inquiry, state: Report["state"]): void {
    if (state !== "passing") inquiry.asked = 0;
    if (state === inquiry.state) return;
    inquiry.state = state;
    this.#tell(address, state);
  }
}
