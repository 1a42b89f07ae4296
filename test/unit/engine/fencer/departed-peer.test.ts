import { expect, test } from "bun:test";
import { Context } from "../../../../internal/engine/fencer/context.ts";
import { Operation } from "../../../../internal/engine/fencer/operation.ts";
import type { Offer } from "../../../../internal/engine/fencer/plan.ts";
import type { FencerOptions, Fencing } from "../../../../internal/engine/fencer/types.ts";

function offer(node: string, device: string): Offer {
  return { node, device, verified: node === "b", timeoutMs: 60_000, required: false } as Offer;
}

test.each(["query", "first level"])("a peer that left during the %s is asked no more", (when) => {
  const context = new Context({ nodeName: "a" } as FencerOptions);
  context.begin({ monotonicMs: 0, wallMs: 0 });
  const request = { target: "c", action: "off", timeoutMs: 60_000, delayMs: 0 } as Fencing;
  const levels = ["board", "power"].map((device, at) => ({ index: at + 1, devices: [device] }));
  const operation = new Operation(context, "op", request, {
    members: ["a", "b"],
    levels,
    devices: [],
    watchdogMs: null,
    conclude: () => null,
    release: () => null,
  });
  operation.offered("b", [offer("b", "board"), offer("b", "power")]);
  if (when === "query") operation.left("b");
  operation.offered("a", [offer("a", "power")]);
  if (when !== "query") operation.left("b");
  const last = context.end().findLast((effect) => effect.type === "send");
  expect(last).toMatchObject({ to: "a", message: { device: "power" } });
});
