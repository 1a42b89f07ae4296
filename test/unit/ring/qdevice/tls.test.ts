/** Both ends over real sockets on loopback: who is let in, with which certificates. */
import { afterAll, expect, setSystemTime, test } from "bun:test";
import { type AddressInfo, createServer } from "node:net";
import type { DeviceSettings } from "../../../../internal/foundations/corosync-conf/mod.ts";
import { clock } from "../../../../internal/host/os/mod.ts";
import {
  newAuthority,
  newKey,
  newRequest,
  signRequest,
} from "../../../../internal/host/qdevice/authority.ts";
import { type Credentials, pemOf } from "../../../../internal/host/qdevice/certificate-store.ts";
import {
  dialArbitrator,
  SocketStream,
  serverHandshake,
} from "../../../../internal/host/qdevice/mod.ts";
import { ARBITRATOR_NAME, Arbitrator, Connection } from "../../../../internal/ring/qdevice/mod.ts";

const [ours, foreign, key] = [
  await newAuthority("QNet CA"),
  await newAuthority("QNet CA"),
  newKey(),
];

async function credentials(name: string, signer = ours, trusted = ours): Promise<Credentials> {
  const cert = await signRequest(await newRequest(name, key), name, signer);
  return { ca: trusted.certificate.toString(), cert: cert.toString(), key: pemOf(key) };
}

async function expired(name: string, signer = ours): Promise<Credentials> {
  setSystemTime(new Date("1901-01-01"));
  return credentials(name, signer).finally(() => setSystemTime());
}

let handshake = serverHandshake(await credentials(ARBITRATOR_NAME), true);
const options = { tls: "required", certificateRequired: true, mostClients: 9 } as const;
const arbitrator = new Arbitrator(options, clock, { write() {} });
const server = createServer((socket) => {
  const stream = new SocketStream(socket, handshake);
  stream.events = arbitrator.accept(stream, "loopback");
});
await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
afterAll(() => void server.close());

function outcome(own: Credentials, tls = "on"): Promise<string> {
  const settings = {
    host: "127.0.0.1",
    port: (server.address() as AddressInfo).port,
    ipVersion: 4,
    tls,
    clusterName: "c",
    algorithm: "ffsplit",
    tieBreaker: "lowest",
    heuristics: null,
    heartbeatMs: 8_000,
    connectTimeoutMs: 60_000,
  } as DeviceSettings;
  const { promise, resolve } = Promise.withResolvers<string>();
  const connection = new Connection(
    settings,
    { nodeId: 1, ring: { rep: 1, seq: 4 } },
    { clock, dial: (given, events) => dialArbitrator(given, events, () => own) },
    { joined: () => resolve("joined"), message() {}, lost: resolve },
  );
  return promise.finally(() => connection.close());
}

test("only a certificate of the arbitrator's CA for the cluster's name is let in", async () => {
  const refused = "may have refused the certificate";
  expect(await outcome(await credentials("d"))).toContain(refused);
  expect(await outcome(await credentials("c", foreign))).toContain(refused);
  expect(await outcome({ ca: ours.certificate.toString() })).toContain(refused);
  expect(await outcome(await credentials("c"), "off")).toContain("it requires TLS");
  expect(await outcome(await credentials("c"))).toBe("joined");
}, 120_000);

test("a node trusts only the arbitrator that it was set up for", async () => {
  expect(await outcome(await credentials("c", ours, foreign))).toContain(
    "is not that of the arbitrator",
  );
}, 120_000);

test("the dates of a certificate do not count, its signature does", async () => {
  const [own, forged] = [await expired("c"), await expired("c", foreign)];
  expect(await outcome(forged)).toContain("may have refused the certificate");
  expect(await outcome(own)).toBe("joined");
  handshake = serverHandshake(await expired(ARBITRATOR_NAME, foreign), true);
  expect(await outcome(own)).toContain("is not that of the arbitrator");
  handshake = serverHandshake(await expired(ARBITRATOR_NAME), true);
  expect(await outcome(own)).toBe("joined");
}, 120_000);
