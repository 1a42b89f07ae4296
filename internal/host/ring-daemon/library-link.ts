/** The ring's end of its connection with the server for Corosync's libraries. */
import * as z from "zod/mini";
import type { Member, NodeChange } from "../../ring/member/mod.ts";
import type { QuorumNode, QuorumStatus } from "../../ring/quorum/mod.ts";
import { type GroupChange, type RingMembers, WHOLE_MAX } from "../../ring/totem/mod.ts";
import {
  CpgFn,
  decodeCpgMcast,
  decodeCpgPartial,
  decodeServiceHeader,
  GROUP_NAME_ROOM,
  putU32,
  ServiceId,
} from "../../ring/wire/mod.ts";
import { FRAME_HEADER, FrameKind, frameHeader, jsonFrame } from "../clients/mod.ts";
import type { Admitted } from "./admitted.ts";
import type { Client, ClientServer } from "./clients.ts";
import type { RingLog } from "./log.ts";

const groupProcess = { group: z.string().check(z.maxLength(GROUP_NAME_ROOM)), pid: z.uint32() };
const ORDER = z.discriminatedUnion("type", [
  z.object({ type: z.literal("attach") }),
  z.object({ type: z.literal("join"), ...groupProcess }),
  z.object({ type: z.literal("leave"), ...groupProcess, died: z.boolean() }),
  z.object({ type: z.literal("warn"), text: z.string().check(z.maxLength(1_000)) }),
]);

/** What the server tells the ring. It attaches first. */
export type LibraryOrder = z.infer<typeof ORDER>;

export interface Votes {
  status: QuorumStatus;
  nodes: QuorumNode[];
  /** Of the quorum device in corosync.conf. */
  deviceVotes: number;
  hasProvider: boolean;
}

/** What the ring tells the server, in one order with the messages. */
export type LibraryNews =
  | { type: "admission"; nodeId: number; admitted: Admitted }
  | ({ type: "group" } & GroupChange)
  | ({ type: "ring" } & RingMembers)
  | ({ type: "nodes" } & NodeChange)
  | ({ type: "votes" } & Votes)
  | { type: "map" };

interface Ring {
  readonly member: Member;
  readonly clients: ClientServer;
  readonly log: RingLog;
  run(step: () => void): void;
}

export class LibraryLink {
  client: Client | null = null;
  readonly #ring: Ring;
  /** The processes that have joined and not left, by pid and group. They end with the server. */
  readonly #joined = new Map<string, { group: string; pid: number }>();

  constructor(ring: Ring) {
    this.#ring = ring;
  }

  /** Returns why the frame is refused, or null. */
  take(client: Client, kind: number, body: Uint8Array): string | null {
    if (client.right !== "manage") return "only root and hacluster may serve Corosync's libraries";
    const order = kind === FrameKind.libraryOrder ? parseOrder(body) : null;
    if (order?.type === "attach") return this.#attach(client);
    if (client !== this.client) return "it is not the server for Corosync's libraries";
    if (order === undefined) return "a malformed command";
    if (order !== null) this.#carryOut(order);
    else if (isGroupMessage(body)) this.#ring.member.groups.library.send(body);
    else return "a malformed message";
    return null;
  }

  #carryOut(order: Exclude<LibraryOrder, { type: "attach" }>): void {
    if (order.type === "warn") return this.#ring.log.write("warning", "MAIN", order.text);
    const { library } = this.#ring.member.groups;
    const key = `${order.pid} ${order.group}`;
    if (order.type === "leave") {
      if (this.#joined.delete(key)) library.leave(order.group, order.pid, order.died);
    } else if (!this.#joined.has(key)) {
      this.#joined.set(key, order);
      library.join(order.group, order.pid);
    }
  }

  #attach(client: Client): string | null {
    if (this.client !== null) return "another process serves Corosync's libraries";
    const { groups, nodeList } = this.#ring.member;
    this.client = client;
    client.onEnd.push(() => this.#detach());
    const head = new Uint8Array(FRAME_HEADER + 4);
    groups.library.listener = {
      changed: (change) => this.#tell({ type: "group", ...change }),
      ringChanged: (ring) => this.#tell({ type: "ring", ...ring }),
      message: (from, message) => {
        head.set(frameHeader(FrameKind.libraryMessage, 4 + message.length));
        putU32(head, FRAME_HEADER, from);
        this.#ring.clients.send(client, head, message);
      },
    };
    this.admissionChanged();
    this.#tell({ type: "ring", ...groups.library.ring });
    this.nodesChanged(nodeList.last);
    this.votesChanged();
    return null;
  }

  #detach(): void {
    const { library } = this.#ring.member.groups;
    this.client = null;
    library.listener = null;
    for (const { group, pid } of this.#joined.values()) library.leave(group, pid, true);
    this.#joined.clear();
    this.#ring.run(() => {});
  }

  admissionChanged(): void {
    const { member, clients } = this.#ring;
    this.#tell({ type: "admission", nodeId: member.nodeId, admitted: clients.admitted });
    clients.flush();
  }

  nodesChanged(change: NodeChange): void {
    this.#tell({ type: "nodes", ...change });
  }

  votesChanged(): void {
    const { lastQuorum, quorum, config } = this.#ring.member;
    if (this.client === null || lastQuorum === null) return;
    const { device, provider } = config.settings.quorum;
    this.#tell({
      type: "votes",
      status: lastQuorum,
      nodes: quorum.knownNodes,
      deviceVotes: device?.votes ?? 0,
      hasProvider: provider !== null && provider !== "",
    });
  }

  mapChanged(): void {
    this.#tell({ type: "map" });
  }

  #tell(news: LibraryNews): void {
    if (this.client === null) return;
    this.#ring.clients.send(this.client, jsonFrame(FrameKind.libraryNews, news));
  }
}

function parseOrder(body: Uint8Array): LibraryOrder | undefined {
  try {
    return ORDER.parse(JSON.parse(new TextDecoder().decode(body)));
  } catch {
    return undefined;
  }
}

/** A message to a group or a part of one, and not too long for the ring. */
function isGroupMessage(message: Uint8Array): boolean {
  const header = decodeServiceHeader(message);
  if (header?.service !== ServiceId.cpg) return false;
  const decode = header.fn === CpgFn.mcast ? decodeCpgMcast : decodeCpgPartial;
  const isKnown = header.fn === CpgFn.mcast || header.fn === CpgFn.partialMcast;
  return isKnown && message.length <= WHOLE_MAX && decode(message) !== null;
}
