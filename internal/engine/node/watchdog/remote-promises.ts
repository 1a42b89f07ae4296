/** Steps 1 to 3 of "The remote node" in internal/safety.md: the promise of its watchdog in the configuration. */
import { perObject } from "../../../foundations/base/mod.ts";
import { promisedWatchdogs, WATCHDOG_PROMISE } from "../../../foundations/cib/mod.ts";
import { Element, xpathLiteral } from "../../../foundations/xml/mod.ts";
import type { CibChange } from "../../controller/mod.ts";
import type { Parts } from "../parts.ts";
import type { RemoteLink } from "../remote/link.ts";
import { isHandsOff, runningOn, unmanagedOn } from "../remote/self-emptying.ts";
import { awaitsProbes } from "../remote/state.ts";

/** Every remote node asks twice a second, and each change makes a new root. */
const factsOf = perObject((cib: Element) => ({
  promises: promisedWatchdogs(cib),
  mayBeLeft: new Map<string, boolean>(),
}));

export class RemotePromises {
  readonly #parts: Parts;
  /** The members whose last engine here was of 0.8.0 or later. */
  readonly #current = new Set<number>();
  /** The changes that are on their way, by node. */
  readonly #writing = new Set<string>();
  readonly #withdrawing = new Set<string>();
  /** Those that are gone from this node's CIB, but may still be on a disk. */
  readonly #unconfirmed = new Set<string>();
  #reviewed: Element | null = null;

  constructor(parts: Parts) {
    this.#parts = parts;
  }

  /** To be called when the members have agreed. */
  agreed(): void {
    const offers = this.#parts.group.offers();
    for (const [nodeId, { wallMs }] of offers)
      if (wallMs === undefined) this.#current.delete(nodeId);
      else this.#current.add(nodeId);
    this.#reviewed = null;
  }

  /** The wait that some member may trust for that node; undefined if none. Zero while it is being withdrawn. */
  of(node: string): number | undefined {
    const isOpen = this.#writing.has(node) || this.#unconfirmed.has(node);
    return factsOf(this.#parts.cib).promises.get(node) ?? (isOpen ? 0 : undefined);
  }

  /**
   * Makes or withdraws the promise, and tells whether the daemon is to keep it. `isBound`: the daemon has said that
   * it does, and so releases its watchdog for no host that has not confirmed the withdrawal.
   */
  review(link: RemoteLink, isBound: boolean): boolean {
    const { name, watchdogFitsMs: waitMs } = link;
    const promisedMs = this.of(name);
    const { configured } = this.#parts.names;
    // An older host would release the watchdog without a thought of the promise.
    const areAllCurrent = configured.every(({ nodeId }) => this.#current.has(nodeId));
    const isPossible =
      !this.#parts.group.hasOlderMember && (areAllCurrent || promisedMs !== undefined);
    if (link.handedOver) return isBound;
    if (waitMs !== null && isPossible && !this.#mayBeLeftRunning(link)) {
      if (isBound && promisedMs !== waitMs) this.#write(name, waitMs);
      link.wasPromised = true;
      return true;
    }
    // Another host may have begun the withdrawal, and not have lived to see it on a disk.
    if (promisedMs !== undefined || (isBound && link.wasPromised === undefined))
      this.withdraw(name);
    link.wasPromised = false;
    return this.of(name) !== undefined;
  }

  /** Whether a stop of its connection or its daemon would leave a service running. */
  #mayBeLeftRunning(link: RemoteLink): boolean {
    const [parts, { name }] = [this.#parts, link];
    return factsOf(parts.cib).mayBeLeft.getOrInsertComputed(name, () =>
      isHandsOff(parts, name)
        ? runningOn(parts.cib, name).length > 0 || awaitsProbes(parts.cib, link)
        : unmanagedOn(parts, name).length > 0,
    );
  }

  /** It is never held back for a later moment, when it might be untrue. */
  #write(node: string, waitMs: number): void {
    const { changes, cib } = this.#parts;
    if (this.#writing.has(node) || this.#withdrawing.has(node)) return;
    const entries = cib.first("configuration")?.first("nodes")?.elements("node") ?? [];
    const entryId = entries.find((each) => each.get("uname") === node)?.id ?? node;
    const id = setId(node);
    const pair = new Element("nvpair", {
      id: `${id}-value`,
      name: WATCHDOG_PROMISE,
      value: `${waitMs}`,
    });
    const set = new Element("instance_attributes", { id }, [pair]);
    const entry = new Element("node", { id: entryId, uname: node, type: "remote" }, [set]);
    const input = new Element("nodes", {}, [entry]);
    this.#writing.add(node);
    const change = { operation: "modify", scope: "nodes", input, allowCreate: true } as const;
    changes.own("state", [change], null, () => this.#writing.delete(node));
  }

  /** It counts once it is on this node's disk, and was made with quorum. */
  withdraw(node: string): void {
    const { changes, membership } = this.#parts;
    const hasQuorum = (): boolean => membership.quorum?.quorate === true;
    this.#unconfirmed.add(node);
    if (this.#withdrawing.has(node) || !hasQuorum()) return;
    const entry = `/cib/configuration/nodes/node[@uname=${xpathLiteral(node)}]`;
    const deletions = [
      `${entry}//nvpair[@name='${WATCHDOG_PROMISE}']`,
      `${entry}/instance_attributes[@id=${xpathLiteral(setId(node))}][not(*)]`,
      `${entry}[@type='remote'][not(*)]`,
    ].map((xpath): CibChange => ({ operation: "delete", xpath }));
    this.#withdrawing.add(node);
    changes.own("client", deletions, null, (result) => {
      this.#withdrawing.delete(node);
      if (!("failure" in result) && hasQuorum()) this.#unconfirmed.delete(node);
    });
  }

  /** A tool has changed the configuration. What it has brought back from a saved copy is void. */
  changedByTool(before: Element): void {
    const known = promisedWatchdogs(before);
    for (const [node, waitMs] of promisedWatchdogs(this.#parts.cib))
      if (known.get(node) !== waitMs) this.withdraw(node);
  }

  /** To be called each time that the watchdog is due to be fed. */
  tick(): void {
    const { cib, group } = this.#parts;
    if (!group.synced) return;
    for (const node of this.#unconfirmed) this.withdraw(node);
    if (cib === this.#reviewed || factsOf(cib).promises.size === 0) return;
    this.#reviewed = cib;
    const resources = cib.first("configuration")?.first("resources");
    const connections = new Set(resources?.descendants("primitive").map(({ id }) => id));
    for (const node of factsOf(cib).promises.keys())
      if (group.hasOlderMember || !connections.has(node)) this.withdraw(node);
  }
}

function setId(node: string): string {
  return `watchdog-promise-${node}`;
}
