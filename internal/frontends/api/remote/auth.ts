import { z } from "zod";
import { printable } from "../../../foundations/base/mod.ts";
import { Name, Nothing } from "../input.ts";
import { ADMIN_GROUP } from "../permissions.ts";
import { type CallerWorld, Refusal, Route } from "../route.ts";
import { form } from "./form.ts";

const LONGEST_LOGGED_NAME = 64;

/** Whether the password is right and the user in the group, or a reader. The password is never logged. */
export async function checkLogin(
  world: CallerWorld,
  username: string,
  password: string,
): Promise<boolean> {
  const shown = printable(username, LONGEST_LOGGED_NAME).replaceAll("'", "\\x27");
  const groups = Name.safeParse(username).success ? await world.login(username, password) : null;
  if (
    groups === null ||
    !(groups.includes(ADMIN_GROUP) || world.permissions.isReader(username, groups))
  ) {
    const why = groups === null ? "wrong user name or password" : `not in group ${ADMIN_GROUP}`;
    world.log.write("notice", `login of '${shown}' refused: ${why}`);
    return false;
  }
  world.log.write("info", `login of '${shown}' accepted`);
  return true;
}

export function issueToken(world: CallerWorld, username: string): string {
  const token = world.uuid();
  try {
    world.tokens.add(username, token, world.nowMs());
  } catch (error) {
    world.log.write("error", `the token could not be stored: ${(error as Error).message}`);
    throw new Refusal("Could not store the token");
  }
  return token;
}

/** A token as the bare body; an empty body when the log-in is refused. */
const auth = new Route(form, {
  right: "anybody",
  input: z.object({ username: z.string().default(""), password: z.string().default("") }),
  handle: async (world, { username, password }) =>
    (await checkLogin(world, username, password)) ? issueToken(world, username) : "",
});

export const authCommands: Record<string, Route> = {
  auth,
  check_auth: new Route(form, {
    right: "member",
    input: Nothing,
    handle: () => ({ success: true }),
  }),
};
