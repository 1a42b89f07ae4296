/** What `muster access` asks of each node. */
import { z } from "zod";
import { Name, Nothing } from "../input.ts";
import { ADMIN_GROUP, SUPERUSER } from "../permissions.ts";
import { Refusal, Route } from "../route.ts";
import { form } from "./form.ts";

const list = new Route(form, {
  right: "full",
  input: Nothing,
  handle: ({ tokens, permissions }) => ({ tokens: tokens.list(), readers: permissions.readers() }),
});

/** `which` is a user, or the id of a token. */
const revoke = new Route(form, {
  right: "full",
  input: z.object({ which: Name }),
  handle({ tokens, knownHosts, log, who }, { which }) {
    const ofNodes = Object.values(knownHosts.hosts()).map(({ token }) => token);
    const { revoked, kept } = tokens.revoke(which, ofNodes);
    if (revoked > 0) log.write("notice", `${who.user} revoked ${revoked} tokens of ${which}`);
    return { revoked, kept };
  },
});

const reader = new Route(form, {
  right: "full",
  input: z.object({ user: Name, change: z.enum(["add", "remove"]) }),
  async handle(world, { user, change }) {
    if (change === "add") {
      const groups = await world.groupsOf(user);
      if (user === "root" || user === SUPERUSER || groups.includes(ADMIN_GROUP))
        throw new Refusal(
          `${user} can administer the cluster from a shell. Use an account that is not root and not in the group ${ADMIN_GROUP}`,
        );
      if (groups.length === 0)
        throw new Refusal(
          `There is no account ${user}. Create it with useradd, and give it a password`,
        );
    }
    if (!world.permissions.setReader(user, change === "add"))
      throw new Refusal(
        "/var/lib/pcsd/pcs_settings.conf is damaged or has an old format. Repair it first",
      );
    world.log.write("notice", `${world.who.user} changed the readers: ${change} ${user}`);
    return "";
  },
});

export const accessCommands: Record<string, Route> = {
  access_list: list,
  access_revoke: revoke,
  access_reader: reader,
};
