/** Old files give all links one port, and a node with one interface has one address for them. */
import { expect, test } from "bun:test";
import { Rings } from "./rings.ts";

async function expectLinks(rings: Rings, wanted: string): Promise<void> {
  const links = (): string | undefined =>
    rings
      .tool(1, "corosync-cfgtool", "-sb")
      .match(/\bn\d+/g)
      ?.join(" ");
  for (let tries = 0; tries < 60 && links() !== wanted; tries += 1) await Bun.sleep(500);
  expect(links()).toBe(wanted);
}

test("links with one address and port are watched apart, and one outlasts the other", async () => {
  const totem = [0, 1].map((link) => `interface {\nlinknumber: ${link}\nmcastport: 5405\n}`);
  const rings = new Rings({
    net: 167,
    count: 3,
    transport: "knet",
    links: 2,
    totem: totem.join("\n"),
  });
  for (const node of [1, 2]) {
    rings.edit((text) => text.replace(rings.address(node, 1), rings.address(node)));
  }
  try {
    const [first, , third] = await rings.form();
    await expectLinks(rings, "n33 n33");
    rings.cut(1, [3], 0);
    await expectLinks(rings, "n31 n33");
    rings.edit((text) => text.replaceAll(/ring0_addr.*/g, "").replace(totem[0]!, ""));
    rings.tool(1, "corosync-cfgtool", "-R");
    await expectLinks(rings, "n33");
    third!.send("over link 1");
    await first!.until(() => first!.lastText === "over link 1", 60_000);
  } finally {
    await rings.stopAll();
  }
}, 240_000);
