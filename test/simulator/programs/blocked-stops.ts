/**
 * Blocked operations, maintenance and moves: `bun test/simulator/programs/blocked-stops.ts [SEEDS [FIRST SEED]]`.
 * With 0 seeds it plays the first and prints its log. The exit code is 3 when a check failed.
 */
import { simulateBlockedStops } from "../world/remote/blocked-stops.ts";
import { playSeeds } from "./seeds.ts";

const ROUNDS = 3;
playSeeds((seed) => simulateBlockedStops(seed, ROUNDS));
