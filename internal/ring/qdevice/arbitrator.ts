/** corosync-qnetd: serves any number of clusters, told apart by name, and keeps nothing on disk. */
import { Limits } from "../../foundations/base/mod.ts";
import type { TieBreaker } from "../../foundations/corosync-conf/mod.ts";
import type { Clock, Log } from "../../foundations/ports/mod.ts";
import { Election } from "./election.ts";
import type { Algorithm, ProtocolError, TlsMode } from "./protocol.ts";
import { type NodeStatus, Session, type SessionOwner } from "./session.ts";
import type { Stream, StreamEvents } from "./types.ts";

export interface ArbitratorOptions {
  tls: TlsMode;
  certificateRequired: boolean;
  mostClients: number;
}

export interface ClusterStatus {
  name: string;
  algorithm: Algorithm;
  tieBreaker: TieBreaker;
  keepActive: boolean;
  nodes: NodeStatus[];
}

export interface ArbitratorStatus extends ArbitratorOptions {
  clients: number;
  clusters: ClusterStatus[];
}

export class Arbitrator implements SessionOwner {
  readonly clock: Clock;
  readonly log: Log;
  readonly tls: TlsMode;
  readonly certificateRequired: boolean;
  readonly #mostClients: number;
  /** Connections in their handshake, the oldest first. */
  readonly #arriving = new Set<Session>();
  readonly #joined = new Set<Session>();
  readonly #clusters = new Map<string, Election<Session>>();

  constructor(options: ArbitratorOptions, clock: Clock, log: Log) {
    this.tls = options.tls;
    this.certificateRequired = options.certificateRequired;
    this.#mostClients = options.mostClients;
    this.clock = clock;
    this.log = log;
  }

  /** Takes a new connection. Its events go to what is returned. */
  accept(stream: Stream, address: string): StreamEvents {
    const session = new Session(this, stream, address);
    if (this.#joined.size >= this.#mostClients) {
      session.drop(`${this.#mostClients} clients are connected, which is the limit (option -m)`);
      return session;
    }
    // Connections that say nothing must not keep a node out.
    if (this.#arriving.size >= Limits.qnetdHandshakes)
      this.#arriving.values().next().value?.drop("too many connections are in their handshake");
    this.#arriving.add(session);
    return session;
  }

  join(
    session: Session,
    algorithm: Algorithm,
    tieBreaker: TieBreaker,
  ): Election<Session> | ProtocolError {
    const { clusterName, nodeId } = session;
    const election =
      this.#clusters.get(clusterName) ??
      new Election<Session>(algorithm, tieBreaker, (members) =>
        this.log.write(
          "notice",
          `Cluster "${clusterName}": the vote goes to ${members.join(", ")}`,
        ),
      );
    const { voters } = election;
    const isProtected = voters.values().some(({ status }) => status.tls === "verified");
    if (isProtected && session.status.tls !== "verified") return "TLS is required";
    if (election.tieBreaker !== tieBreaker)
      return "other nodes of this cluster use another tie breaker";
    if (election.algorithm !== algorithm)
      return "other nodes of this cluster use another algorithm";
    if (voters.has(nodeId)) return "a node with this cluster name and node id is connected already";
    if (voters.size >= Limits.qnetdClusterNodes || this.#joined.size >= this.#mostClients)
      return "internal error";
    this.#clusters.set(clusterName, election);
    voters.set(nodeId, session);
    this.#arriving.delete(session);
    this.#joined.add(session);
    this.log.write("notice", `${session.label} has connected`);
    return election;
  }

  leave(session: Session): void {
    this.#arriving.delete(session);
    if (!this.#joined.delete(session)) return;
    const election = this.#clusters.get(session.clusterName)!;
    election.voters.delete(session.nodeId);
    if (election.voters.size === 0) this.#clusters.delete(session.clusterName);
    else election.decide();
  }

  get status(): ArbitratorStatus {
    const clusters = [...this.#clusters].map(([name, { algorithm, tieBreaker, voters }]) => ({
      name,
      algorithm,
      tieBreaker,
      keepActive: voters.values().every((voter) => voter.keepActive),
      nodes: [...voters.values()].map((voter) => voter.status),
    }));
    const { tls, certificateRequired } = this;
    const clients = this.#joined.size + this.#arriving.size;
    return { tls, certificateRequired, mostClients: this.#mostClients, clients, clusters };
  }
}
