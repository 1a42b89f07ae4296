import type { Element } from "../../../foundations/xml/mod.ts";
import { type CibChange, findNodeState } from "../../controller/mod.ts";
import type { RemoteLink } from "./link.ts";
import { missedChanges } from "./state.ts";
import { isDrivenFrom } from "./takeover.ts";

/**
 * The remote nodes that this member has let go in order, each until some member connects to it again.
 * If that was in a split and another side's CIB wins, the node would be fenced for services that have stopped.
 */
export class Departures {
  readonly #uuid: string;
  readonly #last = new Map<string, { link: RemoteLink; changes: CibChange[] }>();

  constructor(uuid: string) {
    this.#uuid = uuid;
  }

  note(link: RemoteLink, changes: CibChange[]): void {
    this.#last.set(link.name, { link, changes });
  }

  forget(name: string): void {
    this.#last.delete(name);
  }

  /** What a CIB that was agreed on lacks of them. */
  missedBy(cib: Element): CibChange[] {
    for (const name of this.#last.keys()) if (findNodeState(cib, name) === null) this.forget(name);
    return [...this.#last.values()]
      .filter(({ link }) => isDrivenFrom(cib, this.#uuid, link))
      .flatMap(({ link, changes }) => [...missedChanges(cib, link), ...changes]);
  }
}
