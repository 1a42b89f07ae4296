import assert from "node:assert";
import { parseLine } from "../../internal/administration/pcs/mod.ts";
import { pcsdApp, pcsdRoutes, runPcsCommands } from "../../internal/frontends/api/mod.ts";
import { bodyOf, validInputs } from "../harness/pcsd-requests.ts";
import { madeUpMachine } from "../harness/pcsd-world.ts";
import type { Target } from "./mutator.ts";

const PATHS = [...pcsdRoutes.keys(), ...Object.keys(validInputs)];

/** Forms, JSON and cookies for every route, on a machine that only records. */
export const pcsd: Target = async (change) => {
  const { world, logged, ran } = madeUpMachine();
  world.tokens.add("hacluster", "t", 0);
  const path = change.pick(PATHS);
  const body = change.chance(0.3)
    ? change.text(bodyOf(path))
    : bodyOf(path, Object(change.json(validInputs[path] ?? {})));
  const user = change.chance(0.2) ? encodeURIComponent(change.text("ann").toWellFormed()) : "";
  const headers = { cookie: `CIB_user=${user};CIB_user_groups=${btoa("haclient")};token=t` };
  const answer = await pcsdApp(world, false).request(path, { method: "POST", body, headers });
  assert(answer.status < 500, logged.join());
  assert(!ran.flat().join().includes("\0"), "a NUL on a command line");
  if (path === "/run_pcs" && ran[0] !== undefined) {
    const command = parseLine(ran[0].slice(1)).words.join(" ");
    assert(
      Object.keys(runPcsCommands).some((name) => command.startsWith(name)),
      `ran '${command}'`,
    );
  }
  return answer.ok;
};
