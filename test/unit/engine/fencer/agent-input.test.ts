import { expect, test } from "bun:test";
import { agentInput } from "../../../../internal/engine/fencer/device-parameters.ts";

const BROKEN = "x\nplug=2";

test.each<[string, string, Record<string, string>]>([
  ["a node's name", BROKEN, {}],
  ["an action", "n1", { pcmk_off_action: BROKEN }],
  ["the host argument", "n1", { pcmk_host_argument: BROKEN }],
  ["a parameter's name", "n1", { [BROKEN]: "1" }],
  ["a parameter's value", "n1", { ip: BROKEN }],
])("a line break in %s gives the agent no further option", (_, target, parameters) => {
  const device = { id: "f", agent: "fence_x", parameters, source: "cib" } as const;
  const input = agentInput(device, "off", target, null);
  expect(input).toContain("x plug=2");
  expect(input).not.toContain("\nplug=");
});
