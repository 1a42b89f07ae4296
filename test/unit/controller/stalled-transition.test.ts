/** Actions that wait for each other never run, and nothing fails. */
import { expect, test } from "bun:test";
import { machines, running, service } from "./stage.ts";

const resources = service("a") + service("b");
const order = (first: string, then: string) =>
  `<rsc_order id="${first}-${then}" first="${first}" then="${then}"/>`;
const warned = ({ log }: { log: string[] }) => log.some((line) => line.includes("never ran"));

test("the DC warns of a transition that cannot go on", () => {
  const cluster = machines({ resources, constraints: order("a", "b") + order("b", "a") });
  cluster.powerOn();
  cluster.run(40_000);
  expect([cluster.world.where("a"), warned(cluster)]).toEqual([[], true]);
});

test("and not of one that ends", () => {
  expect(warned(running({ resources, constraints: order("a", "b") }))).toBe(false);
});
