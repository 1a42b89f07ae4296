import { expect, spyOn, test } from "bun:test";
import {
  decodeMessage,
  type WireRequest,
} from "../../../../internal/engine/node/group/messages.ts";
import { Replica } from "../../../../internal/engine/node/group/replica.ts";
import { parseXml } from "../../../../internal/foundations/xml/mod.ts";
import { GUARDED_CIB } from "../../../harness/guarded-cib.ts";
import { cibOf, connectionTo, pairs } from "../../../simulator/tests/clusters.ts";
import { Site } from "../../../simulator/world/remote/site.ts";

/** Agreed with a member of 0.1.0, whose offer names no edition. */
function besideOlder(): Replica {
  const cib = parseXml(GUARDED_CIB);
  if (!cib.ok) throw new Error(cib.error.message);
  const replica = new Replica(cib.value, null);
  const offer = {
    ...replica.describe(),
    name: "n",
    live: true,
    quorate: true,
    isDc: false,
    stopping: false,
    ageS: 0,
  };
  const { rules: _, ...older } = offer;
  replica.membership(["1:1", "2:2"], true);
  replica.offer("1:1", offer);
  replica.offer("2:2", older);
  replica.agree("1:1");
  return replica;
}

test.each<[Omit<WireRequest, "operation">, boolean]>([
  [{ user: "reader", input: "<nodes><!-- x --></nodes>" }, true],
  [
    {
      user: "member",
      groups: ["ops"],
      input:
        '<instance_attributes id="db-set"><nvpair id="s" name="site" value="1"/></instance_attributes>',
    },
    false,
  ],
  [{ xpath: "//nodes", matches: [], input: "<nodes><!-- x --></nodes>" }, true],
])("a change is judged as 0.1.0 does until its last member has left (%#)", (request, older) => {
  const changes = (replica: Replica) =>
    replica.apply([{ operation: "modify", ...request }], true).changed;
  expect(changes(besideOlder())).toBe(older);
  const alone = besideOlder();
  alone.membership(["1:1"], false);
  expect(changes(alone)).toBe(!older);
});

test("a change that 0.1.0 applies is not dropped for what its client added", () => {
  const requests = [{ operation: "bump", allowCreate: "yes", groups: 5, caller: {} }];
  const message = { kind: "change", serial: 1, reason: "client", requests };
  expect(decodeMessage(Buffer.from(JSON.stringify(message))).ok).toBe(true);
});

test.each([
  [true, "shutdown", true],
  [true, "disabling", false],
  [false, "shutdown", false],
])(
  "only a DC of 0.1.0 is told to decide anew, and only after a remote node's shutdown (%p, %s)",
  (isOlder, cause, told) => {
    const { describe } = Replica.prototype;
    const offers = spyOn(Replica.prototype, "describe").mockImplementation(function (
      this: Replica,
    ) {
      const { rules: _, ...older } = describe.call(this);
      return isOlder ? older : describe.call(this);
    });
    try {
      const cluster = new Site(1, cibOf({ resources: connectionTo("far1") }));
      cluster.run(10_000);
      const since = cluster.log.length;
      const meta = pairs("meta_attributes", "m", { "target-role": "Stopped" });
      const input = `<primitive id="far1">${meta}</primitive>`;
      if (cause === "shutdown") cluster.remotes[0]!.step({ type: "stop" });
      else
        cluster.cib("node1", { operation: "modify", scope: "resources", input, allowCreate: true });
      cluster.run(5_000);
      const log = cluster.log.slice(since).join("\n");
      expect(log).toMatch(/far1_stop_0 .* ended: OK/);
      expect(log.includes("aborted: membership change")).toBe(told);
    } finally {
      offers.mockRestore();
    }
  },
);
