import { expect, test } from "bun:test";
import { parseConf } from "../../../../internal/foundations/corosync-conf/mod.ts";
import { interpret, Member } from "../../../../internal/ring/member/mod.ts";
import { MCAST_HEADER_SIZE } from "../../../../internal/ring/wire/mod.ts";

function memberOf(totem: string, address: string): Member {
  const tree = parseConf(
    `totem {\n${totem}\n}\nnodelist {\nnode {\nnodeid: 1\nring0_addr: a\n}\n}`,
  );
  const read = tree.ok ? interpret("file", tree.value, new Map([["a", [address]]])) : tree;
  if (!read.ok) throw new Error(read.error.message);
  const config = { ...read.value, me: read.value.settings.nodes[0]! };
  const ignore = (): void => {};
  return new Member(
    { config, ringSeq: 4 },
    {
      loopback: ignore,
      storeRingSeq: ignore,
      log: ignore,
      recordAlone: () => {},
      readFile: ignore,
      end: ignore,
    },
  );
}

test.each([
  ["udpu", "192.0.2.1", 0, 1472],
  ["udpu", "2001:db8::1", 0, 1452],
  ["udp", "192.0.2.1", 1400, 1372],
  ["udpu", "192.0.2.1", 65536, 65507],
  ["udpu", "2001:db8::1", 128, 128],
  ["knet", "192.0.2.1", 0, 65536],
])(
  "%s on %s, netmtu %i: a recovery packet has up to %i bytes",
  (transport, address, mtu, bytes) => {
    const member = memberOf(`transport: ${transport}\nnetmtu: ${mtu}`, address);
    const largest = (): number => member.stack.totem.settings.payloadLimit + 2 * MCAST_HEADER_SIZE;
    expect(largest()).toBe(bytes);
    member.apply(member.config);
    expect(largest()).toBe(bytes);
  },
);
