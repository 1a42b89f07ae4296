/** One ring of this build and of an earlier release, whose executable MUSTER_RELEASED names. */
import { expect, test } from "bun:test";
import { atRest, Rings, type RingsOptions } from "./rings.ts";

const released = process.env["MUSTER_RELEASED"];
if (released === undefined) console.log("a ring of two releases needs MUSTER_RELEASED: SKIPPED");

const port = (link: number): string =>
  `interface {\nringnumber: ${link}\nmcastport: ${5500 + 2 * link}\n}\n`;

/** Only 0.1.0 read these settings differently from Corosync. `muster migrate` rewrites them for it, without a reload. */
test.skipIf(released === undefined).each<[string, string, Partial<RingsOptions>]>([
  ["secauth: yes", "secauth: on", { transport: "knet", totem: "secauth: yes" }],
  ["ringnumber", "linknumber", { transport: "knet", links: 2, totem: port(0) + port(1) }],
])(
  "node by node, with %p, which for 0.1.0 is made %p",
  async (from, to, options) => {
    const rings = new Rings({ net: 100, count: 3, ...options });
    try {
      for (const node of [1, 2, 3]) rings.start(node, {}, released);
      const client = await rings.connect(1, "g");
      const members = (count: number): Promise<void> =>
        client.until(() => client.quorum?.members.length === count, 60_000);
      await members(3);
      if (Bun.spawnSync([released!, "--version"]).stdout.includes("0.1.0"))
        rings.edit((text) => text.replaceAll(from, to));
      for (const node of [2, 3]) {
        await rings.kill(node, "SIGTERM");
        await members(2);
        rings.start(node);
        await members(3);
      }
      await atRest(() => String(client.events.length));
      const before = client.events.length;
      // Long enough for the quick detection of the older node to miss signs of life.
      await Bun.sleep(2000);
      expect(client.events.length).toBe(before);
    } finally {
      await rings.stopAll();
    }
  },
  300_000,
);
