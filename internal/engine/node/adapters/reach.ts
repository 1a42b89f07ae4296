import { type ReachTarget, reachAttribute, reachTargetsOf } from "../../../foundations/cib/mod.ts";
import {
  type Answer,
  answerOf,
  bestOf,
  parseNote,
  printNote,
  type ReachNote,
  type Report,
  type Watch,
} from "../../health/mod.ts";
import type { Parts } from "../parts.ts";
import { isManaged } from "../watched-services.ts";

const MOST_ADDRESSES = 500;
/** Two have to agree, and one of them may be unable to ask. */
const MOST_ASKERS = 3;
/** A firewall may log each attempt that it drops, so an address that has never answered is tried seldom. */
const RETRY_MS = { afterSuccess: 2_000, otherwise: 30_000 };

/** What the health checks of the same node provide. */
export interface Checks {
  /** The resource runs here, and none of its checks says that it does not work. */
  works(resource: string): boolean;
  runs(resource: string): boolean;
  hasNetwork(address: string): boolean;
  /** Begins a watch, and gives its id. */
  watch(watch: Watch): number;
  publish(name: string, value: string | null): void;
  hasPassed(question: string): boolean;
  remember(question: string): void;
}

interface Address {
  target: ReachTarget;
  isManaged: boolean;
  best: Answer;
  /** shut-out: this node has never got through, although another did at the same time. Its silence then shows nothing. */
  access: "unknown" | "open" | "shut-out";
  /** While this node offers it. */
  stay: string | null;
  /** While this node tries it. */
  inquiry: { stay: string; id: number; answer: ReturnType<typeof answerOf> } | null;
}

/** Offers this node's addresses to the other nodes, and tries theirs. `health/reach.ts` says what the answers mean. */
export class ReachChecks {
  readonly #parts: Parts;
  readonly #checks: Checks;
  #addresses = new Map<string, Address>();
  #byPart = new Map<string, Address[]>();
  #stays = 0;

  constructor(parts: Parts, checks: Checks) {
    this.#parts = parts;
    this.#checks = checks;
  }

  /** What is worth remembering across a restart. */
  get questions(): string[] {
    return [...this.#addresses.values()].map(({ target, best }) => questionOf(target, best));
  }

  has(address: string): boolean {
    return this.#addresses.has(address);
  }

  configure(): void {
    const before = this.#addresses;
    const targets = reachTargetsOf(this.#parts.cib).slice(0, MOST_ADDRESSES);
    this.#addresses = new Map(
      targets.map((target) => [target.id, this.#addressOf(target, before.get(target.id))]),
    );
    for (const [id, each] of before) if (this.#addresses.get(id) !== each) this.#stopAsking(each);
    this.#byPart = new Map();
    for (const address of this.#addresses.values())
      for (const part of address.target.parts)
        this.#byPart.set(part, [...(this.#byPart.get(part) ?? []), address]);
  }

  #addressOf(target: ReachTarget, before: Address | undefined): Address {
    const self = this.#parts.options.nodeName;
    const now = { target, isManaged: target.parts.every((id) => isManaged(this.#parts, self, id)) };
    if (before?.target.ip === target.ip && before.target.port === target.port)
      return Object.assign(before, now);
    const answers = (["refused", "accepted"] as const).filter((answer) =>
      this.#checks.hasPassed(questionOf(target, answer)),
    );
    return { ...now, best: bestOf(answers), access: "unknown", stay: null, inquiry: null };
  }

  /** Without a resource, all addresses. */
  review(resource?: string): void {
    const all = resource === undefined ? this.#addresses.values() : this.#byPart.get(resource);
    for (const address of all ?? []) this.#review(address);
  }

  /** False if the watch is not one of these. */
  sampled(id: number, report: Report): boolean {
    const address = this.#addresses.values().find(({ inquiry }) => inquiry?.id === id);
    if (address?.inquiry == null) return false;
    address.inquiry.answer = answerOf(report) ?? address.inquiry.answer;
    this.#review(address);
    return true;
  }

  #review(address: Address): void {
    const { attributes, leaving, membership, now, options } = this.#parts;
    if (leaving.exited) return;
    const { id, ip, port, parts } = address.target;
    const members = membership.nodes().map(({ name }) => name);
    const notes = attributes.query({ name: reachAttribute(id), node: null }).flatMap((each) => {
      const isOthers = each.node !== options.nodeName && members.includes(each.node);
      const note = isOthers ? parseNote(each.value ?? "") : null;
      return note === null ? [] : { node: each.node, ...note };
    });
    // In maintenance, the cluster does not know whether the service runs.
    const isOffered =
      members.length > 1 && address.isManaged && parts.every((each) => this.#checks.works(each));
    address.stay = isOffered
      ? (address.stay ?? `${options.nodeId}-${Math.round(now.wallMs)}-${++this.#stays}`)
      : null;
    // A node that has not yet heard of a changed address would try the wrong one.
    const offer = notes.find((each) => "ip" in each && each.ip === ip && each.port === port);
    const stay = address.stay ?? offer?.stay;
    const askers = members.filter((name) => name !== offer?.node).toSorted();
    const isAsker = askers.slice(0, MOST_ASKERS).includes(options.nodeName);
    const mayAsk = isAsker && !this.#checks.runs(id) && this.#checks.hasNetwork(id);
    this.#ask(address, mayAsk ? offer?.stay : undefined);
    const own = address.inquiry?.answer;
    const isReached = notes.some(
      (each) => each.stay === stay && "answer" in each && each.answer === "accepted",
    );
    if (own === "accepted") address.access = "open";
    else if (own && isReached && address.access === "unknown") address.access = "shut-out";
    const isUnable = offer && isAsker && (!mayAsk || address.access === "shut-out");
    const answer = isUnable ? "cannot-ask" : own;
    const heard = notes.flatMap((each) => (each.stay === stay ? each.best : []));
    this.#learn(address, answer && answer !== "cannot-ask" ? [answer, ...heard] : heard);
    const { best } = address;
    let note: ReachNote | null = null;
    if (address.stay !== null) note = { stay: address.stay, best, ip, port };
    else if (offer && answer) note = { stay: offer.stay, best, answer };
    this.#checks.publish(reachAttribute(id), note && printNote(note));
  }

  #learn(address: Address, answers: Answer[]): void {
    const best = bestOf([address.best, ...answers]);
    if (best === address.best) return;
    address.best = best;
    this.#checks.remember(questionOf(address.target, best));
    if (address.inquiry !== null) this.#order(address.inquiry.id, watchOf(address));
  }

  #ask(address: Address, stay: string | undefined): void {
    if (address.inquiry?.stay === stay) return;
    this.#stopAsking(address);
    if (stay !== undefined)
      address.inquiry = { stay, id: this.#checks.watch(watchOf(address)), answer: null };
  }

  #stopAsking(address: Address): void {
    if (address.inquiry !== null) this.#order(address.inquiry.id, null);
    address.inquiry = null;
  }

  #order(id: number, watch: Watch | null): void {
    this.#parts.effects.emit({ type: "health-watch", id, watch });
  }
}

function watchOf({ target: { ip, port }, best, access }: Address): Watch {
  const retryMs =
    best === "accepted" && access !== "shut-out" ? RETRY_MS.afterSuccess : RETRY_MS.otherwise;
  return { kind: "reach", ip, port, retryMs };
}

function questionOf({ id, ip, port }: ReachTarget, answer: Answer): string {
  return JSON.stringify([id, { ip, port, answer }]);
}
