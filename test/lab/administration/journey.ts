/**
 * One cluster's whole life by the manual's commands, while clients ask, a webhook listens and the verdict is polled.
 * After every step: was the client served, did anything run twice, was a healthy machine reset, did the verdict
 * agree with the client, and is the cluster still protected?
 *
 * Usage: journey.ts three|pair [--seed N] [--from RELEASE | --only RELEASE] [STEP…]
 *   --seed N        takes the steps between the first service and the shutdown in a random order
 *   --from RELEASE  begins with that release, and upgrades after the first services
 *   --only RELEASE  stays with that release, to show that its known faults are found
 */
import { parseArgs } from "node:util";
import { releasedPackage, unpacked } from "../../upgrade/packages.ts";
import { choose, ensure } from "../harness/checks.ts";
import { STAYS_AWAY, tenFaults } from "./journey/faults.ts";
import { take } from "./journey/questions.ts";
import { Site } from "./journey/site.ts";
import {
  GROWTH,
  INIT,
  installEarlier,
  ROUTINE,
  SERVICES,
  SHUT_DOWN,
  UPGRADE,
} from "./journey/work.ts";

const text = { type: "string" } as const;
const { values, positionals } = parseArgs({
  options: { seed: text, from: text, only: text },
  allowPositionals: true,
});
const [shape = "three", ...wanted] = positionals;
ensure(shape === "three" || shape === "pair", `the shape is 'three' or 'pair', not '${shape}'`);

const life = [...ROUTINE, ...tenFaults(shape), STAYS_AWAY, ...GROWTH];
const place = (name: string): number => Bun.hash.crc32(Bun.SHA256.hash(`${values.seed} ${name}`));
if (values.seed !== undefined) life.sort((a, b) => place(a.name) - place(b.name));
const steps = choose([...life, SHUT_DOWN], wanted);

if (values.only) process.env["LAB_DEB"] = await unpacked(await releasedPackage(values.only));
const earlier = values.from && (await unpacked(await releasedPackage(values.from)));
const site = new Site(`journey-${shape}`, shape, true);
await site.open();
if (earlier) installEarlier(site, earlier);
for (const step of [INIT, SERVICES, ...(earlier ? [UPGRADE] : []), ...steps]) {
  if (!(await take(site, step))) break;
}
// The simulated watchdogs end only with this process.
process.exit();
