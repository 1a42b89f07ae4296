import { Member, type MemberPorts, type Transport } from "../../../../internal/ring/member/mod.ts";
import type { PlainService } from "../../../../internal/ring/totem/mod.ts";
import { configOf, readText } from "./conf.ts";

const LOOPBACK_MS = 0.01;
/** A slow disk takes this long to make a record durable. */
const RECORD_MS = 700;
/** A socket's buffer of a process that does not run. */
const SOCKET_PACKETS = 4_000;

export interface Clock {
  readonly nowMs: number;
  after(delayMs: number, run: () => void): void;
}

export interface ProcessOptions {
  nodeId: number;
  clock: Clock;
  /** What the disk holds. */
  ringSeq: number;
  disk?: { isAlone: boolean };
  /** corosync.conf as it is now, and how long it takes to read it and to look up its names. */
  file(): { text: string; takesMs: number };
  ports: Omit<MemberPorts, "loopback" | "readFile" | "recordAlone">;
  services?: PlainService[];
}

/** What the daemon is to a member on a machine, this is in both simulators: one life of its process. */
export class RingProcess {
  readonly member: Member;
  alive = true;
  readonly #clock: Clock;
  /** What waits while it is not scheduled; null while it is. */
  #waiting: (() => void)[] | null = null;
  #armedMs = Infinity;
  #behindMs = 0;

  constructor({
    nodeId,
    clock,
    ringSeq,
    file,
    ports,
    services = [],
    disk = { isAlone: false },
  }: ProcessOptions) {
    this.#clock = clock;
    this.member = new Member(
      {
        config: configOf(file().text, nodeId),
        ringSeq: ringSeq + 1,
        services,
        isAlone: disk.isAlone,
      },
      {
        ...ports,
        loopback: (packet) => clock.after(LOOPBACK_MS, () => this.receive(packet)),
        recordAlone: (isAlone, done) =>
          clock.after(RECORD_MS, () =>
            this.run((now) => {
              disk.isAlone = isAlone;
              done(null, now);
            }),
          ),
        readFile: (done) => {
          const { text, takesMs } = file();
          clock.after(takesMs, () => this.run(() => done(readText(text))));
        },
      },
    );
  }

  start(transport: Transport): void {
    this.run((now) => this.member.start(transport, now));
  }

  receive(packet: Uint8Array): void {
    if ((this.#waiting?.length ?? 0) >= SOCKET_PACKETS) return;
    this.run((now) => this.member.packet(packet, now));
  }

  /** One step of the member, as soon as the process is scheduled. */
  run(act: (nowMs: number) => void): void {
    if (!this.alive) return;
    if (this.#waiting !== null) {
      this.#waiting.push(() => this.run(act));
      return;
    }
    this.member.step(this.#clock.nowMs - this.#behindMs, act);
    this.#arm();
  }

  get paused(): boolean {
    return this.#waiting !== null;
  }

  pause(): void {
    this.#waiting ??= [];
  }

  setClockBack(ms: number): void {
    this.#behindMs += ms;
  }

  resume(): void {
    const waiting = this.#waiting ?? [];
    this.#waiting = null;
    for (const run of waiting) run();
  }

  #arm(): void {
    const due = this.member.nextTick;
    if (due >= this.#armedMs) return;
    this.#armedMs = due;
    this.#clock.after(due + this.#behindMs - this.#clock.nowMs, () => {
      if (this.#armedMs !== due) return;
      this.#armedMs = Infinity;
      // Sums of binary fractions can fall just short of the moment.
      this.run((now) => this.member.tick(Math.max(now, due)));
    });
  }
}
