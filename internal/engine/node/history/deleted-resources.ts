import { z } from "zod";
import { withoutInstance } from "../../../foundations/base/mod.ts";
import {
  addressId,
  bundleOfPart,
  bundleSize,
  containerId,
  containerOf,
  parseIntervalMs,
  replicaAddresses,
  resolveReference,
  usualNvpairs,
  usualParameters,
} from "../../../foundations/cib/mod.ts";
import type { Element } from "../../../foundations/xml/mod.ts";
import type { Journal, Notes } from "../journal.ts";
import { detached } from "./detached.ts";

/** Beyond so many, those that were deleted first are forgotten. */
const MOST_DELETED = 10_000;
/** The limit for deleted resources that are in no node's history. It is low because each deletion writes the whole list again. */
const MOST_GONE = 500;

type Stop = [onFail: string | null, timeoutMs?: number | undefined];
type Handling = [id: string, ...Stop];
type Settings = [id: string, parameters: Record<string, string>];
const handlingList = z.array(z.tuple([z.string(), z.string().nullable(), z.number().optional()]));

/**
 * Keeps the `on-fail` and the timeout of a stop beyond the deletion, so that a slow or failed stop does
 * not get the node fenced against the configuration. Also keeps the parameters,
 * for a driver that is not told how a service was started.
 */
export class DeletedResources {
  #resources: Element | null = null;
  #configured = new Map<string, Stop>();
  readonly #parameters = new Map<string, Record<string, string>>();
  readonly #stops: Map<string, Stop>;
  readonly #notes: Notes<Handling[]>;

  constructor(journal: Journal) {
    this.#notes = journal.topic("deleted", handlingList);
    this.#stops = new Map(this.#notes.inherited.get("all")?.map(([id, ...stop]) => [id, stop]));
  }

