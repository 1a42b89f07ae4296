import { expect, test } from "bun:test";
import { decodeMessage, type WireRequest } from "../../../internal/node/group/messages.ts";
import { Replica } from "../../../internal/node/group/replica.ts";
import { parseXml } from "../../../internal/xml/mod.ts";
import { GUARDED_CIB } from "../../harness/guarded-cib.ts";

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
