/** What `muster check`, `muster logs`, `muster reload`, `muster sync`, `muster init`, the reports, the built-in alert and a dry run ask of another node. */

import { z } from "zod";
import { NODE_QUESTIONS } from "../../../reports/status/mod.ts";
import { json } from "../input.ts";
import type { Right } from "../permissions.ts";
import { Refusal, Route } from "../route.ts";
import { form } from "./form.ts";

function question(name: string, right: Right, schema: z.ZodType): Route {
  return new Route(form, {
    right,
    input: z.object({ question: json(schema) }),
    async handle(world, input) {
      const done = await world.run(["muster", "look", name], JSON.stringify(input.question));
      if (done.code !== 0) throw new Refusal((done.stderr || done.stdout).trim());
      return done.stdout;
    },
  });
}

export const checkCommands: Record<string, Route> = Object.fromEntries(
  Object.entries(NODE_QUESTIONS).map(([name, { route, right, input }]) => [
    route,
    question(name, right, input),
  ]),
);
