import type { Member } from "../../../../internal/ring/member/mod.ts";
import type { RingStack } from "../../../../internal/ring/totem/mod.ts";
import {
  getU32,
  newServiceMessage,
  putU32,
  SERVICE_HEADER_SIZE,
} from "../../../../internal/ring/wire/mod.ts";
import { type ProcessOptions, RingProcess } from "./process.ts";

/** A service id that the simulator's own messages use. */
const LOAD_SERVICE = 90;
const GROUP = "g";

export interface MessageId {
  node: number;
  life: number;
  count: number;
}

/** What the checker looks at: everything one life of one node saw, in order. */
export type Observation =
  | { type: "ring"; ring: string; members: readonly number[]; came: readonly number[] }
  /** What is delivered from here until the next ring, is delivered among those who came along. */
  | { type: "transitional" }
  | { type: "message"; id: MessageId; intact: boolean; safe: boolean };

/** One life of a simulated node, from start to crash: it sends load and notes what it sees. */
export class SimNode {
  readonly id: number;
  readonly life: number;
  readonly seen: Observation[] = [];
  readonly process: RingProcess;
  readonly member: Member;
  readonly stack: RingStack;
  sent = 0;

  constructor(life: number, options: ProcessOptions) {
    this.id = options.nodeId;
    this.life = life;
    this.process = new RingProcess({
      ...options,
      services: [{ id: LOAD_SERVICE, deliver: (_, __, message) => this.#delivered(message) }],
      ports: {
        ...options.ports,
        ringChanged: ({ ring, members, joined }) => {
          const came = members.filter((node) => !joined.includes(node));
          this.seen.push({ type: "ring", ring: `${ring.rep}.${ring.seq}`, members, came });
        },
        transitional: () => this.seen.push({ type: "transitional" }),
      },
    });
    this.member = this.process.member;
    this.stack = this.member.stack;
    this.member.groups.joinLocal(GROUP, 1000 + life);
  }

  /** Queues a message of `bytes` bytes that says who sent it and is recognisable whole. */
  sendLoad(bytes: number, safe = false): void {
    this.process.run(() => {
      this.sent += 1;
      const message = newServiceMessage(LOAD_SERVICE, 0, SERVICE_HEADER_SIZE + 16 + bytes);
      putU32(message, 16, this.id);
      putU32(message, 20, this.life);
      putU32(message, 24, this.sent);
      putU32(message, 28, safe ? 1 : 0);
      for (let i = 32; i < message.length; i += 1) message[i] = this.sent + i;
      this.stack.send(message, { safe });
    });
  }

  #delivered(message: Uint8Array): void {
    const count = getU32(message, 24);
    let intact = true;
    for (let i = 32; i < message.length; i += 1) {
      if (message[i] !== ((count + i) & 255)) intact = false;
    }
    const id = { node: getU32(message, 16), life: getU32(message, 20), count };
    this.seen.push({ type: "message", id, intact, safe: getU32(message, 28) === 1 });
  }

  /** Who is in the group, as this node believes: node ids and lives. */
  get groupMembers(): string {
    return this.member.groups
      .membersOf(GROUP)
      .map((m) => `${m.nodeId}/${m.pid - 1000}`)
      .sort()
      .join(" ");
  }
}
