import type { ReloadOutcome } from "../../ring/member/mod.ts";
import { encodeKillNode } from "../../ring/wire/mod.ts";
import type { QuorumAnswer, RingOp, RingReply, RingRequest } from "../clients/mod.ts";
import { FrameKind, jsonFrame } from "../clients/mod.ts";
import type { Client } from "./clients.ts";
import { icmap } from "./cmap.ts";
import { clearStats, statsMap } from "./cmap-stats.ts";
import { writeKey } from "./cmap-write.ts";
import { addressesByLink } from "./config.ts";
import type { RingDaemon } from "./daemon.ts";
import { Refusal, RING_REQUESTS } from "./requests.ts";
import { covers, ENGINE_GROUP } from "./rights.ts";
import { objectionWarnings } from "./verdict.ts";

type Handler<Op extends RingOp> = (
  daemon: RingDaemon,
  request: RingRequest<Op>,
  client: Client,
) => RingReply<Op> | Promise<RingReply<Op>>;

/** What each request does. Answers are JSON. */
const HANDLERS: { [Op in RingOp]: Handler<Op> } = {
  status: (daemon) => {
    const { settings, me } = daemon.config;
    return {
      nodeId: me.nodeId,
      transport: settings.transport,
      links: daemon.links,
      nodes: settings.nodes.map(({ nodeId, name }) => ({
        nodeId,
        name,
        joinedMs: daemon.joinedMs.get(nodeId),
      })),
      detectionMs: settings.timers.token + settings.timers.consensus,
    };
  },
  quorum: (daemon) => ({
    ...daemon.member.quorumStatus,
    nodeId: daemon.config.me.nodeId,
    provider: daemon.config.settings.quorum.enabled ? "corosync_votequorum" : null,
    names: nodeNames(daemon),
  }),
  "quorum-watch": (daemon, _, client) => {
    const send = () => {
      daemon.clients.send(client, reply({ ok: true, value: daemon.member.quorumStatus }));
      daemon.clients.flush();
    };
    const watchers = daemon.quorumWatchers;
    if (!watchers.has(client)) client.onEnd.push(() => watchers.delete(client));
    watchers.set(client, send);
    return daemon.member.quorumStatus;
  },
  "expected-votes": (daemon, { votes }) => {
    if (!daemon.member.quorum.mayExpect(votes)) throw new Refusal("CS_ERR_INVALID_PARAM");
    daemon.run(() => daemon.member.quorum.setExpectedVotes(votes));
    return null;
  },
  votes: (daemon, { nodeId: node, votes }) => {
    const may = daemon.member.quorum.mayVote(node, votes);
    if (may === "unknown") throw new Refusal("CS_ERR_NAME_NOT_FOUND");
    if (!may) throw new Refusal("CS_ERR_INVALID_PARAM");
    daemon.run(() => daemon.member.quorum.setVotes(node, votes));
    return null;
  },
  "cancel-wait-for-all": (daemon) => {
    daemon.run(() => daemon.member.quorum.cancelWaitForAll());
    return null;
  },
  "go-on-alone": async (daemon) => {
    const refusal = await new Promise<string | null>((done) =>
      daemon.run(() => daemon.member.alone.begin(done)),
    );
    if (refusal !== null) throw new Refusal(refusal);
    return null;
  },
  "device-register": (daemon, _, client) => daemon.device.register(client),
  "device-poll": (daemon, poll, client) => {
    daemon.device.poll(client, poll);
    return null;
  },
  "device-unregister": (daemon) => {
    daemon.device.evict();
    return null;
  },
  counters: (daemon) => ({
    totem: daemon.member.stack.totem.stats,
    progress: daemon.member.stack.totem.progress,
    transport: daemon.transport?.counters() ?? {},
  }),
  cmap: (daemon, request, client) => {
    const map = request.map === "stats" ? statsMap(daemon) : icmap(daemon);
    if (client.right === "read") map.delete("totem.key");
    return [...map]
      .sort(([a], [b]) => (a < b ? -1 : 1))
      .map(([key, { type, value }]) => ({
        key,
        type,
        value: typeof value === "bigint" ? String(value) : value,
      }));
  },
  "cmap-set": (daemon, { key, type, value }) => {
    writeKey(daemon, key, { type, value });
    daemon.library.mapChanged();
    return null;
  },
  "cmap-delete": (daemon, { key }) => {
    writeKey(daemon, key, null);
    daemon.library.mapChanged();
    return null;
  },
  "cmap-clear": (daemon, { what = "all" }) => {
    clearStats(daemon, what);
    return null;
  },
  blackbox: (daemon) => daemon.log.blackbox.text(),
  groups: (daemon) => daemon.member.groups.all,
  reload: async (daemon) => {
    const outcome = await new Promise<ReloadOutcome>((resolve) =>
      daemon.run(() => daemon.member.reconfiguration.everywhere(resolve)),
    );
    await daemon.admitting;
    if (!outcome.ok) throw new Refusal(outcome.error);
    return [
      ...outcome.value,
      ...daemon.admissionWarnings,
      ...(await objectionWarnings(daemon.config)),
    ];
  },
  "reopen-logs": (daemon) => {
    daemon.log.reopen();
    return null;
  },
  kill: (daemon, { nodeId: node, reason = "" }) => {
    if (!daemon.member.stack.totem.members.includes(node)) throw new Refusal("CS_ERR_NOT_EXIST");
    daemon.run(() => daemon.member.stack.send(encodeKillNode(node, reason)));
    return null;
  },
  contact: (daemon, { leaving }) => daemon.member.contact(leaving, performance.now()),
  "known-dead": (daemon, silence) => {
    let taken = false;
    daemon.run((now) => {
      taken = daemon.member.stack.totem.knownDead(silence, now);
    });
    return taken;
  },
  shutdown: (daemon, { force }) => {
    // An engine that loses its ring is fenced.
    const vetoed = [...daemon.clients.all].some((client) => client.group === ENGINE_GROUP);
    if (vetoed && !force) throw new Refusal("CS_ERR_BUSY");
    setTimeout(() => daemon.stop(), 0);
    return null;
  },
};

