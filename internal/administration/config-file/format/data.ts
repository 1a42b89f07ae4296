/** What a configuration file consists of. Every scalar is text, so `no` and `010` stay as typed. */
export type Data = string | Data[] | Mapping;
export interface Mapping {
  [key: string]: Data | undefined;
}

/** The keys and list positions that lead to a part of the file. */
export type Path = readonly (string | number)[];

/** An error or a warning about a part of the file. */
export interface Remark {
  severity: "error" | "warning";
  path: Path;
  message: string;
  /** Where no path leads to the place, as with a syntax error. */
  line?: number;
}

export function isMapping(data: unknown): data is Mapping {
  return typeof data === "object" && data !== null && !Array.isArray(data);
}

/** The entries of a mapping that have a value; none for anything else. */
export function entriesOf(data: Data | undefined): [string, Data][] {
  if (!isMapping(data)) return [];
  return Object.entries(data).filter((entry): entry is [string, Data] => entry[1] !== undefined);
}

/** Undefined for an empty list or mapping, so that an export leaves the key out. */
export function unlessEmpty<T extends Data[] | Mapping>(data: T): T | undefined {
  return Object.keys(data).length === 0 ? undefined : data;
}

/** A text that is equal for equal data, whatever the order of the keys. */
export function fingerprint(data: Data | undefined): string {
  return JSON.stringify(data ?? null, (_, value: unknown) =>
    isMapping(value)
      ? Object.fromEntries(entriesOf(value).sort(([a], [b]) => (a < b ? -1 : 1)))
      : value,
  );
}

/** `resources.web.operations[0].timeout` */
export function pathText(path: Path): string {
  return path
    .map((step) => (typeof step === "number" ? `[${step}]` : `.${step}`))
    .join("")
    .replace(/^\./, "");
}
