import { expect, test } from "bun:test";
import { Mutator } from "./mutator.ts";
import { targets } from "./targets.ts";

/** These start a cluster for each case, and give it many inputs. */
const COSTLY = ["totem", "cpg", "local-requests", "group-messages"];

test.each(Object.entries(targets))(
  "changed input is taken or refused: %s",
  async (name, target) => {
    const outcomes = new Set<boolean>();
    for (let seed = 0; seed < (COSTLY.includes(name) ? 40 : 200); seed++) {
      try {
        outcomes.add(await target(new Mutator(seed)));
      } catch (cause) {
        throw new Error(`npm run fuzz -- --case ${seed} ${name}`, { cause });
      }
    }
    // With only one outcome the changes miss the parser, or never get past its first check.
    expect(outcomes.size).toBe(2);
  },
);
