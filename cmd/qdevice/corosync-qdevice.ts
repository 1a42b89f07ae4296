/** The daemon that casts the arbitrator's vote on a cluster node. */

import { errOut, readStdin } from "../../internal/command-support/program/mod.ts";
import { IDLE_NOTE } from "../../internal/engine/node/mod.ts";
import { err, Limits, type Result } from "../../internal/foundations/base/mod.ts";
import {
  type DeviceSettings,
  parseConf,
  readConfUnresolved,
  readDeviceSettings,
} from "../../internal/foundations/corosync-conf/mod.ts";
import type { Cancel, Log } from "../../internal/foundations/ports/mod.ts";
import { spawn } from "../../internal/host/agents/mod.ts";
import { EngineJournal } from "../../internal/host/engine/mod.ts";
import { disk } from "../../internal/host/files/mod.ts";
import { Paths, random, rootPrefix, underRoot } from "../../internal/host/os/mod.ts";
import {
  CertificateStore,
  dialArbitrator,
  type RingLink,
  registerWithRing,
} from "../../internal/host/qdevice/mod.ts";
import { CutList } from "../../internal/host/ring-daemon/mod.ts";
import {
  type ClientPorts,
  Connection,
  type ConnectionPorts,
  DeviceClient,
  NODE_CERTIFICATES,
  type ProtocolError,
} from "../../internal/ring/qdevice/mod.ts";
import { withCuts } from "./cut.ts";
import { patientClock, runDaemon, type Service } from "./daemon.ts";
import { readOptions, usageError } from "./options.ts";

const USAGE = `usage: corosync-qdevice [-dfh] [-t node_id]

  -d          Log debug messages too.
  -f          Stay in the foreground.
  -t node_id  Read a corosync.conf from standard input, test whether its
              arbitrator accepts this node, and exit.
`;

const REGISTER_AGAIN_MS = 1_000;
const HEURISTICS_PATH = "/usr/sbin:/usr/bin:/sbin:/bin";

const network: ConnectionPorts = {
  clock: patientClock,
  dial: (settings, events) =>
    dialArbitrator(settings, events, () =>
      new CertificateStore(underRoot(NODE_CERTIFICATES)).credentials("cluster"),
    ),
};

export async function main(argv: string[], name: string): Promise<number> {
  const given = readOptions(name, argv, "dfS:t:", USAGE);
  if (typeof given === "number") return given;
  const nodeId = given.get("t");
  if (nodeId === undefined) return runDaemon("corosync-qdevice", argv, given, followRing);
  if (!/^\d+$/.test(nodeId) || Number(nodeId) >= 2 ** 32)
    return usageError(`${name}: '${nodeId}' is not a node id\n`);
  const settings = settingsIn(readStdin(Limits.pcsdBodyBytes) ?? "");
  const problem = settings.ok
    ? await tryArbitrator(settings.value, Number(nodeId))
    : settings.error;
  if (problem !== null) errOut(`${problem}\n`);
  return problem === null ? 0 : 1;
}

/** Outlasts the ring: each new ring process gets a new client. */
function followRing(log: Log): Service {
  let client: DeviceClient | null = null;
  let link: RingLink;
  let lastReason = "";
  let stopped = false;
  const dial = rootPrefix() === "" ? network.dial : withCuts(network.dial, new CutList());
  const poll: ClientPorts["poll"] = (vote, done) => link.poll(vote, done);
  const journal = new EngineJournal(underRoot(Paths.journalFolder), log);
  const isIdle = (): boolean => journal.has(IDLE_NOTE);
  const register = (): void => {
    link = registerWithRing(underRoot(Paths.ringSocket), (view) => {
      lastReason = "";
      if (client !== null) client.update(view);
      else
        client = new DeviceClient(view, {
          ...network,
          dial,
          log,
          random,
          runCommand,
          poll,
          isIdle,
        });
    });
    void link.ended.then((reason) => {
      client?.stop();
      client = null;
      if (stopped) return;
      if (reason !== lastReason)
        log.write("warning", `The quorum device is not registered with corosync: ${reason}`);
      lastReason = reason;
      setTimeout(register, REGISTER_AGAIN_MS);
    });
  };
  register();
  return {
    status: () => client?.status ?? null,
    stop() {
      stopped = true;
      link.close();
      client?.stop();
    },
  };
}

function runCommand(argv: string[], timeoutMs: number, done: (passed: boolean) => void): Cancel {
  return spawn.run({ argv, env: { PATH: HEURISTICS_PATH }, timeoutMs }, ({ outcome, code }) =>
    done(outcome === "exited" && code === 0),
  );
}

function settingsIn(text: string): Result<DeviceSettings> {
  const tree = parseConf(text);
  if (!tree.ok) return err(tree.error.message);
  const config = readConfUnresolved(tree.value);
  if (!config.ok) return err(config.error.message);
  return readDeviceSettings(tree.value, config.value) ?? err("corosync.conf has no quorum device");
}

/** What a node is told while it or its peers are connected with the settings that they run on. */
const IN_USE: (ProtocolError | undefined)[] = [
  "a node with this cluster name and node id is connected already",
  "other nodes of this cluster use another algorithm",
  "other nodes of this cluster use another tie breaker",
];

/** Why the device could not vote here, or null. The attempt reports no ring, so it moves no vote. */
function tryArbitrator(settings: DeviceSettings, nodeId: number): Promise<string | null> {
  const present = disk.read(underRoot(Paths.corosyncConf)) ?? [];
  const isChange = settingsIn(Buffer.from(present).toString()).ok;
  const { promise, resolve } = Promise.withResolvers<string | null>();
  const failure = `Cannot connect to the arbitrator ${settings.host}:${settings.port}`;
  const connection = new Connection(settings, { nodeId, ring: { rep: nodeId, seq: 0 } }, network, {
    joined() {
      connection.close();
      resolve(null);
    },
    message() {},
    lost: (reason, refusal) =>
      resolve(isChange && IN_USE.includes(refusal) ? null : `${failure}: ${reason}`),
  });
  return promise;
}
