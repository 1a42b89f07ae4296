import { err } from "../../foundations/base/mod.ts";
import type { CmapValue } from "../../foundations/corosync-conf/mod.ts";
import {
  Member,
  type MemberPorts,
  type RingConfig,
  type Subsystem,
} from "../../ring/member/mod.ts";
import type { QuorumStatus } from "../../ring/quorum/mod.ts";
import type { GroupMember } from "../../ring/totem/mod.ts";
import { PacketType } from "../../ring/wire/mod.ts";
import type { LinkStatus } from "../clients/mod.ts";
import { FrameKind, jsonFrame } from "../clients/mod.ts";
import { notifySupervisor } from "../daemon/mod.ts";
import { Paths, underRoot } from "../os/mod.ts";
import { type Admitted, readAdmitted, withAdmittingKeys } from "./admitted.ts";
import { AloneFile } from "./alone-file.ts";
import { type Client, ClientServer, membershipFrame, messageHead } from "./clients.ts";
import { rereadFile } from "./config.ts";
import { answer } from "./control.ts";
import type { Work } from "./cpu-use.ts";
import { DeviceRegistration } from "./device.ts";
import { RingExit } from "./exit-codes.ts";
import { Lateness } from "./lateness.ts";
import { LibraryLink } from "./library-link.ts";
import { LibrarySockets } from "./library-sockets.ts";
import type { RingLog } from "./log.ts";
import { quorumFrame } from "./quorum-frame.ts";
import { ENGINE_GROUP } from "./rights.ts";
import { RingSeqFile } from "./ring-seq.ts";
import { TrackedVotes } from "./tracked-votes.ts";
import { CutList } from "./transport/cut.ts";
import { openTransport } from "./transport/open-transport.ts";
import type { HostTransport } from "./transport/transport.ts";
import { objectionWarnings } from "./verdict.ts";

/** Clients are not read while more than this waits for the token. */
const SEND_HIGH_BYTES = 2 * 1024 * 1024;
const SEND_LOW_BYTES = 512 * 1024;
/**
 * While a local client is this far behind, the token is kept for a moment: it is the one thing that
 * slows every sender of the ring. The further behind, the longer, far below any token timeout.
 */
const CONGESTED_BYTES = 8 * 1024 * 1024;
const CONGESTED_MS = 10;
const LONGEST_TOKEN_DELAY_MS = 50;
/** A timer this late means that the machine did not run us: sockets are read first. */
const LATE_MS = 30;
/** How long an orderly exit may wait for its last words to be ordered. */
const LEAVE_WAIT_MS = 300;

/** The ring process: sockets, clock and disk around the pure member. */
export class RingDaemon {
  readonly log: RingLog;
  readonly member: Member;
  readonly lateness = new Lateness();
  readonly clients: ClientServer;
  readonly device = new DeviceRegistration(this);
  readonly library = new LibraryLink(this);
  /** When each node last joined the ring, by the wall clock. */
  readonly joinedMs = new Map<number, number>();
  readonly startedAt = Date.now();
  /** Keys of the map that users have set, and that a reload leaves alone. */
  readonly userKeys = new Map<string, CmapValue>();
  /** Totem's counters when a user last cleared them. They run on: the priority guard reads them. */
  readonly clearedCounts = new Map<string, number>();
  /** Watchers of quorum changes (corosync-quorumtool -m). */
  readonly quorumWatchers = new Map<Client, () => void>();
  transport: HostTransport | null = null;
  /** Resolves when the users of the latest configuration are let in. */
  admitting: Promise<void> = Promise.resolve();
  admittedByFiles: Admitted;
  /** What was wrong with `uidgid` when it was last read. */
  admissionWarnings: string[] = [];
  readonly #cut = new CutList();
  readonly #seqFile: RingSeqFile;
  readonly #tracked: TrackedVotes;
  readonly #aloneFile: AloneFile;
  #timer: ReturnType<typeof setTimeout> | null = null;
  #timerDue = Infinity;
  #loop: Uint8Array[] = [];
  #orderingMs = 0;
  #draining = false;
  #flushing = false;
  #stopping = false;
  #finished: (code: number) => void = () => {};

