import { ADVICE, type Replacement } from "./legacy-names.ts";
import type { UpgradeRemark } from "./upgrade.ts";

/** What became of an old name. */
export interface Change extends Omit<Replacement, "where"> {
  name: string;
  where?: string;
}

/** Tells of a change, by the section of the CIB and the place in it. */
export type Tell = (section: string, place: string, change: Change) => void;

/** Puts changes into the lines that the original prints. */
export function teller(onRemark: (remark: UpgradeRemark) => void): Tell {
  return (section, place, change) => {
    const disables = change.as === "Stopped";
    const advice =
      disables || change.to === null
        ? ADVICE.find(([name]) => name.test(change.name))?.[1]
        : undefined;
    const text = `${section}: ${place}: ${describe(change)}`;
    if (advice === undefined) return onRemark({ level: "debug", text });
    const level = disables ? "warning" : "info";
    onRemark({ level, text });
    onRemark({ level, text: `${section}: ... ${advice}` });
  };
}

function describe(change: Change): string {
  const { as, value } = change;
  const redefined = as === undefined ? "" : `, redefined as ${as}`;
  const matching =
    value === undefined ? "" : `${as === undefined ? "" : ","} for matching ${value}`;
  return fate(change) + redefined + matching;
}

function fate({ name, to, where }: Change): string {
  if (to === null) return `dropping ${name}`;
  if (where !== undefined)
    return `moving ${name} under ${where} as ${to} unless already defined there`;
  return `${to === name ? "keeping" : "renaming"} ${name} as ${to}`;
}
