/** What the other nodes say of each floating address. */
import { isUnreached, type Reach } from "../../engine/health/mod.ts";
import { shell } from "../../foundations/base/mod.ts";
import { clauses, type Message, nameList, say } from "../../foundations/messages/mod.ts";
import { finding } from "./finding.ts";
import type { Facts, Finding } from "./model.ts";

/** As in "node1, node3 get no answer from 192.0.2.10, port 80, on node2". */
export function reachMessage({ answer, from, ip, port, node }: Reach): Message {
  const values = { from: nameList(from), ip, node };
  return port === null
    ? say("reach.no-route", values)
    : say(answer === "refused" ? "reach.refused" : "reach.silent", { ...values, port });
}

export function* addressesUnreached({ resources }: Facts): Generator<Finding> {
  const tried = resources.flatMap(({ id, reach }) => (reach ? { id, reach } : []));
  for (const { id, reach } of tried.filter((each) => isUnreached(each.reach))) {
    const kind = reach.state === "lost" ? "address-unreached" : "address-doubted";
    yield { ...finding(kind, id, [], reachMessage(reach)), nodes: [reach.node] };
  }
  // A firewall that admits only clients gives one notice, however many addresses there are.
  const unproven = tried.filter(({ reach }) => ["never", "refused"].includes(reach.state));
  const detail = clauses(unproven.map(({ reach }) => reachMessage(reach)));
  if (detail !== null)
    yield {
      ...finding("address-unproven", "", [], detail),
      resources: unproven.map(({ id }) => id),
    };
}

/** The agent ocf:muster:provider-address publishes the last exit code of its program. */
export function* providersFailing({ resources, nodes }: Facts): Generator<Finding> {
  for (const { id, agent, instances } of resources) {
    if (agent !== "ocf:muster:provider-address") continue;
    const node = nodes.find(({ name }) => name === instances[0]?.node);
    const code = node?.attributes[`${id}-exit-code`] ?? "0";
    if (node === undefined || code === "0") continue;
    const found = finding("provider-fails", id, [], say("provider-fails.code", { code }));
    yield { ...found, nodes: [node.name], fix: shell`muster logs ${id}` };
  }
}
