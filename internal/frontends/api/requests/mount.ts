import type { Context, Hono } from "hono";
import { Problem, type ProblemBody } from "../../../reports/status/mod.ts";
import type { callerWorlds } from "../callers.ts";
import { type Env, pathOf, serve } from "../exchange.ts";
import { NOBODY } from "../identity.ts";
import { problemPage } from "../pages/page.tsx";
import { pageRoutes } from "../pages/routes.ts";
import { restRoutes } from "../rest/routes.ts";
import { Refusal, type Route } from "../route.ts";
import type { PcsdWorld } from "../world.ts";
import { authenticatedUser, refuseOtherSites } from "./access.ts";
import type { Site, WebRequest } from "./request.ts";

/** The page, the API and the metrics, by path. */
export const siteRoutes: ReadonlyMap<string, Route<unknown, WebRequest>> = new Map(
  Object.entries({ ...pageRoutes, ...restRoutes }),
);

export function mountSite(
  app: Hono<Env>,
  world: PcsdWorld,
  worldOf: ReturnType<typeof callerWorlds>,
  site: Site,
  local: boolean,
): void {
  for (const [path, route] of siteRoutes) {
    app.on([...route.dialect.methods], path.replace(/\{(\w+)\}/g, ":$1"), async (context) => {
      const who = await authenticatedUser(context, world, site, local);
      const stillValid = async (): Promise<boolean> =>
        Bun.deepEquals(who, await authenticatedUser(context, world, site, local));
      const request: WebRequest = {
        ...worldOf(who ?? NOBODY, context.env?.address ?? ""),
        ...site,
        context,
        stillValid,
      };
      try {
        refuseOtherSites(context, site);
        if (who === null && route.right !== "anybody") return route.dialect.unauthenticated();
        return await serve(context, route, request);
      } catch (error) {
        const problem = problemOf(error as Error, context, world);
        return path in pageRoutes
          ? problemPage(request, problem)
          : Response.json(problem, { status: problem.status });
      }
    });
    // The target of a form stays in the browser's address bar, and gets bookmarked.
    if (path in pageRoutes && !route.dialect.methods.includes("GET"))
      app.get(path, (context) => context.redirect("/", 303));
  }
}

function problemOf(error: Error, context: Context, { log }: PcsdWorld): ProblemBody {
  if (error instanceof Problem) return error.body;
  if (error instanceof Refusal) {
    const { status, message: cause } = error;
    return status === 503
      ? { layer: "pcsd", cause, next: "Try again in a minute.", status }
      : {
          layer: "request",
          cause,
          next: "See /api/docs for the parameters of this request.",
          status,
        };
  }
  log.write("error", `${context.req.method} ${pathOf(context)}: ${error.message}`);
  return {
    layer: "pcsd",
    cause: "Internal error",
    next: "Read 'journalctl -u pcsd' on this node.",
    status: 500,
  };
}
