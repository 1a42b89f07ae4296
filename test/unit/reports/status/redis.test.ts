/** Redis's agent promotes no other node while the last primary's is away. The status has to name the way out. */
import { expect, test } from "bun:test";
import { withholdPromotion } from "../../../../internal/foundations/cib/mod.ts";
import { factsOf, judge } from "../../../../internal/reports/status/mod.ts";
import { pairs } from "../../../harness/paper-cluster.ts";
import { cibOf, element, history, nodeState, read } from "./fixture.ts";

const STARTED = history("cache", "ocf:heartbeat:redis", [["start", 0]]);
const ORDER = "crm_attribute --set-name redis_replication --name cache_REPL_INFO --update node1";

/** node3 was the last primary. */
function cluster({ waits = true, score = "", isBack = false, hasTwo = false }) {
  const own = `<transient_attributes id="1">${pairs("instance_attributes", score)}</transient_attributes>`;
  const cib = cibOf(
    `<clone id="cache-clone">${pairs("meta_attributes", "promotable=true")}
    <primitive id="cache" class="ocf" provider="heartbeat" type="redis">
    ${pairs("instance_attributes", `wait_last_known_master=${waits}`)}</primitive></clone>`,
    nodeState(1, STARTED, true, own) +
      nodeState(2, hasTwo ? STARTED : "", hasTwo) +
      nodeState(3, "", isBack),
  );
  const last = `<cluster_property_set id="redis_replication"><nvpair id="last" name="cache_REPL_INFO" value="node3"/></cluster_property_set>`;
  cib.descendants("crm_config")[0]!.append(element(last));
  return cib;
}

const orders = (cib: ReturnType<typeof cluster>) =>
  judge(factsOf(read(cib), "node1")).findings.flatMap(({ lastResort }) => lastResort ?? []);

test("the last resort names a successor", () => {
  expect(orders(cluster({}))).toEqual([ORDER]);
});

test.each([
  ["the agent does not wait", { waits: false }],
  ["the replica has a score", { score: "master-cache=1" }],
  ["two replicas wait, and either may be the older one", { hasTwo: true }],
  ["the last primary's node is back", { isBack: true }],
])("no order is offered if %s", (_, given) => {
  expect(orders(cluster(given))).toEqual([]);
});

test("after 'muster node lost', one line lifts the ban and names the successor", () => {
  const cib = cluster({});
  withholdPromotion(cib, "cache-clone", "node1");
  expect(orders(cib)[0]).toBe(
    `pcs constraint delete cli-ban-cache-clone-on-node1-may-lack-writes && ${ORDER}`,
  );
});
