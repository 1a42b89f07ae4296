/** The change that a file makes to a copy of the CIB, while it is worked out. */
import type { Result } from "../../../foundations/base/mod.ts";
import { freeId, sanitizeId } from "../../../foundations/cib/mod.ts";
import type { Element } from "../../../foundations/xml/mod.ts";
import type { Data, Mapping, Path, Remark } from "../format/data.ts";
import type { Reader } from "./field.ts";

/** One difference, in the terms of the file. Secret values are masked. */
export interface Change {
  action: "add" | "change" | "move" | "remove";
  key: string;
  before?: Data;
  after?: Data;
}

/** A name and value that the file adds or changes. */
export interface ChangedSetting {
  set: Element;
  name: string;
  value: string;
  isSecret: boolean;
  place: Place;
}

/** What all places of one apply share. */
export interface Draft {
  readonly prune: boolean;
  /** For a file that describes services only: the ids in its sections that are not those of services. */
  readonly equipment: ReadonlySet<string> | null;
  /** For comparing two CIBs: state counts like any other part of the configuration. */
  readonly withState: boolean;
  readonly changes: Change[];
  /** Keys that only the cluster has and that stay, each with whether `--prune` would delete it. */
  readonly kept: { key: string; prunable: boolean }[];
  readonly remarks: Remark[];
  readonly settings: ChangedSetting[];
  /** Where the file describes an element. */
  readonly origins: Map<Element, Place>;
  /** Reads an element for the list of changes. */
  readonly display: Reader;
  /** All ids of the CIB and of the file. */
  readonly ids: Set<string>;
  /** All resources of the CIB by id, wherever they stand. */
  readonly resources: Map<string, Element>;
  /** The ids of the resources that the file lists. */
  readonly listed: ReadonlySet<string>;
  /** The node attributes that the configuration refers to. */
  readonly attributesInUse: ReadonlySet<string>;
  /** What earlier files have set; see `record.ts`. */
  readonly record: ReadonlySet<string>;
  /** Whether this refers to a variable that is not set. */
  isUnset(value: Data): boolean;
  /** The text of a value or of a reference to a secret. */
  resolve(value: Data): Result<string>;
}

interface Position {
  path: Path;
  /** The path for people: list entries have names instead of numbers. */
  key: string;
  /** The mapping of the file that holds this key. */
  entry: Mapping;
  /** Inside an entry that is added: its parts are no changes of their own. */
  isNew: boolean;
  /** Inside an entry that counts as one value: what the file lacks goes without `--prune`. */
  isWhole: boolean;
}

const SERVICE_SECTIONS: Path = ["resources", "templates", "constraints", "tags"];

const TOP: Position = { path: [], key: "", entry: {}, isNew: false, isWhole: false };

/** A part of the file, and the way to record what it changes. */
export class Place {
  readonly draft: Draft;
  readonly at: Position;

  constructor(draft: Draft, at: Partial<Position> = {}, outer: Position = TOP) {
    this.draft = draft;
    this.at = {
      path: at.path ?? outer.path,
      key: at.key ?? outer.key,
      entry: at.entry ?? outer.entry,
      isNew: at.isNew ?? outer.isNew,
      isWhole: at.isWhole ?? outer.isWhole,
    };
  }

  #with(change: Partial<Position>): Place {
    return new Place(this.draft, change, this.at);
  }

  below(name: string, entry: Mapping = {}): Place {
    const { path, key } = this.at;
    return this.#with({ path: [...path, name], key: key === "" ? name : `${key}.${name}`, entry });
  }

  /** An entry of a list. One that only the cluster has is at no position. */
  item(position: number | null, name: string): Place {
    const { path, key } = this.at;
    return this.#with({
      path: position === null ? path : [...path, position],
      key: name === "" ? key : `${key}[${name}]`,
    });
  }

  insideNew(isNew = true): Place {
    return this.#with({ isNew });
  }

  whole(): Place {
    return this.#with({ isWhole: true });
  }

  origin(element: Element): void {
    this.draft.origins.set(element, this);
  }

  /** An id that neither the CIB nor the file has. */
  allocate(proposed: string): string {
    const { ids } = this.draft;
    const id = freeId(sanitizeId(proposed), (each) => ids.has(each));
    ids.add(id);
    return id;
  }

  record(action: Change["action"], values: Pick<Change, "before" | "after"> = {}): void {
    if (!this.at.isNew) this.draft.changes.push({ action, key: this.at.key, ...values });
  }

  changed(before: Data | undefined, after: Data): void {
    if (before === undefined) this.record("add", { after });
    else this.record("change", { before, after });
  }

  /** Records an addition ahead of the changes inside it. Its content is handed in once it is built. */
  adding(): (content: () => Data) => void {
    if (this.at.isNew) return () => {};
    const change: Change = { action: "add", key: this.at.key };
    this.draft.changes.push(change);
    return (content) => {
      change.after = content();
    };
  }

  /** The cluster has something here and the file does not. What is outside the file's scope is not missing from it. */
  lacking(remove: () => void, id = ""): void {
    const [{ equipment }, [section = "resources"]] = [this.draft, this.at.path];
    const isOutside =
      equipment !== null && (equipment.has(id) || !SERVICE_SECTIONS.includes(section));
    if (isOutside && !this.at.isWhole) return;
    if (this.at.isWhole || this.draft.prune) {
      remove();
      this.record("remove");
    } else this.draft.kept.push({ key: this.at.key, prunable: true });
  }

  /** The text of a value; null, with an error, if it refers to a secret that cannot be had. An unset variable keeps `currentSecret`. */
  text(value: Data, currentSecret: string | null): string | null {
    const resolved = this.draft.resolve(value);
    if (!resolved.ok && currentSecret !== null && this.draft.isUnset(value)) {
      this.warning("its variable is not set, so the cluster keeps the secret that it has");
      return currentSecret;
    }
    if (!resolved.ok) this.error(resolved.error);
    return resolved.ok ? resolved.value : null;
  }

  /** The file sets something here that only a program may write. */
  ignored(writer: string): void {
    this.warning(`is ignored, because ${writer} maintains it; delete it from the file`);
  }

  error(message: string): void {
    this.draft.remarks.push({ severity: "error", path: this.at.path, message });
  }

  warning(message: string): void {
    this.draft.remarks.push({ severity: "warning", path: this.at.path, message });
  }
}
