import { expect, test } from "bun:test";
import { Arrivals } from "../../../internal/command-support/pcsd/arrivals.ts";
import { Limits } from "../../../internal/foundations/base/mod.ts";

/** The addresses in the order in which they are let in, and how many connections were closed. */
async function arrive(addresses: string[]) {
  const seen = { order: [] as string[], closed: 0 };
  const arrivals = new Arrivals((socket) => seen.order.push(socket.remoteAddress!));
  for (const remoteAddress of addresses)
    arrivals.add({ remoteAddress, destroy: () => seen.closed++ } as never);
  while (seen.order.length + seen.closed < addresses.length) await new Promise(setImmediate);
  return seen;
}

test("a burst of connections from one address does not stand before another's", async () => {
  const { order } = await arrive([...Array(30).fill("a"), "b"]);
  expect(order.indexOf("b")).toBe(2);
});

test("pcsdArrivals", async () => {
  const { all, address } = Limits.pcsdArrivals;
  expect((await arrive(Array(address).fill("a"))).closed).toBe(0);
  const ofOne = await arrive([...Array(address * 3).fill("a"), "b"]);
  expect([ofOne.order.length, ofOne.order.includes("b")]).toEqual([address + 2, true]);
  const ofMany = await arrive(Array.from({ length: all * 3 }, (_, index) => `a${index}`));
  expect(ofMany.order.length).toBe(all + 1);
});
