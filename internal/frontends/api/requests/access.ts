import type { Context } from "hono";
import { getCookie, setCookie } from "hono/cookie";
import { z } from "zod";
import { Problem } from "../../../reports/status/mod.ts";
import { type Identity, identify, member } from "../identity.ts";
import { checkLogin } from "../remote/auth.ts";
import type { PcsdWorld } from "../world.ts";
import type { Site, WebRequest } from "./request.ts";

export const Credentials = z.object({ username: z.string(), password: z.string() });

/** With this prefix a browser lets no other host set it. */
function cookieName({ redeem }: Site): string {
  return redeem === null ? "__Host-muster" : "muster-sandbox";
}

export function bearerToken(context: Context): string | undefined {
  return /^Bearer +(\S+)$/i.exec(context.req.header("authorization") ?? "")?.[1];
}

/** By token, by session, or as pcs is known. Null: a stranger. */
export function authenticatedUser(
  context: Context,
  world: PcsdWorld,
  site: Site,
  local: boolean,
): Promise<Identity | null> {
  const token = bearerToken(context);
  if (token !== undefined) return member(world, world.tokens.userOf(token));
  const session = getCookie(context, cookieName(site));
  return session === undefined
    ? identify(context, world, local)
    : member(world, site.sessions.userOf(session));
}

/** Another site may link to a page, and no more. A browser names the origin of each POST. */
export function refuseOtherSites(context: Context, site: Site): void {
  const { req } = context;
  const own = `${site.redeem === null ? "https" : "http"}://${req.header("host")}`;
  const mustName = req.method === "POST" && getCookie(context, cookieName(site)) !== undefined;
  const origin = req.header("origin") ?? (mustName ? null : own);
  const embedded =
    req.header("sec-fetch-site")?.endsWith("-site") && req.header("sec-fetch-dest") !== "document";
  // A proxy may drop the port from Host. The browser then tells whether the ports are the same.
  const mayIgnorePort = (req.header("sec-fetch-site") ?? "same-origin") === "same-origin";
  const isOwn = origin === own || (mayIgnorePort && origin?.replace(/:\d+$/, "") === own);
  if (isOwn && !embedded) return;
  throw new Problem(
    403,
    "access",
    "pcsd refuses the request, because it was sent from a page of another web site",
    "Open the page directly. A proxy must pass the Host header on.",
  );
}

export async function requirePassword(
  request: WebRequest,
  { username, password }: z.infer<typeof Credentials>,
): Promise<void> {
  const address = request.context.env?.address ?? "";
  if (
    await request.guesses.attempt(address, request.nowMs(), () =>
      checkLogin(request, username, password),
    )
  )
    return;
  throw new Problem(
    401,
    "access",
    "The user or the password is wrong",
    "Use an account of the group haclient, such as hacluster.",
  );
}

/** Ends the browser's session, and begins one for `user` if there is one. */
export function renewSession(request: WebRequest, user: string | null): void {
  const { context, sessions, redeem } = request;
  sessions.end(getCookie(context, cookieName(request)) ?? "");
  const options = { httpOnly: true, secure: redeem === null, sameSite: "Lax" } as const;
  if (user === null) setCookie(context, cookieName(request), "", { ...options, maxAge: 0 });
  else setCookie(context, cookieName(request), sessions.begin(user), options);
}
