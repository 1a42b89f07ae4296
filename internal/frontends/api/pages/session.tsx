import { setCookie } from "hono/cookie";
import { z } from "zod";
import { orProblem, Problem } from "../../../reports/status/mod.ts";
import { LoginView } from "../../web/mod.ts";
import { Nothing } from "../input.ts";
import { SUPERUSER } from "../permissions.ts";
import { Credentials, renewSession, requirePassword } from "../requests/access.ts";
import { type PageRoute, pageRoute, show } from "./page.tsx";

/** One of our own pages, never another site. */
const back = z
  .string()
  .regex(/^\/(\?|ui\/|api\/docs|$)[!-~]*$/)
  .catch("/");
const YEAR_S = 365 * 24 * 3600;

const Preferences = z.object({
  back,
  language: z.enum(["en", "zh"]).exactOptional(),
  theme: z.enum(["auto", "dark", "light"]).exactOptional(),
});

export const sessionRoutes: Record<string, PageRoute> = {
  "/ui/login": pageRoute(
    "POST",
    "anybody",
    Credentials.extend({ back }),
    async (request, input) => {
      const refused = await orProblem(() => requirePassword(request, input));
      if (refused instanceof Problem)
        return show(
          request,
          <LoginView back={input.back} problem={refused.body} />,
          refused.body.status,
        );
      renewSession(request, input.username);
      return request.context.redirect(input.back, 303);
    },
  ),
  "/ui/enter": pageRoute(
    "GET",
    "anybody",
    z.object({ ticket: z.string() }),
    (request, { ticket }) => {
      if (request.redeem?.(ticket) === true) renewSession(request, SUPERUSER);
      return request.context.redirect("/", 303);
    },
  ),
  "/ui/logout": pageRoute("POST", "member", Nothing, (request) => {
    renewSession(request, null);
    return request.context.redirect("/", 303);
  }),
  "/ui/prefer": pageRoute("GET", "anybody", Preferences, ({ context }, { back, ...chosen }) => {
    for (const [name, value] of Object.entries(chosen))
      setCookie(context, name, value, { maxAge: YEAR_S, httpOnly: true, sameSite: "Lax" });
    return context.redirect(back, 303);
  }),
};
