import type { Context } from "hono";
import { getCookie } from "hono/cookie";
import { Name } from "./input.ts";
import { ADMIN_GROUP, SUPERUSER } from "./permissions.ts";
import type { PcsdWorld } from "./world.ts";

/** Whom a request is for: the owner of its token or socket, unless the superuser names another. */
export interface Identity {
  user: string;
  groups: string[];
}

/** The caller of a route that needs no log-in. */
export const NOBODY: Identity = { user: "nobody", groups: [] };

/**
 * Header set by our own server from the peer credentials, on the Unix socket alone. What a
 * client sends under this name is removed there, and never believed on TCP.
 */
export const PEER_HEADER = "x-muster-peer";

/** The caller of a route of pcs. Null if not authenticated, and for a reader, since those routes mask no passwords. */
export async function identify(
  context: Context,
  world: PcsdWorld,
  local: boolean,
): Promise<Identity | null> {
  const token = getCookie(context, "token") ?? "";
  const login = token === "" && local ? peer(context) : world.tokens.userOf(token);
  if (login === null) return null;
  const onBehalf = getCookie(context, "CIB_user") ?? "";
  if (login === SUPERUSER && onBehalf !== "") {
    const groups = Buffer.from(getCookie(context, "CIB_user_groups") ?? "", "base64").toString();
    const who = { user: onBehalf, groups: groups.split(" ").filter(Boolean) };
    return [who.user, ...who.groups].every((name) => Name.safeParse(name).success) ? who : null;
  }
  // Whoever is at the local socket has logged in to the machine, for which the password may be locked.
  const who =
    token === ""
      ? { user: login, groups: await world.groupsOf(login) }
      : await member(world, login);
  return who !== null && isAdministrator(who) ? who : null;
}

function isAdministrator({ user, groups }: Identity): boolean {
  return user === SUPERUSER || groups.includes(ADMIN_GROUP);
}

/**
 * A token or session is worth nothing once its owner may no longer log in. Those of hacluster stay valid,
 * because the nodes reach each other with them, and its password is often locked after the setup.
 */
export async function member(world: PcsdWorld, login: string | null): Promise<Identity | null> {
  if (login === null) return null;
  const who = { user: login, groups: await world.groupsOf(login) };
  if (!isAdministrator(who) && !world.permissions.isReader(login, who.groups)) return null;
  return login !== SUPERUSER && (await world.isClosed(login)) ? null : who;
}

function peer(context: Context): string | null {
  const name = context.req.header(PEER_HEADER) ?? "";
  if (name === "") return null;
  return name === "root" ? SUPERUSER : name;
}
