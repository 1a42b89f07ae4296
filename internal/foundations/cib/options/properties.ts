import { assert, localTime, type TimeZone, UTC } from "../../base/mod.ts";
import type { Element } from "../../xml/mod.ts";
import { type DateTime, localDate } from "../dates/mod.ts";
import { applyNvpairs, type NvpairSet, nvpairSets } from "../rules/mod.ts";
import { CLUSTER_OPTIONS, type ClusterOption, RENAMED_OPTIONS } from "./table.ts";

/** The set that outranks all others. */
export const BOOTSTRAP_SET = "cib-bootstrap-options";

type Row = (typeof CLUSTER_OPTIONS)[number];
export type OptionName = Row["name"];
type ValueOf<Name> = NonNullable<ReturnType<Extract<Row, { name: Name }>["read"]>>;

const BY_NAME = new Map<string, ClusterOption>(
  [...CLUSTER_OPTIONS, ...RENAMED_OPTIONS].map((row) => [row.name, row]),
);

export function findClusterOption(name: string): ClusterOption | undefined {
  return BY_NAME.get(name);
}

/** The other name of an option that Pacemaker 3.0.2 renamed, in either direction. */
export function otherOptionName(name: string): string | undefined {
  const renamed = BY_NAME.get(name)?.newName;
  if (renamed !== name) return renamed;
  return CLUSTER_OPTIONS.find((option: ClusterOption) => option.newName === name)?.name;
}

/** The values of the cluster options. One that is not of its option's type counts as not set. */
export class ClusterProperties {
  readonly #written: ReadonlyMap<string, string>;

  constructor(written: ReadonlyMap<string, string> = new Map()) {
    this.#written = written;
  }

  get<Name extends OptionName>(name: Name): ValueOf<Name> {
    return optionCalled(name).read(this.text(name)) as ValueOf<Name>;
  }

  /** Of options for which zero or less makes no sense, and means the default. */
  positive(name: "stonith-max-attempts" | "shutdown-escalation"): number {
    const value = this.get(name);
    return value > 0 ? value : new ClusterProperties().get(name);
  }

  /** As it is written, or the default. */
  text(name: OptionName): string {
    return this.configured(name) ?? optionCalled(name).default ?? "";
  }

  /** As it is written, if it is set. */
  configured(name: OptionName): string | undefined {
    const { oldName = name, read } = optionCalled(name);
    const texts = [this.#written.get(this.nameInUse(name)), this.#written.get(oldName)];
    return texts.find((text) => text !== undefined && read(text) !== null);
  }

  /** The name to show and to set: the new name if that is set, even to an invalid value. */
  nameInUse(name: OptionName): string {
    const { newName = name } = optionCalled(name);
    return this.#written.has(newName) ? newName : name;
  }

  /** A message for each value that does not count. */
  faults(): string[] {
    return [...this.#written].flatMap(([name, text]) => {
      const option = BY_NAME.get(name);
      if (option === undefined || option.unchecked || option.read(text) !== null) return [];
      return `Using default value for cluster option '${name}' because '${text}' is invalid`;
    });
  }
}

function optionCalled(name: OptionName): ClusterOption {
  const option = BY_NAME.get(name);
  assert(option !== undefined, "a name of the table");
  return option;
}

/** In order of precedence. */
export function propertySets(cib: Element): NvpairSet[] {
  const config = cib.first("configuration")?.first("crm_config");
  return config == null ? [] : nvpairSets(config, "cluster_property_set", BOOTSTRAP_SET);
}

export function propertiesAt(cib: Element, now: DateTime): ClusterProperties {
  const written = new Map<string, string>();
  applyNvpairs(propertySets(cib), { now }, written);
  return new ClusterProperties(written);
}

/** A CIB, and the clock that its rules go by. */
export interface TimedCib {
  cib: Element;
  /** The wall clock: for dates, never for durations. */
  nowMs: number;
  timeZone?: TimeZone;
}

export function propertiesOf({ cib, nowMs, timeZone = UTC }: TimedCib): ClusterProperties {
  return propertiesAt(cib, localDate(localTime(nowMs, timeZone)));
}
