import { expect, test } from "bun:test";
import { parseConf } from "../../../../internal/foundations/corosync-conf/mod.ts";
import { type KnetPorts, KnetTransport } from "../../../../internal/host/ring-daemon/mod.ts";
import { interpret } from "../../../../internal/ring/member/mod.ts";
import * as wire from "../../../../internal/ring/wire/mod.ts";

const CONF = `totem {\nversion: 2\n}\nnodelist {
node {\nnodeid: 1\nring0_addr: 192.0.2.1\n}\nnode {\nnodeid: 2\nring0_addr: 192.0.2.2\n}\n}`;

const ADDRESSES = new Map(["192.0.2.1", "192.0.2.2"].map((each) => [each, [each]]));

/** The first three packets that a node sends to a peer who answers its pings. */
function firstPackets(firstSeq: number): wire.KnetData[] {
  const tree = parseConf(CONF);
  const read = tree.ok ? interpret("file", tree.value, ADDRESSES) : tree;
  if (!read.ok) throw new Error(read.error.message);
  const sent: Uint8Array[] = [];
  let now = 0;
  let timer = (): void => {};
  let receive: Parameters<KnetPorts["openSocket"]>[0]["onData"] = () => {};
  const socket = {
    trySend: (packet: Uint8Array) => sent.push(packet) > 0,
    sendMany: (batch: unknown[]) =>
      sent.push(...batch.filter((each) => each instanceof Uint8Array)),
    joinRuns() {},
  };
  const ports: KnetPorts = {
    now: () => now,
    after: (_, run) => (timer = run),
    openSocket: ({ onData }) => {
      receive = onData;
      return socket as never;
    },
    loadKey: ({ crypto }) =>
      new wire.KnetCrypto({ ...crypto, secret: Buffer.alloc(128) }, (size) => new Uint8Array(size)),
    isCut: () => false,
    firstSeq,
  };
  const config = { ...read.value, me: read.value.settings.nodes[0]! };
  const transport = new KnetTransport(config, ports, { packet() {}, log() {}, sized() {} });
  const taken = (type: number) => sent.splice(0).filter((each) => wire.knetType(each) === type);
  for (transport.start(); now < 5_000; now += 50) {
    for (const ping of taken(wire.KnetType.ping)) receive(wire.knetAnswer(ping, 2), 0, "192.0.2.2");
    timer();
  }
  for (const byte of [1, 2, 3]) transport.broadcast(Uint8Array.of(byte), [2], 1);
  transport.flush();
  return taken(wire.KnetType.data).map((each) => wire.decodeKnetData(each)!);
}

test.each([0, 905, 2_500, 4_990, 5_000, 30_000, 60_000, 65_534])(
  "a ring that restarts with number %i is heard by a peer that takes no hint from pings",
  (firstSeq) => {
    const packets = firstPackets(firstSeq);
    const peer = new wire.KnetReceiver(1, new wire.Assemblies());
    for (let seq = 1; seq <= 5_000; seq += 1) peer.take({ ...packets[0]!, seq });
    expect(packets.map((packet) => peer.take(packet)?.[0]).slice(1)).toEqual([2, 3]);
  },
);
