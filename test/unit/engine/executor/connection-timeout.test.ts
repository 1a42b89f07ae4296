import { expect, test } from "bun:test";
import { judge } from "../../../../internal/engine/executor/outcome.ts";
import type { OperationRequest } from "../../../../internal/engine/executor/types.ts";
import { succeeded } from "../../../../internal/engine/node/remote/link.ts";

test("a connection that timed out says why, not that it took its whole timeout", () => {
  const agent = { class: "ocf", provider: "pacemaker", type: "remote" };
  const request = { agent, action: "start", timeoutMs: 60_000 } as OperationRequest;
  const error = "Timed out connecting to far1 port 3121: Failed to connect";
  expect(judge(request, { ...succeeded, outcome: "timeout", error }).exitReason).toBe(error);
});
