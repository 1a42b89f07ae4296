/** Fits any example to a network that ignores announcements: with ports for a load balancer, or a program for the provider. */
import { type Document, isMap, type Pair, parseDocument, type Scalar, type YAMLMap } from "yaml";
import { err, ok, type Result } from "../../../foundations/base/mod.ts";
import { printExample, resourcesOf } from "../example.ts";
import { LIMITS } from "./parts.ts";
import type { Wishes } from "./wishes.ts";

const PORT_AGENT = "ocf:muster:balancer-port";

/** Without addresses, each port takes the place of one. These stand in for them while the example is made. */
export function withStandIns(wishes: Wishes): Wishes {
  const standIns = wishes.ports.map((_, at) => ({ ip: `192.0.2.${at + 1}` }));
  return wishes.addresses.length > 0 ? wishes : { ...wishes, addresses: standIns };
}

export function routed(text: string, { addresses, ports, provider }: Wishes): Result<string> {
  if (ports.length === 0 && provider === undefined) return ok(text);
  if (provider !== undefined && addresses.length === 0)
    return err(
      "provider=... needs the address that the provider is to route, as in address=192.0.2.10/32@eth0",
    );
  if (addresses.length > 0 && ports.length > addresses.length)
    return err("there are more ports than addresses; give one for each address, in the same order");
  const document = parseDocument(text, { merge: true });
  for (const [at, slot] of resourcesOf(document, /:IPaddr2$/).entries()) {
    const [port, ip] = [ports[at], slot.value!.getIn(["parameters", "ip"])];
    if (addresses.length === 0) replace(document, slot.value!, port!);
    else if (port !== undefined) addBeside(document, slot, "port", PORT_AGENT, { port });
    if (provider !== undefined)
      addBeside(document, slot, "provider", "ocf:muster:provider-address", {
        ip,
        program: provider,
      });
  }
  return ok(printExample(document));
}

function metaOf(address: YAMLMap, ...names: string[]): object {
  const present = names.filter((name) => address.hasIn(["meta", name]));
  return Object.fromEntries(present.map((name) => [name, address.getIn(["meta", name])]));
}

/** A port has no network to follow. Before a service without data, two open ports do no harm, so it moves as early as an address. */
function replace(document: Document, address: YAMLMap, port: number): void {
  address.set("agent", PORT_AGENT);
  address.set("parameters", document.createNode({ port }, { flow: true }));
  const meta = { ...LIMITS, ...metaOf(address, "resource-stickiness", "requires") };
  address.delete("meta");
  address.set("meta", document.createNode(meta, { flow: true }));
}

/**
 * It follows the address, and has no influence on where that runs. A port moves as early as its address. A provider is
 * told only after the fencing, since in a split the loser's order could be the last, and so the address waits too.
 */
function addBeside(
  document: Document,
  { key, value }: Pair<Scalar, YAMLMap>,
  suffix: string,
  agent: string,
  parameters: object,
): void {
  const [address, id] = [String(key.value), `${key.value}-${suffix}`];
  const inline = (data: object): unknown => document.createNode(data, { flow: true });
  const meta = inline({
    "failure-timeout": LIMITS["failure-timeout"],
    ...(agent === PORT_AGENT && metaOf(value!, "requires")),
  });
  document.setIn(
    ["resources", id],
    document.createNode({ agent, parameters: inline(parameters), meta }),
  );
  if (!isMap(document.get("constraints"))) document.set("constraints", document.createNode({}));
  for (const [kind, constraint] of [
    ["colocation", { resource: id, with: address, influence: false }],
    ["order", { first: address, then: id }],
  ] as const) {
    const path = ["constraints", kind];
    if (!document.hasIn(path)) document.setIn(path, document.createNode([]));
    document.addIn(path, inline(constraint));
  }
}
