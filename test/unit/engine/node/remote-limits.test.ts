import { expect, test } from "bun:test";
import { ToolFlow } from "../../../../internal/engine/node/remote/flow.ts";
import { type LrmdRequest, Rc } from "../../../../internal/engine/node/remote/lrmd/messages.ts";
import { Registry } from "../../../../internal/engine/node/remote/lrmd/registry.ts";
import { Limits } from "../../../../internal/foundations/base/mod.ts";

test("a full registry takes only the resources that it knows", () => {
  const registry = new Registry({ busy: () => [], recurring: () => [] });
  const add = (n: number): number =>
    registry.add({ lrmd_rsc_id: `r${n}` } as LrmdRequest<"lrmd_rsc_register">);
  const codes = Array.from({ length: 2 * Limits.remoteResources }, (_, n) => add(n));
  expect(codes.indexOf(Rc.full)).toBe(Limits.remoteResources);
  expect([codes.at(-1), add(0)]).toEqual([Rc.full, Rc.ok]);
});

test("behind a full window only small answers pass", () => {
  const sent: (number | string)[] = [];
  const flow = new ToolFlow((each) => sent.push(each.kind === "answer" ? each.id : each.kind));
  const { remoteWindowCharacters: window, remoteSmallCharacters: small } = Limits;
  for (const [id, size] of [window - 100, 4 * window, 4 * small, small - 100].entries())
    flow.answer(id, { ok: true, value: { devices: ["x".repeat(size)] } });
  expect(sent).toEqual([0, 1, "ping", 3]);
  flow.receipt();
  expect(sent.at(-1)).toBe(2);
});
