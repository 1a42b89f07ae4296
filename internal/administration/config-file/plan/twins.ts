/** Two resources for one device, address or unit. The cluster would run it twice, perhaps on two nodes. */
import { claimOf, holdersOf, usualParameters } from "../../../foundations/cib/mod.ts";
import type { Element } from "../../../foundations/xml/mod.ts";
import { fingerprint } from "../format/data.ts";
import type { Draft } from "../mapping/place.ts";
import { agentOf } from "../mapping/resources.ts";

/** Equal for two primitives that are probably one thing; null if nothing tells. */
export function likenessOf(primitive: Element): string | null {
  const parameters = usualParameters(primitive);
  const hasParameters = Object.keys(parameters).length > 0;
  return (
    claimOf(primitive) ??
    (hasParameters ? `${agentOf(holdersOf(primitive)[0])} ${fingerprint(parameters)}` : null)
  );
}

/** Twins that the cluster has already are not judged. */
export function checkTwins(
  { origins }: Draft,
  before: Element,
  after: Element,
  force: boolean,
): void {
  const primitivesOf = (cib: Element): Element[] =>
    cib.ensure("configuration").descendants("primitive");
  const old = new Map(primitivesOf(before).map((each) => [each.id, likenessOf(each)]));
  for (const [likeness, twins] of Map.groupBy(primitivesOf(after), likenessOf)) {
    const added = twins.findLast((each) => origins.has(each) && old.get(each.id) !== likeness);
    if (likeness === null || added === undefined || twins.length < 2) continue;
    const [place, claim] = [origins.get(added)!, claimOf(added)];
    const unlisted = twins.find((each) => !origins.has(each));
    if (unlisted !== undefined) {
      const advice = `If you have renamed it, write 'renamed-from: ${unlisted.id}' here; --prune deletes it`;
      if (claim === null)
        place.warning(
          `'${unlisted.id}' has the same agent and parameters, and both would run. ${advice}`,
        );
      else
        place.error(
          `'${unlisted.id}' already runs ${claim}, which would then run twice. ${advice}`,
        );
    } else if (claim !== null) {
      const text = `'${twins.find((each) => each !== added)?.id}' runs ${claim} too, which would then run twice; keep one of the two, or use a clone`;
      if (force) place.warning(text);
      else place.error(`${text} (--force overrides this)`);
    }
  }
}
