/**
 * An outage has one length. The events of one node date it a little differently from those of the next, and a node
 * that was off knows nothing of it. So whoever names a finished outage takes it from the record of all nodes.
 */
import { resourcesIn, servicesOf } from "../../foundations/cib/mod.ts";
import { type Message, messageKey } from "../../foundations/messages/mod.ts";
import { parseXml } from "../../foundations/xml/mod.ts";
import { type Absence, type Incident, withSentences } from "../timeline/mod.ts";
import { outagesIn } from "./report.ts";
import { type Lane, type Lanes, laneKey, namesIn } from "./spans.ts";

interface Recorded extends Absence {
  toMs: number;
  cause: Message;
  isPlanned: boolean;
}

/** The events and the record differ by less than this. */
const SLACK_MS = 1_500;
/** The outages of one fault begin within this time. */
const SAME_FAULT_MS = 15_000;

/** The finished outages of a service. */
function recordedIn(service: string, lane: Lane): Recorded[] {
  const over = outagesIn(lane).filter(({ toMs }) => toMs < lane.at(-1)!.toMs);
  return over.map(({ fromMs, toMs, message, planned }) => {
    const before = lane.findLast((span) => span.toMs <= fromMs && span.node)?.node ?? "";
    const after = lane.find((span) => span.fromMs >= toMs && span.node)?.node ?? before;
    return { service, fromMs, toMs, before, after, times: 1, cause: message, isPlanned: planned };
  });
}

function overlaps(a: { fromMs: number; toMs: number | null }, b: typeof a): boolean {
  return a.fromMs < (b.toMs ?? Infinity) + SLACK_MS && b.fromMs < (a.toMs ?? Infinity) + SLACK_MS;
}

/** From the beginning of the first to the end of the last. */
function joined(service: string, parts: readonly Absence[], times: number): Absence {
  const first = parts.reduce((a, b) => (a.fromMs <= b.fromMs ? a : b));
  const last = parts.reduce((a, b) => ((a.toMs ?? Infinity) >= (b.toMs ?? Infinity) ? a : b));
  const { toMs, after, mayRun, deletedMs, endUnseen } = last;
  const { fromMs, before, neverRan, startUnseen } = first;
  const marks = Object.entries({ mayRun, deletedMs, endUnseen, neverRan, startUnseen });
  const given = Object.fromEntries(marks.filter(([, value]) => value !== undefined));
  return { service, fromMs, toMs, before, after, times, ...given };
}

function serviceNames(xml: string | null): Map<string, string> {
  const parsed = parseXml(xml ?? "");
  if (!parsed.ok) return new Map();
  const tops = parsed.value.first("configuration")?.first("resources")?.elements() ?? [];
  const inside = new Map(tops.map((top) => [top.id, resourcesIn(top).map(({ id }) => id)]));
  return new Map(
    servicesOf(parsed.value).flatMap(({ name, main, attached }) =>
      [main, ...attached.map(({ id }) => id)]
        .flatMap((top) => inside.get(top) ?? [])
        .map((id) => [id, name] as const),
    ),
  );
}

export class RecordedOutages {
  readonly #lanes: Lanes;
  /** By the id of a resource, group or clone: the name of its service. */
  readonly #names: Map<string, string>;
  readonly #byService: Map<string, Recorded[]>;
  readonly #told = new Set<Recorded>();

  constructor(lanes: Lanes, cib: string | null) {
    this.#lanes = lanes;
    this.#names = serviceNames(cib);
    this.#byService = new Map(
      namesIn(lanes, "service").map((name) => [name, recordedIn(name, this.#laneOf(name))]),
    );
  }

  /** One for each service of which these parts were away. The events' own times stand where the record has none. */
  ofServices(absences: readonly Absence[]): Absence[] {
    const nameOf = ({ service }: Absence): string =>
      this.#names.get(service.split(" ")[0]!) ?? service;
    return [...Map.groupBy(absences, nameOf)].flatMap(([name, parts]) => {
      const own = joined(name, parts, Math.max(...parts.map(({ times }) => times)));
      if (own.toMs === null) return own;
      const recorded = (this.#byService.get(name) ?? []).filter((each) => overlaps(each, own));
      for (const each of recorded) this.#told.add(each);
      if (recorded.length === 0) return this.#hasServed(own) ? [] : own;
      const { before, after, ...times } = joined(name, recorded, recorded.length);
      // The record names no node for a service that serves on several.
      return { ...times, before: before || own.before, after: after || own.after };
    });
  }

  /** One node's incidents with `services`, and with the faults that only other nodes have seen. Oldest first. */
  complete(incidents: readonly Incident[], sinceMs: number): Incident[] {
    const all = incidents.map((each) => ({ ...each, services: this.ofServices(each.absences) }));
    const untold = [...this.#byService.values()]
      .flat()
      .filter((each) => !each.isPlanned && each.fromMs >= sinceMs && !this.#told.has(each))
      .sort((a, b) => a.fromMs - b.fromMs);
    for (const { cause, isPlanned: _, ...absence } of untold) {
      const isSame = ({ atMs, messages }: Incident): boolean =>
        Math.abs(atMs - absence.fromMs) < SAME_FAULT_MS ||
        (messageKey(messages.cause) === messageKey(cause) &&
          overlaps({ fromMs: atMs, toMs: atMs }, absence));
      const known = all.findLast(isSame);
      const messages = { cause, events: [], remedy: [] };
      if (known !== undefined) known.services.push(absence);
      else
        all.push({
          ...withSentences({ atMs: absence.fromMs, absences: [], messages }),
          services: [absence],
        });
    }
    return all.sort((a, b) => a.atMs - b.atMs);
  }

  #laneOf(name: string): Lane {
    return this.#lanes.get(laneKey("service", name)) ?? [];
  }

  /** Whether the record shows that the service as a whole has served at that time. */
  #hasServed({ service, fromMs, toMs }: Absence): boolean {
    const spans = this.#laneOf(service).filter((span) => overlaps(span, { fromMs, toMs }));
    return (
      spans.every(({ state }) => state === "serving") &&
      (spans[0]?.fromMs ?? Infinity) <= fromMs &&
      spans.at(-1)!.toMs >= toMs!
    );
  }
}
