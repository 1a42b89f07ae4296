/** Redis or Valkey with the distribution's agent. Its clone is that of the OpenStack example. */
import openstack from "../../../../packaging/docs/examples/openstack.yaml" with { type: "text" };
import { err, ok, type Result } from "../../../foundations/base/mod.ts";
import { type Example, type ExampleSite, orSamples, prefixed } from "./examples.ts";
import { fileOf, type Layout, onlyOn } from "./layouts.ts";
import { address, flow, item, type Lines } from "./parts.ts";
import type { Wishes, Words } from "./wishes.ts";

/** The agent's defaults are for Redis. */
const SERVERS: Record<string, object> = {
  redis: {},
  valkey: {
    bin: "/usr/bin/valkey-server",
    client_bin: "/usr/bin/valkey-cli",
    config: "/etc/valkey/valkey.conf",
    user: "valkey",
    rundir: "/run/valkey",
  },
};

const ADDRESS_META = {
  "follow-network": true,
  "failure-timeout": "10min",
  "resource-stickiness": 2000,
};

export function redisExample(words: Words, wishes: Wishes, site: ExampleSite): Result<Example> {
  const server = words.get("server") ?? "redis";
  if (!Object.hasOwn(SERVERS, server)) return err(`server is 'redis' or 'valkey', not '${server}'`);
  const id = prefixed(wishes, "redis");
  const clone = `${id}-clone`;
  const addresses = orSamples(wishes, 60).addresses.map((parameters, at) => ({
    id: at === 0 ? `${id}-address` : `${id}-address-${at + 1}`,
    parameters,
  }));
  const nodes = words.has("nodes") ? site.nodes : [];
  const layout: Layout = {
    resources: [
      cloneLines(id, SERVERS[server]!, nodes.length > 0 ? { "clone-max": nodes.length } : {}),
      ...addresses.map((each) => [
        "# Its stickiness outweighs the score of 1000 that the agent leaves to a former primary, so that a move lasts.",
        ...address(each.id, each.parameters, ADDRESS_META),
      ]),
    ],
    tops: [clone, ...addresses.map((each) => each.id)],
    tags: [],
    location: [],
    colocation: addresses.map((each) =>
      item({ resource: each.id, with: clone, "with-role": "Promoted" }),
    ),
    // The address also leaves before the demotion, so that a planned switch loses no write.
    order: addresses.map((each) =>
      item({ first: clone, "first-action": "promote", then: each.id, "then-action": "start" }),
    ),
  };
  const about = ["A primary with replicas, and an address where it is. See 'muster help redis'."];
  const placed = nodes.length > 0 ? onlyOn(layout, `${id}-resources`, nodes) : layout;
  return ok({ text: fileOf(about, placed), warnings: [] });
}

function cloneLines(id: string, parameters: object, meta: object): Lines {
  const adding = (more: object) => (start: string) =>
    Object.keys(more).length === 0 ? start : `${start}${flow(more).slice(1, -1)}, `;
  return /^ {2}redis-clone:\n(?: {4}.*\n)+/m
    .exec(openstack)![0]
    .replace(/redis(?=(-clone)?:\n)(?<= redis)/g, id)
    .replace("meta: {", adding(meta))
    .replace("parameters: {", adding(parameters))
    .trimEnd()
    .split("\n")
    .map((line) => line.slice(2));
}
