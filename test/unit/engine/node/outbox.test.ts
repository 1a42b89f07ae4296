import { expect, test } from "bun:test";
import type { ChangeReason } from "../../../../internal/engine/controller/mod.ts";
import { Outbox } from "../../../../internal/engine/node/group/outbox.ts";
import type { Applied } from "../../../../internal/engine/node/group/replica.ts";

test("while the disk stalls the configuration waits for it, and the status does not", () => {
  const outbox = new Outbox();
  const answered: string[] = [];
  const change = (name: string, reason: ChangeReason, changed: boolean, configChanged: boolean) => {
    const sent = outbox.add({ kind: "change", reason, requests: [] }, true, () =>
      answered.push(name),
    );
    outbox.applied(sent!.serial, { failure: null, changed, configChanged } as Applied);
    outbox.nextWrite();
  };
  change("first", "client", true, true);
  change("first again", "client", false, false);
  change("second", "client", true, true);
  change("fail count", "attributes", true, false);
  expect(answered.splice(0)).toEqual(["fail count"]);
  outbox.written(1, null);
  expect(answered.splice(0)).toEqual(["first", "first again"]);
  outbox.written(outbox.nextWrite()!, null);
  expect(answered).toEqual(["second"]);
});

test("changes that a join has held up are sent in the order in which they were made", () => {
  const outbox = new Outbox();
  const add = (synced: boolean) =>
    outbox.add({ kind: "change", reason: "history", requests: [] }, synced, null);
  add(true);
  add(false);
  outbox.dropped(1);
  expect(outbox.release().map(({ serial }) => serial)).toEqual([1, 2]);
});

test("a failed write is known until one succeeds", () => {
  const outbox = new Outbox();
  outbox.replaced();
  outbox.written(outbox.nextWrite()!, "No space left on device");
  outbox.retry();
  const again = outbox.nextWrite()!;
  expect(outbox.writeError).toBe("No space left on device");
  outbox.written(again, null);
  expect(outbox.writeError).toBeNull();
});
