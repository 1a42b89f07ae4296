/** A corosync.conf of version 0.1.0 keeps its meaning. */
import { expect, test } from "bun:test";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import {
  type CorosyncConfig,
  migrateFromFirstRelease,
  parseConf,
  readConfUnresolved,
} from "../../../../internal/foundations/corosync-conf/mod.ts";
import { musterBinary } from "../../../harness/sandbox-fixture.ts";

const node = (n: number): string =>
  `node {\nname: node${n}\nnodeid: ${n}\nring0_addr: 192.0.2.${n}\nring1_addr: 192.0.3.${n}\n}\n`;
const file = (totem: string, quorum = ""): string =>
  `# caf\xe9\ntotem {\n${totem}\n}\nnodelist {\n${node(1)}${node(2)}}\n` +
  `quorum {\nprovider: corosync_votequorum\n${quorum}\n}\n`;
const link = (options: string): string => `interface {\n${options}\n}\n`;
const ports = ({ links }: CorosyncConfig): number[] => links.map(({ port }) => port);
const tie = (ids: string): string => file("", `auto_tie_breaker: 1\nauto_tie_breaker_node: ${ids}`);

test.each<[string, string, (config: CorosyncConfig) => unknown, unknown]>([
  ["secauth", file("\tsecauth:  yes\r"), ({ crypto }) => crypto.cipher, "aes256"],
  ["ringnumber", file(link("ringnumber: 1\nmcastport: 6000")), ports, [5405, 6000]],
  [
    "two sections of a link",
    file(link("linknumber: 1\nmcastport: 6000") + link("mcastport: 7000") + link("ringnumber: 1")),
    ports,
    [7000, 5406],
  ],
  [
    "clear_node_high_bit",
    file("transport: udpu\nclear_node_high_bit: yes").replace(/(nodeid|ring1_addr).*/g, ""),
    ({ nodes }) => nodes[0]!.nodeId,
    0xc0000201,
  ],
  ["a colon", file("interface: {\nmcastport: 6000\n}"), ports, [5405, 5406]],
  ["a comma", tie("1, 2"), ({ quorum }) => quorum.autoTieBreakerNode, [2]],
  ["only commas", tie("2,1"), ({ quorum }) => quorum.autoTieBreakerNode, [2, 1]],
])("%s", (_, before, pick, wanted) => {
  const meaning = (text: string): unknown => {
    const tree = parseConf(text);
    const read = tree.ok ? readConfUnresolved(tree.value) : tree;
    return read.ok ? pick(read.value) : read.error.message;
  };
  const { text } = migrateFromFirstRelease(before);
  expect(meaning(before)).not.toEqual(wanted);
  expect(meaning(text)).toEqual(wanted);
  expect(migrateFromFirstRelease(text)).toEqual({ text, changes: [] });
});

test("other files stay as they are", () => {
  for (const text of [file("secauth: on\nclear_node_high_bit: yes\n# ringnumber: 1"), "totem {"])
    expect(migrateFromFirstRelease(text)).toEqual({ text, changes: [] });
});

test("the command keeps the old file beside the new one, with the same rights", () => {
  const root = mkdtempSync(join(tmpdir(), "muster-migrate-"));
  const path = join(root, "etc/corosync/corosync.conf");
  try {
    mkdirSync(join(root, "etc/corosync"), { recursive: true });
    writeFileSync(path, file("secauth: yes"), { encoding: "latin1", mode: 0o600 });
    const env = { ...process.env, MUSTER_ROOT: root };
    expect(Bun.spawnSync([musterBinary, "migrate", "0.1.0"], { env }).exitCode).toBe(0);
    const found = [path, `${path}.0.1.0`].map((each) => [
      readFileSync(each, "latin1"),
      statSync(each).mode & 0o777,
    ]);
    expect(found).toEqual([
      [file("secauth: on"), 0o600],
      [file("secauth: yes"), 0o600],
    ]);
  } finally {
    rmSync(root, { recursive: true });
  }
});