  constructor(config: RingConfig, log: RingLog) {
    this.log = log;
    const me = config.me.nodeId;
    this.#seqFile = new RingSeqFile(underRoot(config.settings.stateDir), me, (text) =>
      log.write("error", "TOTEM", text),
    );
    this.#aloneFile = new AloneFile(
      underRoot(config.settings.stateDir),
      config.settings.clusterName,
    );
    const kept = { ringSeq: this.#seqFile.next(), isAlone: this.#aloneFile.exists };
    this.member = new Member({ config, ...kept }, this.#ports());
    this.#tracked = new TrackedVotes(underRoot(config.settings.stateDir), (text) =>
      log.write("warning", "VOTEQ", text),
    );
    if (config.settings.quorum.expectedVotesTracking)
      this.member.quorum.expectAtLeast(this.#tracked.votes);
    this.clients = this.#makeClients();
    this.admittedByFiles = this.clients.admitted;
  }

  get config(): RingConfig {
    return this.member.config;
  }

  #ports(): MemberPorts {
    return {
      loopback: (packet) => this.#loopback(packet),
      storeRingSeq: (seq) => this.#seqFile.store(seq),
      log: (level, subsystem, text) => this.log.write(level, subsystem, text),
      readFile: async (done) => {
        const file = await rereadFile(this.config.path).catch((error) => err(String(error)));
        if (!this.#stopping) this.run(() => done(file));
      },
      recordAlone: async (isAlone, done) => {
        const failure = await this.#aloneFile.set(isAlone);
        if (!this.#stopping) this.run((now) => done(failure, now));
      },
      // Not within the step that delivers it: the token and our clients' messages go out first.
      end: (why) =>
        setImmediate(() =>
          why === "killed" ? this.#endKilled() : this.stop("for its outdated corosync.conf"),
        ),
      reconfigured: () => this.#reconfigured(),
      viewChanged: () => this.device.tellView(),
      groupChanged: (change) => this.#toGroup(change.group, membershipFrame(change)),
      groupMessage: (group, from, payload) => this.#deliver(group, from, payload),
      ringChanged: ({ joined }) => {
        for (const node of joined) this.joinedMs.set(node, Date.now());
      },
      silent: (silence) => this.#toGroup(ENGINE_GROUP, jsonFrame(FrameKind.silent, silence)),
      nodesChanged: (change) => this.library.nodesChanged(change),
      quorumChanged: (status) => this.#quorumChanged(status),
    };
  }

  #makeClients(): ClientServer {
    return new ClientServer({
      join: (client) => this.#clientJoins(client),
      multicast: (client, payload, safe) =>
        this.member.groups.sendLocal(client.group!, client.pid, payload, safe),
      left: (client, died) => {
        this.member.groups.leaveLocal(client.group!, client.pid, died);
        this.run(() => {});
      },
      request: (client, request) => answer(this, client, request),
      library: (client, kind, body) => this.library.take(client, kind, body),
      mayRead: (client) => this.#queuedBefore(client) < SEND_HIGH_BYTES,
      batchDone: () => this.run(() => {}),
      log: (text) => this.log.write("warning", "CPG", text),
    });
  }

  /** What a message of this client would wait for. Those of the libraries let all others pass. */
  #queuedBefore(client: Client): number {
    const { queuedBytes, backgroundBytes } = this.member.stack;
    return client === this.library.client ? queuedBytes : queuedBytes - backgroundBytes;
  }

  readonly #hasRoom = (client: Client): boolean => this.#queuedBefore(client) < SEND_LOW_BYTES;

  /** Resolves to the exit code when the ring has stopped. */
  async start(): Promise<number> {
    const { settings, me } = this.config;
    this.admittedByFiles = await this.#readAdmitted();
    const transport = await openTransport(this.config, this.#cut, {
      packet: (packet) => this.#received(packet),
      log: (level, text) => this.log.write(level, "KNET", text),
      sized: () => this.member.tune(),
    });
    this.transport = transport;
    this.clients.listen(underRoot(Paths.ringSocket), this.admittedByFiles);
    this.#say("TOTEM", `Initializing transport (${settings.transport}) as node ${me.nodeId}`);
    const finished = new Promise<number>((resolve) => {
      this.#finished = resolve;
    });
    this.run((now) => this.member.start(transport, now));
    new LibrarySockets((level, text) => this.log.write(level, "MAIN", text)).listen();
    notifySupervisor("READY=1");
    void this.#warnOfObjections();
    return finished;
  }

  #readAdmitted(): Promise<Admitted> {
    this.admissionWarnings = [];
    return readAdmitted(this.config, (text) => {
      this.admissionWarnings.push(text);
      this.log.write("warning", "CFG", text);
    });
  }

  admit(byFiles: Admitted = this.admittedByFiles): void {
    this.admittedByFiles = byFiles;
    this.clients.admit(withAdmittingKeys(byFiles, this.userKeys));
    this.library.admissionChanged();
  }

  get work(): Work {
    const datagrams = this.transport?.counters()["arrived"] ?? 0;
    return {
      frames: this.#frames,
      orderingMs: this.#orderingMs,
      datagrams,
      clientMs: this.clients.busyMs,
    };
  }

  get #frames(): number {
    const { mcastSent, mcastReceived, mcastRetransmitted } = this.member.stack.totem.stats;
    return mcastSent + mcastReceived + mcastRetransmitted;
  }

  #say(subsystem: Subsystem, text: string): void {
    this.log.write("notice", subsystem, text);
  }

  /** One step of the stack: effects out, then the timer for the next one. */
  run(step: (nowMs: number) => void): void {
    const now = performance.now();
    const frames = this.#frames;
    this.member.step(now, step);
    this.#flushClients();
    this.clients.resume(this.#hasRoom);
    this.#arm(now);
    if (this.#frames !== frames) this.#orderingMs += performance.now() - now;
  }

  /** After all packets that wait now: one write per client, not one per packet. */
  #flushClients(): void {
    if (this.#flushing || !this.clients.dirty) return;
    this.#flushing = true;
    setImmediate(() => {
      this.#flushing = false;
      this.clients.flush();
    });
  }

  #received(packet: Uint8Array): void {
    if (this.#stopping) return;
    if (packet[3] === PacketType.token) {
      const excess = this.clients.mostWaiting - CONGESTED_BYTES;
      if (excess > 0) {
        const delay = Math.min(LONGEST_TOKEN_DELAY_MS, (excess / CONGESTED_BYTES) * CONGESTED_MS);
        setTimeout(() => this.#process(packet), delay);
        return;
      }
    }
    this.#process(packet);
  }

  #process(packet: Uint8Array): void {
    if (this.#stopping) return;
    this.run((now) => {
      this.lateness.packet(packet, now, this.member.stack.totem.flowing);
      this.member.packet(packet, now);
    });
  }

  #loopback(packet: Uint8Array): void {
    this.#loop.push(packet);
    if (this.#draining) return;
    this.#draining = true;
    setImmediate(() => {
      this.#draining = false;
      const packets = this.#loop;
      this.#loop = [];
      for (const waiting of packets) this.#received(waiting);
    });
  }

  /** One timer of the runtime for all of ours; re-armed only when something is due earlier. */
  #arm(now: number): void {
    const due = this.member.nextTick;
    if (due === Infinity || this.#stopping) return;
    if (this.#timer !== null && this.#timerDue <= due) return;
    if (this.#timer !== null) clearTimeout(this.#timer);
    this.#timerDue = due;
    this.#timer = setTimeout(() => this.#timerFired(due), Math.max(0, Math.ceil(due - now)));
  }

  #timerFired(due: number): void {
    this.#timer = null;
    this.#timerDue = Infinity;
    const late = performance.now() - due;
    this.lateness.timer(late);
    if (late < LATE_MS) {
      this.#tick();
      return;
    }
    // We were not scheduled: what waits in the sockets may be the very token we miss.
    if (late > this.member.stack.totem.settings.token / 5) {
      this.lateness.paused(Date.now(), late);
      this.log.write(
        "warning",
        "MAIN",
        `Corosync main process was not scheduled for ${late.toFixed(4)} ms ` +
          `(threshold is ${(this.member.stack.totem.settings.token / 5).toFixed(4)} ms). ` +
          "Consider token timeout increase.",
      );
    }
    setImmediate(() => setImmediate(() => this.#tick()));
  }

  #tick(): void {
    if (this.#stopping) return;
    this.run((now) => this.member.tick(now));
  }

  #quorumChanged(status: QuorumStatus): void {
    if (this.config.settings.quorum.expectedVotesTracking)
      this.#tracked.store(this.member.quorum.mostExpected);
    this.#toAllGroups(quorumFrame(status));
    this.library.votesChanged();
    for (const watcher of this.quorumWatchers.values()) watcher();
  }

  #clientJoins(client: Client): boolean {
    const taken = [...this.clients.all].some(
      (other) => other !== client && other.group === client.group && other.pid === client.pid,
    );
    if (taken) return false;
    const { hello, lastQuorum, groups } = this.member;
    this.clients.send(client, jsonFrame(FrameKind.hello, hello));
    if (lastQuorum !== null) this.clients.send(client, quorumFrame(lastQuorum));
    groups.joinLocal(client.group!, client.pid);
    return true;
  }

  #toAllGroups(frame: Uint8Array): void {
    for (const client of this.clients.all) {
      if (client.group !== null) this.clients.send(client, frame);
    }
  }

  #toGroup(group: string, frame: Uint8Array): void {
    for (const client of this.clients.all) {
      if (client.group === group) this.clients.send(client, frame);
    }
  }

  #deliver(group: string, from: GroupMember, payload: Uint8Array): void {
    for (const client of this.clients.all) {
      if (client.group !== group) continue;
      this.clients.send(client, messageHead(from, payload.length), payload);
    }
  }

  #reconfigured(): void {
    const { logging, warnings } = this.config.settings;
    this.log.configure(logging);
    for (const warning of warnings) this.log.write("warning", "CFG", warning);
    this.#toAllGroups(jsonFrame(FrameKind.hello, this.member.hello));
    this.library.mapChanged();
    void this.#warnOfObjections();
    this.admitting = this.admitting
      .then(async () => this.admit(await this.#readAdmitted()))
      .catch((error) => this.log.write("error", "CFG", `Unable to read uidgid: ${error}`));
  }

  async #warnOfObjections(): Promise<void> {
    for (const warning of await objectionWarnings(this.config))
      this.log.write("warning", "CFG", warning);
  }

  get links(): LinkStatus[] {
    return this.transport?.status(this.member.stack.totem.members).links ?? [];
  }

  /** SIGHUP of the sandbox: the list of cut peers, and log files. */
  checkAgain(): void {
    this.#cut.check();
    this.log.reopen();
  }

  /** Orderly exit: says good-bye on every layer, then stops listening, then leaves. */
  stop(why: string = "by a signal"): void {
    if (this.#stopping) return;
    this.#say("MAIN", `Node was shut down ${why}`);
    this.run(() => this.member.announceLeaving());
    const begun = performance.now();
    const wait = () => {
      const sent = this.member.stack.queuedBytes === 0;
      if (sent || performance.now() - begun > LEAVE_WAIT_MS) this.#leave();
      else setTimeout(wait, 5);
    };
    setTimeout(wait, 10);
  }

  #leave(): void {
    this.#stopping = true;
    this.member.stack.totem.leave(performance.now());
    this.transport?.flush();
    this.#say("MAIN", "Corosync Cluster Engine exiting normally");
    this.#end(0);
  }

  /** The others would otherwise wait for this node as for a silent one. */
  #endKilled(): void {
    this.member.stack.totem.leave(performance.now());
    this.transport?.flush();
    this.#end(RingExit.killed);
  }

  #end(code: number): void {
    this.#stopping = true;
    if (this.#timer !== null) clearTimeout(this.#timer);
    this.clients.flush();
    this.clients.close();
    this.transport?.close();
    const stored = Promise.race([
      Promise.all([this.#seqFile.file.written, this.#tracked.file.written]),
      Bun.sleep(LEAVE_WAIT_MS),
    ]);
    void stored.then(() => this.#finished(code));
  }
}
