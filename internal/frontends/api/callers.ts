import { Limits } from "../../foundations/base/mod.ts";
import type { Identity } from "./identity.ts";
import { SUPERUSER } from "./permissions.ts";
import type { CallerWorld } from "./route.ts";
import { Tasks } from "./tasks.ts";
import { Turns } from "./turns.ts";
import type { PcsdWorld } from "./world.ts";

/** A program that takes longer waits for the cluster, or for a request of its own to this pcsd. */
const PROGRAM_TURN_MS = 5_000;

/** Shares one machine among its callers, so that none can take all of it. */
export function callerWorlds(world: PcsdWorld): (who: Identity, address: string) => CallerWorld {
  const tasks = new Tasks();
  const logins = new Turns("log-ins", Limits.pcsdLogins);
  const loginsOf = new Turns("log-ins from this address", Limits.pcsdLoginsOfAddress);
  const programs = new Turns("commands of this user", Limits.pcsdProgramsOfUser, PROGRAM_TURN_MS);
  const worldOf = (who: Identity, address: string): CallerWorld => ({
    ...world,
    who,
    tasks,
    may: (right) => world.permissions.allows(who.user, who.groups, right),
    run: (argv, stdin = "") =>
      programs.take(who.user, () => world.run(argv, stdin, callerEnvironment(who))),
    login: (user, password) => {
      // Hashing costs a tenth of a second: who sends several at once must not slow down who sends one.
      const givesWay = loginsOf.busy(address);
      const check = () => world.login(user, password, givesWay);
      return loginsOf.take(address, () => logins.take("", check));
    },
    onBehalfOf: (user, groups) => worldOf(who.user === SUPERUSER ? { user, groups } : who, address),
  });
  return worldOf;
}

/** The variables by which a program acts in somebody's name. */
export function callerEnvironment(who: Identity): Record<string, string> {
  // Spaces separate the list: "domain admins" must not come out as "admins".
  const groups = who.groups.filter((group) => !/\s/.test(group));
  return { CIB_user: who.user, CIB_user_groups: groups.join(" ") };
}
