/** libcfg: addresses and links of the nodes, and an administrator's requests to the ring. */
import { isIPv4 } from "node:net";
import { addressBytes } from "../../foundations/base/mod.ts";
import type { Clock } from "../../foundations/ports/mod.ts";
import type { StatusAnswer } from "../clients/mod.ts";
import { Cs, field, NAME_ROOM, reply, status, u32 } from "./messages.ts";
import {
  change,
  codeOf,
  type LibraryClient,
  type RingAccess,
  type Service,
  type Session,
} from "./service.ts";
import { ShutdownVote } from "./shutdown-vote.ts";

const Request = {
  kill: 2,
  shutDown: 3,
  answerShutdown: 4,
  addresses: 5,
  ownNode: 6,
  reload: 7,
  reopenLogs: 8,
  nodeStatus: 9,
  track: 10,
  untrack: 11,
} as const;
const Shutdown = { ifAllAgree: 0, atOnce: 2 } as const;
const Family = { ipv4: 2, ipv6: 10 } as const;
const ADDRESS_BYTES = 16;

/** The reply about a node's links, in the only version that there is. */
const NodeStatus = { version: 1, reachable: 32, links: 40, size: 4200 } as const;
const Link = { enabled: 0, connected: 1, mtu: 4, source: 8, target: 264, size: 520 } as const;

export class CfgService implements Service {
  readonly #ring: RingAccess;
  readonly #vote: ShutdownVote;

  constructor(ring: RingAccess, clock: Clock) {
    this.#ring = ring;
    this.#vote = new ShutdownVote(clock);
  }

  open(client: LibraryClient): Session {
    const [ring, vote] = [this.#ring, this.#vote];
    const handlers: Session["handlers"] = {
      [Request.kill]: (request) => {
        const length = Math.min(field(request, 24, 2).readUInt16LE(), NAME_ROOM);
        const reason = field(request, 26, length).toString().split("\0")[0];
        return change(ring, client, "kill", { nodeId: u32(request, 16), reason });
      },
      [Request.shutDown]: (request) => this.#shutDown(client, u32(request, 16)),
      [Request.answerShutdown]: (request) => vote.answer(client, u32(request, 16) !== 0),
      [Request.addresses]: (request) => this.#addresses(u32(request, 16) || ring.nodeId),
      [Request.ownNode]: () => reply(32, { 24: ring.nodeId }),
      [Request.reload]: () => change(ring, client, "reload", {}),
      [Request.reopenLogs]: () => change(ring, client, "reopen-logs", {}),
      [Request.nodeStatus]: (request) => this.#nodeStatus(u32(request, 16), u32(request, 24)),
      [Request.track]: () => {
        vote.track(client);
        return status();
      },
      [Request.untrack]: () => {
        vote.untrack(client);
        return status();
      },
    };
    return { handlers, closed: () => vote.untrack(client) };
  }

  async #shutDown(client: LibraryClient, flags: number): Promise<Buffer> {
    if (client.right !== "manage") return status(Cs.ACCESS);
    const force = flags !== Shutdown.ifAllAgree;
    if (flags !== Shutdown.atOnce) {
      if (this.#vote.isOpen) return status(Cs.EXIST);
      if (!(await this.#vote.ask(client, flags)) && !force) return status(Cs.BUSY);
    }
    return change(this.#ring, client, "shutdown", { force });
  }

  async #addresses(nodeId: number): Promise<Buffer> {
    const answer = await this.#ring.ask("quorum", {});
    if (!answer.ok) return status(codeOf(answer));
    const addresses = answer.value.names[nodeId]?.addresses ?? [];
    if (addresses.length === 0) return status(Cs.NOT_EXIST);
    const family = isIPv4(addresses[0]!) ? Family.ipv4 : Family.ipv6;
    const found = reply(32 + ADDRESS_BYTES * addresses.length, {
      24: family,
      28: addresses.length,
    });
    for (const [index, text] of addresses.entries()) {
      const bytes = addressBytes(text);
      found.set(bytes, 32 + ADDRESS_BYTES * index);
    }
    return found;
  }

  async #nodeStatus(nodeId: number, version: number): Promise<Buffer> {
    if (version !== NodeStatus.version) return status(Cs.NOT_SUPPORTED);
    const answer = await this.#ring.ask("status", {});
    return answer.ok ? nodeStatus(answer.value, nodeId) : status(codeOf(answer));
  }
}

function nodeStatus({ links, nodes, transport }: StatusAnswer, nodeId: number): Buffer {
  if (!nodes.some((node) => node.nodeId === nodeId)) return status(Cs.FAILED_OPERATION);
  const found = reply(NodeStatus.size, { 24: NodeStatus.version, 28: nodeId });
  for (const link of links) {
    const node = link.nodes.find((other) => other.nodeId === nodeId);
    if (node === undefined) continue;
    const at = NodeStatus.links + link.link * Link.size;
    if (node.connected) found[NodeStatus.reachable] = 1;
    found[at + Link.enabled] = Number(node.enabled);
    found[at + Link.connected] = Number(node.connected);
    found.writeUInt32LE(node.mtu, at + Link.mtu);
    // Without knet, Corosync gives the node's own address as the source, and no target.
    found.write(transport === "knet" ? link.address : node.address, at + Link.source);
    if (transport === "knet") found.write(node.address, at + Link.target);
  }
  return found;
}
