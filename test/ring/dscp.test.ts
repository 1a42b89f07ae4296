import { expect, test } from "bun:test";
import { parseDscp } from "../../internal/foundations/corosync-conf/dscp.ts";
import { Rings } from "./rings.ts";

const FIRST_MARK = `import socket, sys
s = socket.socket(socket.AF_INET, socket.SOCK_DGRAM)
s.setsockopt(socket.IPPROTO_IP, socket.IP_RECVTOS, 1)
s.settimeout(60)
s.bind((sys.argv[1], 5405))
print(s.recvmsg(65536, 64)[1][0][2][0] >> 2)`;

test("ip_dscp takes names and C's numbers", () => {
  expect(["ef", "cs6", "af11", "af43", "63", "0x2e", "056", "0"].map(parseDscp)).toEqual([
    46, 48, 10, 38, 63, 46, 46, 0,
  ]);
  for (const wrong of ["64", "-1", "af44", "cs8", "EF", "08", ""])
    expect(parseDscp(wrong)).toBeNull();
});

test.skipIf(Bun.which("python3") === null).each(["knet", "udpu"])(
  "a peer receives marked packets with %s",
  async (transport) => {
    const rings = new Rings({ net: 149, count: 2, transport, totem: "ip_dscp: af41" });
    try {
      const peer = Bun.spawn(["python3", "-c", FIRST_MARK, rings.address(2)]);
      rings.start(1);
      expect(await new Response(peer.stdout).text()).toBe("34\n");
    } finally {
      await rings.stopAll();
    }
  },
);
