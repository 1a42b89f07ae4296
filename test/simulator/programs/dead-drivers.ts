/**
 * A driver's death beside blocked operations: `bun test/simulator/programs/dead-drivers.ts [SEEDS [FIRST SEED]]`.
 * With 0 seeds it plays the first and prints its log. The exit code is 3 when a check failed.
 */
import { simulateDeadDrivers } from "../world/remote/dead-drivers.ts";
import { playSeeds } from "./seeds.ts";

const ROUNDS = 2;
playSeeds((seed) => simulateDeadDrivers(seed, ROUNDS));
