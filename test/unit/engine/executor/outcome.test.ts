import { expect, test } from "bun:test";
import { lsbResult } from "../../../../internal/engine/executor/mod.ts";

test.each(["monitor", "status"])("an init script's 3 at %s is 'not running'", (action) => {
  expect(lsbResult(action, 3)).toBe(7);
});
