import { expect, test } from "bun:test";
import { flagsOf } from "../../../../internal/engine/scheduler/model/action-flags.ts";
import { A } from "../../../../internal/engine/scheduler/model/constants.ts";

// Found by the fuzzer with clone-max=3852: each ordering asked every instance.
test("one instance that must and can start settles the flags of its clone's start", () => {
  let asked = 0;
  const instance = {
    isPrimitive: true,
    get actions() {
      asked += 1;
      return [{ task: "start", flags: A.runnable, resource: null }];
    },
  };
  const resource = { variant: 2, children: Array(3852).fill(instance) };
  const flags = flagsOf({ task: "start", flags: A.optional, resource } as never, null);
  expect([flags, asked]).toEqual([A.runnable | A.pseudo, 1]);
});
