import { afterEach, expect, mock, spyOn, test } from "bun:test";
import { Limits } from "../../../internal/foundations/base/mod.ts";
import { lookUpAccount } from "../../../internal/host/os/accounts.ts";

afterEach(() => mock.restore());

test("nameServiceMs: a name service that hangs leaves the user unknown", async () => {
  const { spawn } = Bun;
  const hanging = (_argv: string[], { timeout = 0, ...options }) =>
    spawn(["sleep", "600"], { ...options, timeout: timeout / 100 });
  const asked = spyOn(Bun, "spawn").mockImplementation(hanging as typeof spawn);
  expect(await lookUpAccount("slow")).toBeNull();
  expect(asked.mock.calls[0]).toMatchObject([expect.anything(), { timeout: Limits.nameServiceMs }]);
});

test("accountKeptMs: an answer is shared that long, then asked for again", async () => {
  const timers = spyOn(globalThis, "setTimeout");
  const first = lookUpAccount("absent");
  await first;
  expect(lookUpAccount("absent")).toBe(first);
  (timers.mock.calls.find(([, ms]) => ms === Limits.accountKeptMs)![0] as () => void)();
  const second = lookUpAccount("absent");
  expect(second).not.toBe(first);
  await second;
});
