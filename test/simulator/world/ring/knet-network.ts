import { type KnetPorts, KnetTransport } from "../../../../internal/host/ring-daemon/mod.ts";
import { KnetCrypto } from "../../../../internal/ring/wire/mod.ts";
import type { Clock, RingProcess } from "./process.ts";

type Binding = Parameters<KnetPorts["openSocket"]>[0];
/** Takes a datagram from one node to another: late, twice or never. */
export type Carrier = (from: number, to: number, arrive: () => void) => void;

/** What fits into an Ethernet frame. */
const DATAGRAM_MAX = 1_472;

/** Sockets and timers for the knet that ships. */
export class KnetNetwork {
  readonly #bound = new Map<string, { process: RingProcess; binding: Binding }>();
  readonly #clock: Clock;
  readonly #carry: Carrier;

  constructor(clock: Clock, carry: Carrier) {
    this.#clock = clock;
    this.#carry = carry;
  }

  /** Starts a process on this network. */
  start(process: RingProcess, firstSeq: number): void {
    const { member } = process;
    const ports: KnetPorts = {
      now: () => this.#clock.nowMs,
      after: (delayMs, run) => this.#clock.after(delayMs, () => process.run(run)),
      openSocket: (binding) => this.#socket(process, binding),
      loadKey: ({ crypto }) =>
        new KnetCrypto(
          { ...crypto, secret: Buffer.alloc(128, crypto.key ?? "") },
          (bytes) => new Uint8Array(bytes),
        ),
      isCut: () => false,
      firstSeq,
    };
    const transport = new KnetTransport(member.config, ports, {
      packet: (packet) => process.receive(packet),
      log: () => {},
      sized: () => member.tune(),
    });
    transport.start();
    process.start(transport);
  }

  #socket(process: RingProcess, binding: Binding): ReturnType<KnetPorts["openSocket"]> {
    const name = `${binding.address} ${binding.port}`;
    this.#bound.set(name, { process, binding });
    const trySend = (packet: Uint8Array, port: number, address: string): boolean => {
      if (packet.length > DATAGRAM_MAX) return false;
      this.#send(process.member.nodeId, binding, `${address} ${port}`, packet.slice());
      return true;
    };
    const sendMany = (batch: (Uint8Array | number | string)[]): void => {
      for (let i = 0; i < batch.length; i += 3) {
        trySend(batch[i] as Uint8Array, batch[i + 1] as number, batch[i + 2] as string);
      }
    };
    return {
      trySend,
      sendMany,
      sendRuns: sendMany,
      cutsRuns: false,
      joinRuns: () => {},
      close: () => this.#bound.delete(name),
      receiveBuffer: 0,
      port: binding.port,
    };
  }

  #send(from: number, { port, address }: Binding, to: string, packet: Uint8Array): void {
    const target = this.#bound.get(to);
    if (target === undefined) return;
    this.#carry(from, target.process.member.nodeId, () =>
      target.process.run(() => {
        if (this.#bound.get(to) === target) target.binding.onData(packet.slice(), port, address);
      }),
    );
  }
}
