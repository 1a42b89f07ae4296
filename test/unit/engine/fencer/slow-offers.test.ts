import { expect, test } from "bun:test";
import { Context } from "../../../../internal/engine/fencer/context.ts";
import { Operation, type Outcome } from "../../../../internal/engine/fencer/operation.ts";
import type { FencerOptions, Fencing } from "../../../../internal/engine/fencer/types.ts";

function asking(part: Partial<Fencing> = {}) {
  const context = new Context({ nodeName: "a" } as FencerOptions);
  const request = {
    target: "c",
    action: "reboot",
    client: "",
    timeoutMs: 60_000,
    delayMs: 0,
    ...part,
  } as const;
  const ends: Outcome[] = [];
  const operation = new Operation(context, "1", request, {
    members: ["a", "b"],
    levels: [],
    devices: [],
    watchdogMs: null,
    conclude: (end) => ends.push(end),
    release: () => null,
  });
  const device = { device: "pdu", verified: true, timeoutMs: 60_000, required: false };
  return {
    ends,
    operation,
    offer: (node: string) => operation.offered(node, [{ node, ...device }]),
    attemptFails: () => context.fire("f:1:attempt"),
    timeUp: () => context.fire("f:1:query"),
    orders: () => context.end().filter(({ type }) => type === "send").length,
  };
}

test("a device that is slow to say what it fences is waited for", () => {
  const { ends, offer, timeUp, orders } = asking();
  timeUp();
  offer("a");
  expect([ends, orders()]).toEqual([[], 1]);
});

test("but not for ever", () => {
  const { ends, timeUp } = asking();
  timeUp();
  timeUp();
  expect(ends).toMatchObject([{ ok: false, exitStatus: 105 }]);
});

test.each(["answers", "leaves"])(
  "a peer that %s late does not have the target fenced twice",
  (how) => {
    const { operation, offer, timeUp, orders } = asking();
    offer("a");
    timeUp();
    if (how === "answers") offer("b");
    else operation.left("b");
    expect(orders()).toBe(1);
  },
);

test.each(["before", "after"])("a late offer is used that comes %s the others fail", (when) => {
  const { ends, offer, timeUp, attemptFails, orders } = asking();
  offer("a");
  timeUp();
  if (when === "before") offer("b");
  attemptFails();
  if (when === "after") offer("b");
  expect([ends, orders()]).toEqual([[], 2]);
  attemptFails();
  expect(ends).toMatchObject([{ ok: false, exitStatus: 124 }]);
});

test.each<Partial<Fencing>>([{ target: "a" }, { target: "b", action: "on" }])(
  "%j: the target does not fence itself, nor is it unfenced, before all have answered",
  (part) => {
    const { offer, timeUp, orders } = asking(part);
    offer("a");
    timeUp();
    expect(orders()).toBe(0);
    offer("b");
    expect(orders()).toBe(1);
  },
);
