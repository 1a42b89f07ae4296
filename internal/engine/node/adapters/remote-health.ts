import {
  connectsToRemote,
  healthCheckOf,
  historiesOf,
  parseCheckAttribute,
  statesOf,
  UNCHECKED_ATTRIBUTE,
} from "../../../foundations/cib/mod.ts";
import type { AttributeRequest } from "../../attributes/mod.ts";
import { findNodeState, isUnderWay, showsRunning } from "../../controller/mod.ts";
import { type OperationRequest, type OperationResult, OpStatus } from "../../executor/mod.ts";
import { parseReport } from "../../health/mod.ts";
import { LEASE_ATTRIBUTE } from "../../sbd/mod.ts";
import type { Parts } from "../parts.ts";
import type { RemoteLink } from "../remote/link.ts";
import type { CheckNews, ToRemote } from "../remote/messages.ts";
import { routerOf } from "../remote/takeover.ts";
import { HealthAdapter } from "./health.ts";

/** Each of a hundred remote nodes would otherwise ask all the others, twice a second. */
const MOST_PEERS = 16;

interface Connected {
  link: RemoteLink;
  /** The link's id when it came up. */
  attempt: string;
  /** Undefined if its daemon makes no checks. */
  health: HealthAdapter | undefined;
  monitored: Set<string>;
}

/**
 * The health checks of the remote nodes that are connected to here. Their daemons ask the services,
 * and this node judges the answers as it judges its own.
 */
export class RemoteHealth {
  readonly #parts: Parts;
  readonly #nodes = new Map<string, Connected>();
  /** Some resource has a health check. */
  #hasChecks = false;

  constructor(parts: Parts) {
    this.#parts = parts;
  }

  /** `isProbedAnew`: its history in the CIB is void. `tell` is null for a daemon that makes no checks. */
  connected(
    link: RemoteLink,
    isProbedAnew: boolean,
    tell: ((message: ToRemote) => void) | null,
  ): void {
    const { cib } = this.#parts;
    const { name } = link;
    if (!this.#isBare(name)) return;
    const monitored = new Set<string>();
    const health = tell
      ? new HealthAdapter(this.#parts, {
          name,
          watch(id, watch) {
            const few = watch?.kind === "network" && { peers: watch.peers.slice(0, MOST_PEERS) };
            tell({ kind: "check", id, watch: watch && { ...watch, ...few } });
          },
          fail: (resource, failure) => tell({ kind: "check-verdict", resource, failure }),
          isMonitored: (resource) => monitored.has(resource),
        })
      : undefined;
    this.#nodes.set(name, { link, attempt: link.id, health, monitored });
    const state = findNodeState(cib, name);
    const histories = isProbedAnew || state === null ? [] : historiesOf(state);
    health?.inherit(
      histories.map(({ id }) => id),
      histories.filter((each) => showsRunning(each) && !isUnderWay(each)).map(({ id }) => id),
    );
    this.#configure(name);
  }

  /** Guests and bundles have no such resource. */
  #isBare(node: string): boolean {
    return connectsToRemote(this.#parts.cib.first("configuration")?.byId(node, "primitive"));
  }

  /** Undefined unless that node is connected to here, and makes checks. */
  of(node: string): HealthAdapter | undefined {
    return this.#connected(node)?.health;
  }

  /** Whether that node is connected to here, and is no guest or replica. */
  has(node: string): boolean {
    return this.#connected(node) !== undefined;
  }

  heard(node: string, news: CheckNews): void {
    const connected = this.#connected(node);
    if (connected?.health === undefined) return;
    const { health, monitored } = connected;
    if (news.kind === "check-sample")
      return health.sampled(news.id, { ...parseReport(news.report), isLate: news.isLate });
    monitored.clear();
    for (const resource of news.resources) monitored.add(resource);
    health.review();
  }

  operationBegins(node: string, request: OperationRequest): void {
    this.of(node)?.operationBegins(request);
  }

  operationEnded(node: string, result: OperationResult): void {
    if (result.status !== OpStatus.CANCELLED) this.of(node)?.operationEnded(result);
  }

  configure(): void {
    const resources = this.#parts.cib.first("configuration")?.first("resources");
    this.#hasChecks = resources?.descendants("primitive").some(healthCheckOf) === true;
    for (const node of this.#nodes.keys()) this.#configure(node);
    this.reviewOlderHosts();
  }

  #configure(node: string): void {
    const connected = this.#connected(node);
    if (connected === undefined) return;
    if (connected.health === undefined) this.#markUnchecked(node);
    else this.#set(node, UNCHECKED_ATTRIBUTE, null);
    connected.health?.configure();
  }

  /** A host before 0.8.0 orders no checks, and leaves the reports and the lease of the former host as they are. */
  reviewOlderHosts(): void {
    const { cib, group, options } = this.#parts;
    const offers = [...group.offers().values()];
    const older = offers.flatMap(({ name, wallMs }) => (wallMs === undefined ? name : []));
    const [speaker] = offers.flatMap(({ name }) => (older.includes(name) ? [] : name)).sort();
    if (older.length === 0 || speaker !== options.nodeName || !group.synced) return;
    for (const { id } of statesOf(cib)) {
      if (!older.includes(routerOf(cib, id) ?? "") || !this.#isBare(id)) continue;
      this.#markUnchecked(id);
      this.#set(id, LEASE_ATTRIBUTE, null);
    }
  }

  #markUnchecked(node: string): void {
    for (const { name } of this.#parts.attributes.query({ name: null, node }))
      if (parseCheckAttribute(name) !== null) this.#set(node, name, null);
    this.#set(node, UNCHECKED_ATTRIBUTE, this.#hasChecks ? "true" : null);
  }

  #set(node: string, name: string, value: string | null): void {
    const { attributes } = this.#parts;
    if ((attributes.query({ name, node })[0]?.value ?? null) !== value)
      attributes.request({ name, value, nodes: [node], remote: true });
  }

  attributeChanged(request: AttributeRequest): void {
    // A node's attributes are erased when it connects, which may come round after its first reports.
    if (request.task === "peer-remove" || request.name === UNCHECKED_ATTRIBUTE)
      for (const node of request.nodes) this.#configure(node);
    else for (const health of this.#all()) health.attributeChanged(request);
  }

  /** Has the address announced on each of these nodes that runs it, but for `except`. */
  announce(resource: string, except?: string): void {
    for (const node of this.#nodes.keys()) if (node !== except) this.of(node)?.announce(resource);
  }

  /** Without a node, all of them. */
  review(node?: string): void {
    if (node !== undefined) this.of(node)?.review();
    else for (const health of this.#all()) health.review();
  }

  #all(): HealthAdapter[] {
    return [...this.#nodes.keys()].flatMap((node) => this.of(node) ?? []);
  }

  /** Nothing is said of a node whose connection has ended, since another host may speak for it by now. */
  #connected(node: string): Connected | undefined {
    const connected = this.#nodes.get(node);
    if (connected === undefined) return undefined;
    const { link, attempt } = connected;
    if (link.phase !== "up" || link.id !== attempt) return void this.#nodes.delete(node);
    return link.handedOver ? undefined : connected;
  }
}
