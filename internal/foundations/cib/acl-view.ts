import { Comment, Element, findXPath, type Node } from "../xml/mod.ts";
import { type Access, type AccessMap, accessOf } from "./acl.ts";
import { splitPath } from "./patch.ts";

/**
 * The CIB as a restricted user sees it. Changes look for their objects here, too: else their
 * answers would tell whether a guess at a hidden value is right.
 */
export class View {
  /** Elements around readable ones are kept with their id alone. Null: nothing may be read. */
  readonly root: Element | null;
  readonly access: AccessMap;
  /** Something is hidden that the scheduler's decisions may depend on. */
  isPartial = false;
  /** Something of the configuration is hidden, be it only an alert or an ACL. */
  hidesConfiguration = false;
  /** Elements of the CIB that the view lacks. */
  readonly unseen = new Set<Node>();
  readonly #originals = new Map<Element, Element>();
  /** `ELEMENT ID ATTRIBUTE` of each value that was left out. */
  readonly #hidden = new Set<string>();
  /** The same with the id of the element's parent, and with none. */
  readonly #hiddenBelow = new Set<string>();

  constructor(cib: Element, access: AccessMap) {
    this.access = access;
    this.root = this.#filter(cib, "deny");
  }

  #filter(element: Element, inherited: Access): Element | null {
    const access = this.access.get(element) ?? inherited;
    const readable = access !== "deny";
    const copy = new Element(element.name);
    let any = readable;
    for (const [name, value] of element.entries()) {
      if (readable || name === "id") copy.set(name, value);
      else this.#hide(element, name);
    }
    for (const child of element.children) {
      if (child instanceof Element) {
        const kept = this.#filter(child, access);
        if (kept === null) continue;
        any = true;
        copy.append(kept);
      } else if (child instanceof Comment && readable) copy.append(new Comment(child.text));
    }
    if (any) this.#originals.set(copy, element);
    else this.unseen.add(element);
    return any ? copy : null;
  }

  #hide(element: Element, attribute: string): void {
    const { name, id, parent } = element;
    this.isPartial ||= (element.ancestor("acls") ?? element.ancestor("alerts")) === null;
    this.hidesConfiguration ||= element.ancestor("configuration") !== null;
    this.#hidden.add(`${name} ${id} ${attribute}`);
    for (const above of [parent?.id, ""]) this.#hiddenBelow.add(`${name} ${above} ${attribute}`);
  }

  /** A child without an id is merged into the first one of its name. */
  #mayMergeIntoHidden(guess: Element): boolean {
    const { name, parent } = guess;
    if (parent === null || guess.has("id") || guess.has("id-ref")) return false;
    return [...guess.attributeNames()].some((each) =>
      this.#hiddenBelow.has(`${name} ${parent.id} ${each}`),
    );
  }

  /** The element of the CIB that one of the view stands for. */
  original(seen: Element): Element {
    return this.#originals.get(seen)!;
  }

  /** Elements of the CIB that an XPath selects in the view. */
  select(xpath: string): Element[] {
    const seen = this.root === null ? null : findXPath(this.root, xpath);
    return (seen ?? []).map((element) => this.original(element));
  }

  /** Whether `guess` has an attribute that is hidden in the element of this name and id. */
  hides({ name, id }: { name: string; id: string }, guess: Element): boolean {
    return [...guess.attributeNames()].some((each) => this.#hidden.has(`${name} ${id} ${each}`));
  }

  /** Whether the input of a change states a hidden value, rightly or wrongly. */
  guessedAt(input: Element, merged: boolean): boolean {
    if (this.#hidden.size === 0) return false;
    // A patch's digest states all values at once.
    if (input.name === "diff" && input.has("digest")) return true;
    for (const element of input.walk()) {
      if (merged && this.#mayMergeIntoHidden(element)) return true;
      // A patch takes the attributes of a result whatever its name, and puts them where the path says.
      const path =
        element.parent?.name === "change-result" ? element.parent.parent?.get("path") : "";
      const name = splitPath(path ?? "").at(-1)?.name ?? element.name;
      if (this.hides(element, element) || this.hides({ name, id: element.id }, element))
        return true;
    }
    return false;
  }
}

/** Null when the access rules do not concern the user. */
export function viewOf(cib: Element, user: string, groups: readonly string[] = []): View | null {
  const access = accessOf(cib, user, { groups });
  return access === null ? null : new View(cib, access);
}

/** The part of the CIB that the user may read; null when that is nothing at all. */
export function readableCib(
  cib: Element,
  user: string,
  groups: readonly string[] = [],
): Element | null {
  const view = viewOf(cib, user, groups);
  return view === null ? cib : view.root;
}
