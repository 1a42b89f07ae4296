/** Real Corosync on node1, ours on node2 and node3, either on node4; all under traffic. */
import { randomBytes } from "node:crypto";
import { writeFileSync } from "node:fs";
import { RecordingClient } from "../../../ring/rings.ts";
import { ensure } from "../../harness/checks.ts";
import { leaderOf, must, on, until } from "../../harness/machines.ts";

const LIMIT_S = 120;
const SEND_EVERY_MS = 200;
const REAL_SENDER = `
import ctypes as c, struct, time
cpg, handle, data = c.CDLL("libcpg.so.4"), c.c_uint64(), c.create_string_buffer(b"r" * 3000)
cpg.cpg_initialize(c.byref(handle), bytes(16))
while cpg.cpg_join(handle, struct.pack("I128s", 1, b"g")) != 1: time.sleep(0.1)
while True:
    cpg.cpg_mcast_joined(handle, 2, struct.pack("PN", c.addressof(data), 3000), 1)
    cpg.cpg_dispatch(handle, 2)
    time.sleep(${SEND_EVERY_MS / 1000})
`;

const inside = (id: number, path: string): string => `/proc/${leaderOf(`node${id}`)}/root${path}`;

export class MixedRing {
  nodes = [1, 2, 3];
  links = [0, 1];
  key = randomBytes(256);
  readonly totem: Record<string, string | number> = {
    token: 10_000,
    token_coefficient: 0,
    secauth: "on",
  };
  readonly real = new Set([1]);
  readonly #clients: RecordingClient[] = [];
  /** `SENDER>RECEIVER` */
  readonly #heard = new Set<string>();
  #reloads = 0;

  async form(): Promise<void> {
    this.write();
    for (const id of this.nodes) this.start(id);
    await this.#sameVotes();
    writeFileSync(inside(1, "/root/sender.py"), REAL_SENDER);
    must("node1", "systemd-run python3 /root/sender.py");
    for (const id of [2, 3]) {
      const client = new RecordingClient(inside(id, "/run/muster/ring.sock"), "g");
      client.onMessage = ({ from }) => this.#heard.add(`${from.nodeId}>${id}`);
      ensure(await client.opened(), `node${id} takes no client`);
      setInterval(() => client.send("o".repeat(3000)), SEND_EVERY_MS).unref();
      this.#clients.push(client);
    }
  }

  run(id: number, line: string): string {
    return on(`node${id}`, this.#program(id) + line).out;
  }

  start(id: number): void {
    must(`node${id}`, `systemd-run --unit=ring --collect ${this.#program(id)}corosync -f`);
  }

  /** The files of all listed nodes; `spoiled` gets one that is cut short. */
  write(spoiled?: number): void {
    const section = (name: string, lines: string[]): string =>
      `${name} {\n${lines.join("\n")}\n}\n`;
    const node = (id: number): string =>
      section("node", [
        `name: node${id}`,
        `nodeid: ${id}`,
        ...this.links.map((link) => `ring${link}_addr: 10.77.${Math.min(link, 1)}.1${id}`),
      ]);
    const totem = { version: 2, cluster_name: "mixed", ...this.totem };
    const text = [
      section(
        "totem",
        Object.entries(totem).map((pair) => pair.join(": ")),
      ),
      section("nodelist", this.nodes.map(node)),
      section("quorum", ["provider: corosync_votequorum"]),
      section("logging", ["to_logfile: yes", "logfile: /var/log/corosync/corosync.log"]),
    ].join("");
    for (const id of this.nodes) {
      writeFileSync(inside(id, "/etc/corosync/authkey"), this.key);
      writeFileSync(
        inside(id, "/etc/corosync/corosync.conf"),
        id === spoiled ? text.slice(0, -2) : text,
      );
    }
  }

  /** Asked for by each node in turn. The token changes each time, which shows who has read the file. */
  reload(spoiled?: number): void {
    this.#reloads += 1;
    this.totem["token"] = 10_000 + ((this.#reloads * 997) % 5_000);
    this.write(spoiled);
    this.run(1 + (this.#reloads % 3), "corosync-cfgtool -R");
  }

  async verify(): Promise<void> {
    await this.#sameVotes();
    await this.#all("corosync-cmapctl -g runtime.config.totem.token", (text) =>
      text.includes(`= ${this.totem["token"]}`),
    );
    await this.#all(
      "corosync-cfgtool -s",
      (text) =>
        !text.includes("disconn") && text.match(/(?<=LINK ID )\d/g)?.join() === this.links.join(),
    );
    // Twice: the first may have waited in the socket since before the change.
    for (let round = 0; round < 2; round += 1) {
      this.#heard.clear();
      await until("all are heard", () => this.#heard.size === 3 * this.#clients.length, LIMIT_S);
    }
    for (const event of this.#clients.flatMap((client) => client.events)) {
      if (event.type === "membership")
        ensure(event.left.length === 0, `lost ${JSON.stringify(event.left)}`);
    }
  }

  #program(id: number): string {
    return this.real.has(id) ? "/usr/sbin/" : "/usr/local/bin/muster ";
  }

  #sameVotes(): Promise<void> {
    const count = this.nodes.length;
    const wanted = new RegExp(
      `Expected votes: +${count}.*Total votes: +${count}\\s+Quorum: +${(count >> 1) + 1}`,
      "s",
    );
    return this.#all("corosync-quorumtool -s", (text) => wanted.test(text));
  }

  async #all(line: string, right: (text: string) => boolean): Promise<void> {
    for (const id of this.nodes) {
      await until(`node${id}: ${line}`, () => right(this.run(id, line)), LIMIT_S).catch((error) => {
        throw new Error(`${error.message}\n${this.run(id, line)}`);
      });
    }
  }
}
