/**
 * Random orders among services, a remote node and a guest: `bun test/simulator/programs/layouts.ts [SEEDS [FIRST SEED]]`.
 * With 0 seeds it plays the first and prints its log. The exit code is 3 when a check failed.
 */
import { simulateLayout } from "../world/remote/rearrange.ts";
import { playSeeds } from "./seeds.ts";

const ROUNDS = 6;
playSeeds((seed) => simulateLayout(seed, ROUNDS));
