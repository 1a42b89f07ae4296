import { withoutInstance } from "../base/mod.ts";
import type { Element } from "../xml/mod.ts";

/** Beyond so many, those that were deleted first are forgotten. */
const MOST_DELETED = 10_000;

/** Keeps the `on-fail` of stops beyond a deletion: what was to block must not fence instead. */
export class DeletedResources {
  #configured = new Map<string, string | null>();
  readonly #onFail = new Map<string, string | null>();

  configure(cib: Element): void {
    const before = this.#configured;
    this.#configured = stopHandlings(cib.first("configuration")?.first("resources") ?? null);
    for (const [id, onFail] of before) {
      if (!this.#configured.has(id)) this.#onFail.set(id, onFail);
    }
    for (const id of this.#onFail.keys()) {
      const superfluous = this.#onFail.size > MOST_DELETED || this.#configured.has(id);
      if (superfluous) this.#onFail.delete(id);
    }
  }

  has(resource: string): boolean {
    return this.#onFail.has(withoutInstance(resource));
  }

  /** Gives the stop of a deleted resource its `on-fail` back; false for any other action. */
  restoreOnFail(action: Element): boolean {
    const onFail = this.#onFail.get(withoutInstance(action.first("primitive")?.id ?? "")) ?? null;
    if (onFail === null || action.get("operation") !== "stop") return false;
    action.first("attributes")?.set("CRM_meta_on_fail", onFail);
    return true;
  }
}

function stopHandlings(resources: Element | null): Map<string, string | null> {
  const handlings = new Map<string, string | null>();
  for (const kind of ["template", "primitive"]) {
    for (const resource of resources?.descendants(kind) ?? []) {
      const inherited = handlings.get(resource.get("template") ?? "") ?? null;
      handlings.set(resource.id, stopHandling(resource) ?? inherited);
    }
  }
  return handlings;
}

function stopHandling(resource: Element): string | null {
  const operations = resource.first("operations")?.elements("op");
  const stop = operations?.find((op) => op.get("name") === "stop");
  const pair = stop?.descendants("nvpair").find((each) => each.get("name") === "on-fail");
  return stop?.get("on-fail") ?? pair?.get("value") ?? null;
}
