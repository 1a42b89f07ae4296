import { expect, test } from "bun:test";
import { readAction } from "../../../../internal/engine/controller/mod.ts";
import { Slots } from "../../../../internal/engine/controller/slots.ts";
import { Element } from "../../../../internal/foundations/xml/mod.ts";

function start() {
  return readAction(new Element("rsc_op", { operation: "start", on_node: "node1" }));
}

test("on a loaded node, a slow action counts only against the limit without load", () => {
  const slots = new Slots(
    () => 1,
    () => 2,
  );
  const age = (ticks: number): boolean => {
    for (let left = ticks; left > 0; left--) slots.tick();
    return slots.hasRoom("node1");
  };
  const first = start();
  slots.occupy(first);
  expect([age(9), age(1)]).toEqual([false, true]);
  slots.occupy(start());
  expect(age(10)).toBe(false);
  slots.release(first);
  expect(age(0)).toBe(true);
  slots.occupy(start());
  expect(age(0)).toBe(false);
});
