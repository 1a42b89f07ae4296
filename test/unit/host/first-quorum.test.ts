/** An engine that starts gives its ring the time to meet the others. */
import { expect, test } from "bun:test";
import { FrameKind, FrameReader, jsonBody, jsonFrame } from "../../../internal/host/clients/mod.ts";
import { awaitFirstQuorum } from "../../../internal/host/engine/first-quorum.ts";
import { scratch } from "../../harness/scratch.ts";

const inFolder = scratch();

/** How often a ring is asked that has quorum from the given question on. */
async function questions(detectionMs: number, quorateFrom: number): Promise<number> {
  let asked = 0;
  const reply = (op: string) =>
    op === "status" ? { detectionMs } : { quorate: ++asked >= quorateFrom };
  using _ring = Bun.listen({
    unix: inFolder("ring.sock"),
    socket: {
      data(socket, bytes) {
        new FrameReader().feed(bytes, (_, body) => {
          const value = reply((jsonBody(body) as { op: string }).op);
          socket.write(jsonFrame(FrameKind.reply, { ok: true, value }));
          return true;
        });
      },
    },
  });
  await awaitFirstQuorum(inFolder("ring.sock"));
  return asked;
}

test("the wait ends with quorum", async () => {
  expect(await questions(30_000, 3)).toBe(3);
});

test("a node that stays alone starts all the same", async () => {
  expect(await questions(600, Number.POSITIVE_INFINITY)).toBeLessThan(8);
});

test("a ring that is not there is not waited for", async () => {
  expect(await awaitFirstQuorum(inFolder("absent.sock"))).toBeUndefined();
});
