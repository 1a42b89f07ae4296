/**
 * Failures that expire during a slow start: `bun test/simulator/programs/expiries.ts [SEEDS [FIRST SEED]]`.
 * With 0 seeds it plays the first and prints its log. The exit code is 3 when a check failed.
 */
import { simulateExpiries } from "../world/remote/expiries.ts";
import { playSeeds } from "./seeds.ts";

const ROUNDS = 3;
playSeeds((seed) => simulateExpiries(seed, ROUNDS));
