import { connectsToRemote, historiesOf } from "../../../foundations/cib/mod.ts";
import type { AttributeRequest } from "../../attributes/mod.ts";
import { findNodeState, isUnderWay, showsRunning } from "../../controller/mod.ts";
import { type OperationRequest, type OperationResult, OpStatus } from "../../executor/mod.ts";
import { parseReport } from "../../health/mod.ts";
import type { Parts } from "../parts.ts";
import type { RemoteLink } from "../remote/link.ts";
import type { CheckNews, ToRemote } from "../remote/messages.ts";
import { HealthAdapter } from "./health.ts";

/** Each of a hundred remote nodes would otherwise ask all the others, twice a second. */
const MOST_PEERS = 16;

interface Checked {
  link: RemoteLink;
  /** The link's id when the checks began. */
  attempt: string;
  health: HealthAdapter;
  monitored: Set<string>;
}

/**
 * The health checks of the remote nodes that are connected to here. Their daemons ask the services,
 * and this node judges the answers as it judges its own.
 */
export class RemoteHealth {
  readonly #parts: Parts;
  readonly #nodes = new Map<string, Checked>();

  constructor(parts: Parts) {
    this.#parts = parts;
  }

  /** A daemon that can make checks has answered. `isProbedAnew`: its history in the CIB is void. */
  connected(link: RemoteLink, isProbedAnew: boolean, tell: (message: ToRemote) => void): void {
    const { cib } = this.#parts;
    const { name } = link;
    // Guests and bundles have no such resource.
    const connection = cib.first("configuration")?.byId(name, "primitive");
    if (!connection || !connectsToRemote(connection)) return;
    const monitored = new Set<string>();
    const health = new HealthAdapter(this.#parts, {
      name,
      watch(id, watch) {
        const few = watch?.kind === "network" && { peers: watch.peers.slice(0, MOST_PEERS) };
        tell({ kind: "check", id, watch: watch && { ...watch, ...few } });
      },
      fail: (resource, failure) => tell({ kind: "check-verdict", resource, failure }),
      isMonitored: (resource) => monitored.has(resource),
    });
    this.#nodes.set(name, { link, attempt: link.id, health, monitored });
    const state = findNodeState(cib, name);
    const histories = isProbedAnew || state === null ? [] : historiesOf(state);
    health.inherit(
      histories.map(({ id }) => id),
      histories.filter((each) => showsRunning(each) && !isUnderWay(each)).map(({ id }) => id),
    );
    health.configure();
  }

  heard(node: string, news: CheckNews): void {
    const checked = this.#checked(node);
    if (checked === undefined) return;
    if (news.kind === "check-sample")
      return checked.health.sampled(news.id, { ...parseReport(news.report), isLate: news.isLate });
    checked.monitored.clear();
    for (const resource of news.resources) checked.monitored.add(resource);
    checked.health.review();
  }

  operationBegins(node: string, request: OperationRequest): void {
    this.#checked(node)?.health.operationBegins(request);
  }

  operationEnded(node: string, result: OperationResult): void {
    if (result.status !== OpStatus.CANCELLED) this.#checked(node)?.health.operationEnded(result);
  }

  configure(): void {
    for (const health of this.#all()) health.configure();
  }

  attributeChanged(request: AttributeRequest): void {
    // A node's attributes are erased when it connects, which may come round after its first reports.
    if (request.task === "peer-remove")
      for (const node of request.nodes) this.#checked(node)?.health.configure();
    else for (const health of this.#all()) health.attributeChanged(request);
  }

  /** Without a node, all of them. */
  review(node?: string): void {
    if (node !== undefined) this.#checked(node)?.health.review();
    else for (const health of this.#all()) health.review();
  }

  #all(): HealthAdapter[] {
    return [...this.#nodes.keys()].flatMap((node) => this.#checked(node)?.health ?? []);
  }

  /** Nothing is said of a node whose connection has ended, since another host may speak for it by now. */
  #checked(node: string): Checked | undefined {
    const checked = this.#nodes.get(node);
    if (checked === undefined) return undefined;
    const { link, attempt } = checked;
    if (link.phase !== "up" || link.id !== attempt) return void this.#nodes.delete(node);
    return link.handedOver ? undefined : checked;
  }
}
