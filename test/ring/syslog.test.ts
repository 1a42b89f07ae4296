/** Each daemon reaches /dev/log by itself, where no systemd collects its standard error. */
import { afterAll, expect, test } from "bun:test";
import { existsSync, mkdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { musterBinary } from "../harness/sandbox-fixture.ts";
import { until } from "../lab/harness/machines.ts";
import { Rings } from "./rings.ts";

const LIMIT_S = 240;
/** The runtime has no datagram sockets in the file system. */
const LISTENER = `use IO::Socket::UNIX; $| = 1;
my $s = IO::Socket::UNIX->new(Type => SOCK_DGRAM, Local => $ARGV[0]);
while (defined $s->recv(my $line, 9999)) { print "$line\\n" }`;

const rings = new Rings({ net: 91, count: 1 });
afterAll(() => rings.stopAll());

test.skipIf(Bun.which("perl") === null)(
  "ring, engine and pcsd write to syslog, each with its facility",
  async () => {
    const [socket, file] = [join(rings.root(1), "dev/log"), join(rings.dir, "syslog")];
    mkdirSync(join(rings.root(1), "dev"));
    await using _ = Bun.spawn(["perl", "-e", LISTENER, socket], { stdout: Bun.file(file) });
    await until("the socket", () => existsSync(socket), LIMIT_S);
    rings.edit((text) => `${text}logging {\nsyslog_facility: local4\n}\n`);
    await rings.form();
    const env = {
      ...process.env,
      MUSTER_ROOT: rings.root(1),
      PCMK_logfacility: "local5",
      PCSD_BIND_ADDR: rings.address(1),
    };
    for (const command of ["engine", "pcsd"]) {
      const argv = [musterBinary, command];
      rings.processes.set(rings.processes.size + 1, Bun.spawn(argv, { env, stderr: "ignore" }));
    }
    const facilities = (): Record<string, number> =>
      Object.fromEntries(
        readFileSync(file, "utf8")
          .matchAll(/^<(\d+)>([\w-]+)/gm)
          .map(([, code, name]) => [name, Number(code) >> 3]),
      );
    // The engine writes Pacemaker's lines under the name of the daemon that has them there.
    const expected = { corosync: 20, "muster-engine": 21, "pacemaker-controld": 21, pcsd: 3 };
    const haveWritten = (): boolean => Object.keys(expected).every((name) => name in facilities());
    await until("lines of all of them", haveWritten, LIMIT_S);
    expect(facilities()).toMatchObject(expected);
    expect(readFileSync(file, "utf8")).toMatch(/notice: Node \S+ state is now member/);
  },
  600_000,
);
