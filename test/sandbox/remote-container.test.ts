/** The daemon as a container runs it. */
import { expect, test } from "bun:test";
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { type Attributes, tag } from "../../internal/engine/node/remote/lrmd/xml.ts";
import { Paths } from "../../internal/host/os/paths.ts";
import { RemoteSocket } from "../../internal/host/remote/socket.ts";
import { TlsStream } from "../../internal/host/remote/tls-stream.ts";
import { musterBinary, until } from "../harness/sandbox-fixture.ts";

const [host, port, KEY] = ["127.150.0.91", 3121, "the key"];
const AGENT = { lrmd_class: "ocf", lrmd_provider: "test", lrmd_type: "Tell" };
const LOG = `${Paths.logFolder}/pacemaker.log`;

function rootWith(files: Record<string, string>): string {
  const root = mkdtempSync(join(tmpdir(), "remote-container-"));
  for (const [path, text] of Object.entries({
    "etc/pacemaker/authkey": KEY,
    [LOG]: "",
    ...files,
  })) {
    mkdirSync(dirname(join(root, path)), { recursive: true });
    writeFileSync(join(root, path), text, { mode: 0o700 });
  }
  return root;
}

/** Has the daemon stop a resource, as a Pacemaker cluster would. */
function drive(): RemoteSocket {
  const ask = (lrmd_op: string, data: Attributes): void => {
    const callData = tag("lrmd_calldata", {}, tag("lrmd_rsc", { lrmd_rsc_id: "d", ...data }));
    socket.send(Buffer.from(tag("lrmd_command", { lrmd_op }, callData)));
  };
  const stream = new TlsStream("client", { key: Buffer.from(KEY) });
  const socket = RemoteSocket.connect({ host, port }, stream, {
    opened() {
      ask("register", { lrmd_protocol_version: "1.2", lrmd_is_ipc_provider: true });
      ask("lrmd_rsc_register", AGENT);
      ask("lrmd_rsc_exec", { lrmd_rsc_action: "stop", lrmd_timeout: 20_000 });
    },
    frame() {},
    closed() {},
  });
  return socket;
}

test.each(["full", "vars"])(
  "with PCMK_remote_pid1=%s agents get the variables of pcmk-init.env that are not set yet",
  async (PCMK_remote_pid1) => {
    const root = rootWith({
      "etc/pacemaker/pcmk-init.env": "PGDATA=/srv/db\nGIVEN=file\n",
      [`${Paths.ocfRoot}/resource.d/test/Tell`]: `#!/bin/sh\ncd "\${0%/*}"\necho "$PGDATA $GIVEN" >told.new\nmv told.new told\n`,
    });
    const [told, log] = [join(root, Paths.ocfRoot, "resource.d/test/told"), join(root, LOG)];
    const env = { MUSTER_ROOT: root, PCMK_remote_address: host, PCMK_remote_pid1, GIVEN: "bundle" };
    const daemon = Bun.spawn([musterBinary, "remoted"], { env, stdout: "ignore" });
    let driver: RemoteSocket | undefined;
    try {
      await until("it listens", 30_000, () => readFileSync(log, "utf8").includes("is ready"));
      driver = drive();
      await until("the agent has run", 30_000, () => existsSync(told));
      expect(readFileSync(told, "utf8")).toBe("/srv/db bundle\n");
    } finally {
      driver?.close();
      daemon.kill("SIGTERM");
      await daemon.exited;
      rmSync(root, { recursive: true });
    }
  },
  90_000,
);

const WITHOUT_CHOWN = "setpriv --bounding-set=-chown";
const canConfine = Bun.spawnSync(["sh", "-c", `unshare --mount ${WITHOUT_CHOWN} true`]).success;
if (!canConfine)
  console.log("SKIPPED: the daemon without CAP_CHOWN needs root, unshare and setpriv");

test.skipIf(!canConfine)(
  "it listens without the right to change owners",
  async () => {
    const root = rootWith({ group: "haclient:x:189:\n" });
    const env = { MUSTER_ROOT: root, PCMK_remote_address: host, PATH: process.env["PATH"] };
    const script = `mount --bind "$0" /etc/group && exec ${WITHOUT_CHOWN} "$1" remoted`;
    const command = ["unshare", "--mount", "sh", "-c", script, join(root, "group"), musterBinary];
    const daemon = Bun.spawn(command, { env, stdout: "ignore" });
    try {
      const listens = (): boolean => readFileSync(join(root, LOG), "utf8").includes("is ready");
      await until("it listens or ends", 30_000, () => listens() || daemon.exitCode !== null);
      expect(listens()).toBe(true);
    } finally {
      daemon.kill("SIGTERM");
      await daemon.exited;
      rmSync(root, { recursive: true });
    }
  },
  90_000,
);
