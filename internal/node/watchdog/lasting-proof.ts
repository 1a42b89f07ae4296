/** A watchdog that is worse than its timeout says must stay known while its node is away, so the configuration records it. */
import { type CibChange, nodeEntry } from "../../controller/mod.ts";
import { PROOF_ATTRIBUTE, proofIn, type WatchdogProof } from "../../sbd/mod.ts";
import { Element } from "../../xml/mod.ts";
import type { Parts } from "../parts.ts";

/** A device that takes more than so many timeouts needs a second period. */
const SLOW = 1.5;

export function lastingProof(cib: Element, nodeId: number): WatchdogProof | null {
  const entry = cib.first("configuration")?.first("nodes")?.child("node", String(nodeId));
  const pairs = entry?.descendants("nvpair") ?? [];
  return proofIn(pairs.find((pair) => pair.get("name") === PROOF_ATTRIBUTE)?.get("value"));
}

/** The wait for an unproven watchdog covers any proof that this does not record. */
export function recordLastingProof({ changes, cib, names, options }: Parts): void {
  const { nodeId, watchdog, watchdogProof: proof = null } = options;
  const isBad = proof === "failed" || Number(proof) > SLOW * (watchdog?.timeoutMs ?? Infinity);
  if (lastingProof(cib, nodeId) === (isBad ? proof : null)) return;
  const id = `watchdog-proof-${nodeId}`;
  const pair = new Element("nvpair", {
    id: `${id}-value`,
    name: PROOF_ATTRIBUTE,
    value: String(proof),
  });
  const entry = nodeEntry(cib, names.byId(nodeId));
  entry.append(new Element("instance_attributes", { id }, [pair]));
  const change: CibChange = isBad
    ? {
        operation: "modify",
        scope: "nodes",
        input: new Element("nodes", {}, [entry]),
        allowCreate: true,
      }
    : {
        operation: "delete",
        xpath: `/cib/configuration/nodes/node[@id='${nodeId}']//nvpair[@name='${PROOF_ATTRIBUTE}']`,
      };
  changes.own("client", [change], null, null);
}