export function answer(daemon: RingDaemon, client: Client, request: unknown): void {
  const send = (body: unknown): void => {
    daemon.clients.send(client, reply(body));
    daemon.clients.flush();
  };
  const done = (value: unknown): void => send({ ok: true, value });
  const failed = (error: unknown): void => {
    if (!(error instanceof Refusal)) daemon.log.write("error", "CFG", `A request failed: ${error}`);
    send({ ok: false, reason: "refused", message: (error as Error).message });
  };
  try {
    const value = carryOut(daemon, client, request);
    if (value instanceof Promise) value.then(done, failed);
    else done(value);
  } catch (error) {
    failed(error);
  }
}

function carryOut(daemon: RingDaemon, client: Client, request: unknown): unknown {
  const op = (request as { op?: unknown } | null)?.op;
  if (typeof op !== "string") throw new Refusal("the request names no operation");
  if (!Object.hasOwn(RING_REQUESTS, op)) throw new Refusal(`unknown request ${op}`);
  const { right, schema } = RING_REQUESTS[op as RingOp];
  if (!covers(client.right, right)) throw new Refusal("CS_ERR_ACCESS");
  const checked = schema.safeParse(request);
  if (!checked.success) throw new Refusal("CS_ERR_INVALID_PARAM");
  return (HANDLERS[op as RingOp] as Handler<RingOp>)(daemon, checked.data, client);
}

function reply(value: unknown): Uint8Array {
  return jsonFrame(FrameKind.reply, value);
}

function nodeNames(daemon: RingDaemon): QuorumAnswer["names"] {
  return Object.fromEntries(
    daemon.config.settings.nodes.map((node) => {
      const addresses = addressesByLink(daemon.config, node.nodeId).map(([, address]) => address);
      const address = addresses[0] ?? "";
      const name = node.name ?? node.addresses.get(0) ?? address;
      return [node.nodeId, { name, address, addresses }];
    }),
  );
}
