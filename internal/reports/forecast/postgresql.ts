/** Reads what ocf:muster:postgresql publishes about its servers. */
import { type Hindrance, hindranceOf } from "../../resource-agents/postgresql/mod.ts";

export {
  DATABASE_REMARKS,
  HINDRANCES,
  type Hindrance,
  listensOn,
} from "../../resource-agents/postgresql/mod.ts";

interface Measured {
  state: "in-sync" | "behind";
  evidence: string;
  lagBytes?: number;
  hindrance?: Hindrance;
}

type Attributes = (name: string) => string | undefined;

/** What the standby says of itself, if it has a problem. That counts before the primary's measurement, which can be older. */
export function ownWord(id: string, attribute: Attributes): Measured | undefined {
  const own = attribute(`${id}-state`);
  if (!own) return undefined;
  return { state: "behind", evidence: `${id}-state=${own}`, hindrance: hindranceOf(own) };
}

/** Whether this primary holds every commit back, because no standby is connected. */
export function holdsCommitsBack(id: string, attribute: Attributes): boolean {
  return attribute(`${id}-lag`) === "commits-wait";
}

/** Whether this primary acknowledges commits without a standby, although it would wait for one that is there. */
export function goesOnAlone(id: string, attribute: Attributes): boolean {
  return attribute(`${id}-lag`) === "alone";
}

export function measuredStandby(id: string, attribute: Attributes): Measured | undefined {
  const lag = attribute(`${id}-lag`);
  if (lag === undefined) return undefined;
  const evidence = `${id}-lag=${lag}`;
  const [, state, bytes] = /^(in-sync|behind) (\d+)$/.exec(lag) ?? [];
  const slots = attribute(`${id}-slots-missing`);
  if (state === "in-sync" && slots)
    return {
      state: "behind",
      evidence: `${id}-slots-missing=${slots}`,
      hindrance: { step: "slots", slots: slots.split(",") },
    };
  return state === "in-sync" || state === "behind"
    ? { state, evidence, lagBytes: Number(bytes) }
    : { state: "behind", evidence, hindrance: { step: "disconnected" } };
}
