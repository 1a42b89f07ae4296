/** pcs of `pcs-world.ts`, whose requests reach real routes of pcsd on made-up machines. */
import { expect } from "bun:test";
import type { KnownHost, PcsEnvironment } from "../../internal/administration/pcs/mod.ts";
import { err, ok } from "../../internal/foundations/base/mod.ts";
import { pcsdApp } from "../../internal/frontends/api/mod.ts";
import { requestBody } from "../../internal/host/pcsd/mod.ts";
import { COROSYNC, pcsInWorld, type WorldRun } from "./pcs-world.ts";
import { madeUpMachine } from "./pcsd-world.ts";

type Machine = ReturnType<typeof madeUpMachine>;

/** node1 and node2 are a cluster, far1 and far2 another. pcs knows all four. */
export class Machines {
  readonly down = new Set<string>();
  readonly #all = new Map<string, Machine>();

  constructor() {
    const names = ["node1", "node2", "far1", "far2"];
    const hosts = names.map((addr) => [addr, { dest_list: [{ addr, port: 2224 }], token: "t" }]);
    for (const name of names) {
      const machine = madeUpMachine();
      machine.world.tokens.add("hacluster", "t", 0);
      machine.world.knownHosts.change(Object.fromEntries(hosts), []);
      const conf = name.startsWith("far")
        ? COROSYNC.replaceAll("name: node", "name: far")
        : COROSYNC;
      machine.disk.writeAtomic("/etc/corosync/corosync.conf", conf);
      this.#all.set(name, machine);
    }
  }

  at(name: string): Machine {
    return this.#all.get(name)!;
  }

  /** A file of a machine as text; null when there is none. */
  file(name: string, path: string): string | null {
    const bytes = this.at(name).disk.read(path);
    return bytes === null ? null : Buffer.from(bytes).toString("latin1");
  }

  /** Has systemd of a machine say that its cluster runs. Other programs get `answer`. */
  start(name: string, answer = (_argv: string[]) => 0): void {
    const { world, ran } = this.at(name);
    world.run = async (argv) => {
      ran.push(argv);
      if (argv[0] === "systemctl") return { code: 0, stdout: "ActiveState=active\n", stderr: "" };
      return { code: answer(argv), stdout: `${argv[0]} of ${name}\n`, stderr: "" };
    };
  }

  pcs(name: string, line: string, adapt = (env: PcsEnvironment) => env): Promise<WorldRun> {
    return pcsInWorld(line, false, (env) => adapt(this.#environment(name, env)));
  }

  /** Runs a command with `--dry-run`, which must succeed and leave all files alone; its output. */
  async dryRun(
    name: string,
    line: string,
    adapt?: (env: PcsEnvironment) => PcsEnvironment,
  ): Promise<string> {
    const files = () => [...this.#all.values()].map(({ disk }) => [...disk.files]);
    const before = files();
    const run = await this.pcs(name, `${line} --dry-run`, adapt);
    expect(run).toMatchObject({ code: 0, changes: [] });
    expect(files()).toEqual(before);
    return run.stdout;
  }

  #environment(name: string, env: PcsEnvironment): PcsEnvironment {
    const { disk, world } = this.at(name);
    const text = async (path: string) => {
      const content = this.file(name, path);
      return content === null ? err("No such file or directory") : ok(content);
    };
    return {
      ...env,
      corosyncConf: { ...env.corosyncConf, read: () => text("/etc/corosync/corosync.conf") },
      systemFile: text,
      systemBytes: async (path) => disk.read(path),
      systemFolder: async (path) =>
        ok(disk.list(path).map((file) => ({ name: file, changedMs: 0 }))),
      writeSystemFile: async (path, content) => ok(disk.writeAtomic(path, content) ?? null),
      removeAll: async (path) => disk.remove(path),
      nodes: {
        ...env.nodes,
        known: async () =>
          new Map(
            Object.entries(world.knownHosts.hosts()).map(([host, { dest_list, token }]) => [
              host,
              { destinations: dest_list, token },
            ]),
          ),
        remember: async (add, remove) => {
          const hosts = [...add].map(([host, { destinations, token }]) => [
            host,
            { dest_list: destinations, token },
          ]);
          world.knownHosts.change(Object.fromEntries(hosts), [...remove]);
        },
        accept: async (token) => world.tokens.add("hacluster", token, 0),
        call: (...request) => this.#call(...request),
      },
    };
  }

  async #call(
    { destinations, token }: KnownHost,
    path: string,
    form: Record<string, string> = {},
    _limitMs?: number,
    binary: Record<string, Uint8Array> = {},
  ): ReturnType<PcsEnvironment["nodes"]["call"]> {
    const name = destinations[0]!.addr;
    if (this.down.has(name)) return { ok: false, layer: "tcp", message: "connection refused" };
    const answer = await pcsdApp(this.at(name).world, false).request(`/${path}`, {
      method: "POST",
      body: requestBody(path, form, binary),
      headers: { cookie: `token=${token}` },
    });
    const body = await answer.text();
    if (answer.status === 200) return { ok: true, body };
    return {
      ok: false,
      layer: answer.status === 401 ? "authentication" : "refused",
      message: body,
    };
  }
}
