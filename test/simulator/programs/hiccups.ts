/**
 * Short splits of all members during an administrator's work: `bun test/simulator/programs/hiccups.ts [SEEDS [FIRST SEED]]`.
 * With 0 seeds it plays the first and prints its log. The exit code is 3 when a check failed.
 */
import { simulateHiccups } from "../world/remote/hiccups.ts";
import { playSeeds } from "./seeds.ts";

const ROUNDS = 3;
playSeeds((seed) => simulateHiccups(seed, ROUNDS));