  configure(cib: Element): void {
    const [before, former] = [this.#configured, this.#resources];
    this.#resources = cib.first("configuration")?.first("resources") ?? null;
    this.#configured = stopHandlings(this.#resources, defaultTimeoutMs(cib));
    const deleted = detached([...before].filter(([id]) => !this.#configured.has(id)));
    if (deleted.length > 0) this.#forgetGone(cib);
    for (const [id, stop] of deleted) this.#stops.set(id, stop);
    for (const id of this.#stops.keys()) {
      const superfluous = this.#stops.size > MOST_DELETED || this.#configured.has(id);
      if (superfluous) this.#stops.delete(id);
    }
    if (former !== null && deleted.length > 0) {
      this.#notes.set(
        "all",
        [...this.#stops].map(([id, stop]) => [id, ...stop]),
      );
      const gone = new Set(deleted.map(([id]) => id));
      for (const [id, settings] of detached(settingsOf(former, gone)))
        this.#parameters.set(id, settings);
    }
    for (const id of this.#parameters.keys())
      if (!this.#stops.has(withoutInstance(id))) this.#parameters.delete(id);
  }

  #forgetGone(cib: Element): void {
    if (this.#stops.size <= MOST_GONE) return;
    const histories = cib.first("status")?.descendants("lrm_resource") ?? [];
    const ids = histories.map(({ id }) => withoutInstance(id));
    const inHistory = new Set(ids.flatMap((id) => [id, bundleOfPart(id)]));
    const gone = [...this.#stops.keys()].filter((id) => !inHistory.has(id));
    for (const id of gone.slice(0, -MOST_GONE)) this.#stops.delete(id);
  }

  has(resource: string): boolean {
    const id = withoutInstance(resource);
    if (this.#configured.has(id)) return false;
    return this.#stops.has(id) || this.#stops.has(bundleOfPart(id) ?? id);
  }

  /** As they were configured last; undefined unless this engine has seen it deleted. */
  parametersOf(resource: string): Record<string, string> | undefined {
    return this.#parameters.get(resource) ?? this.#parameters.get(withoutInstance(resource));
  }

  /** Gives the stop of a deleted resource its `on-fail` and its timeout back; false for any other action. */
  restoreStop(action: Element): boolean {
    const stop = this.#stops.get(withoutInstance(action.first("primitive")?.id ?? ""));
    const attributes = action.first("attributes");
    if (stop === undefined || attributes === null || action.get("operation") !== "stop")
      return false;
    const [onFail, timeoutMs = 0] = stop;
    if (onFail !== null) attributes.set("CRM_meta_on_fail", onFail);
    if (timeoutMs > Number(attributes.get("CRM_meta_timeout")))
      attributes.set("CRM_meta_timeout", String(timeoutMs));
    return true;
  }

  /** The same for a whole transition graph, so that the DC waits for as long as the stops may take. */
  restoreStops(graph: Element): void {
    if (this.#stops.size > 0)
      for (const action of graph.descendants("rsc_op")) this.restoreStop(action);
  }
}

/** The longest timeout of the operation defaults, which may be deleted in the same change. Their rules are not evaluated. */
function defaultTimeoutMs(cib: Element): number {
  const pairs = cib.first("configuration")?.first("op_defaults")?.descendants("nvpair") ?? [];
  const timeouts = pairs.filter((pair) => pair.get("name") === "timeout");
  return Math.max(0, ...timeouts.map((pair) => parseIntervalMs(pair.get("value") ?? "") ?? 0));
}

function stopHandlings(resources: Element | null, defaultMs: number): Map<string, Stop> {
  const handlings = new Map<string, Stop>();
  const usual: Stop = [null, defaultMs];
  for (const kind of ["template", "primitive", "bundle"]) {
    for (const resource of resources?.descendants(kind) ?? []) {
      handlings.set(
        resource.id,
        stopOf(resource, handlings.get(resource.get("template") ?? "") ?? usual),
      );
      // As `has` looks them up: an IPv6 address may end like an instance's number.
      if (kind === "bundle")
        for (const [id] of partsOf(resource)) handlings.set(withoutInstance(id), usual);
    }
  }
  return handlings;
}

function settingsOf(resources: Element, ids: Set<string>): Settings[] {
  const primitives = resources.descendants("primitive").filter(({ id }) => ids.has(id));
  const parts = resources.descendants("bundle").flatMap(partsOf);
  return [
    ...primitives.map((each): Settings => [each.id, usualParameters(each)]),
    ...parts.filter(([id]) => ids.has(withoutInstance(id))),
  ];
}

/**
 * With what their agents need to find and stop them. Some are deleted when `replicas` is lowered or the
 * range of addresses moves.
 */
function partsOf(bundle: Element): Settings[] {
  const container = containerOf(bundle);
  if (container === null) return [];
  const length = Math.min(bundleSize(container).replicas, MOST_DELETED);
  const network = bundle.first("network");
  const [start, nic] = [network?.get("ip-range-start"), network?.get("host-interface")];
  const link = { cidr_netmask: network?.get("host-netmask") ?? "32", ...(nic && { nic }) };
  const addresses = start ? replicaAddresses(start, length) : [];
  return [
    ...Array.from(
      { length },
      (_, at): Settings => [containerId(bundle.id, container.name, at), {}],
    ),
    ...addresses.map((ip): Settings => [addressId(bundle.id, ip), { ...(ip && { ip }), ...link }]),
  ];
}

function stopOf(resource: Element, inherited: Stop): Stop {
  const written = resource.first("operations");
  const operations = written && resolveReference(written);
  const stop = operations?.elements("op").find((op) => op.get("name") === "stop");
  if (stop === undefined) return inherited;
  const setting = (name: string): string | undefined =>
    stop.get(name) ?? usualNvpairs(stop, "meta_attributes").get(name);
  return [
    setting("on-fail") ?? inherited[0],
    parseIntervalMs(setting("timeout") ?? "") || inherited[1],
  ];
}
