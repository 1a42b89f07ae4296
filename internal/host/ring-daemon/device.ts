import type { Member } from "../../ring/member/mod.ts";
import type { Poll, RingView } from "../../ring/qdevice/mod.ts";
import { FrameKind, jsonFrame } from "../clients/mod.ts";
import type { Client, ClientServer } from "./clients.ts";
import { Refusal } from "./requests.ts";

interface Ring {
  readonly member: Member;
  readonly clients: ClientServer;
  run(step: () => void): void;
}

/** The one local client that is corosync-qdevice. Its vote ends with its connection. */
export class DeviceRegistration {
  readonly #ring: Ring;
  #client: Client | null = null;

  constructor(ring: Ring) {
    this.#ring = ring;
  }

  register(client: Client): RingView {
    if (this.#client !== null) throw new Refusal("another quorum device is registered");
    client.onEnd.push(() => this.#set(null));
    this.#set(client);
    return this.#ring.member.view;
  }

  poll(client: Client, poll: Poll): void {
    if (client !== this.#client) throw new Refusal("CS_ERR_NOT_EXIST");
    this.#ring.run(() => this.#ring.member.quorum.pollDevice(poll));
  }

  /** `corosync-quorumtool -f`. A daemon that still runs registers again. */
  evict(): void {
    this.#client?.socket.terminate();
  }

  tellView(): void {
    if (this.#client === null) return;
    const { clients, member } = this.#ring;
    clients.send(this.#client, jsonFrame(FrameKind.reply, { ok: true, value: member.view }));
  }

  #set(client: Client | null): void {
    this.#client = client;
    this.#ring.run(() => this.#ring.member.quorum.registerDevice(client !== null));
  }
}
