/** How often a failing check is made. */
import { expect, test } from "bun:test";
import { Sampler, TICK_MS, type Watch } from "../../../../internal/engine/health/mod.ts";

test.each([
  ["a restart must not rest on an old miss", false, 60],
  ["a node that is not the leader keeps the interval", true, 2],
])("%s", (_, isFollowed, perMinute) => {
  const watch: Watch = {
    kind: "service",
    resource: "db",
    target: { type: "program", path: "/etc/muster/health-checks/leader" },
    timeoutMs: 2_500,
    intervalMs: 30_000,
    isFollowed,
    restart: null,
    addresses: [],
  };
  let asked = 0;
  const sampler = new Sampler(
    watch,
    (done) => {
      asked += 1;
      done({ miss: { code: "exit", detail: "1" } });
      return () => {};
    },
    () => {},
  );
  const inOneMinute = (): number => {
    asked = 0;
    for (let ms = 0; ms < 60_000; ms += TICK_MS) sampler.tick();
    return asked;
  };
  inOneMinute();
  expect(inOneMinute()).toBe(perMinute);
});
