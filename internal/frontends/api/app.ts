import { type Context, Hono } from "hono";
import { methodNotAllowed } from "hono/method-not-allowed";
import { Problem } from "../../reports/status/mod.ts";
import { callerWorlds } from "./callers.ts";
import { type Env, pathOf, serve } from "./exchange.ts";
import { identify, NOBODY } from "./identity.ts";
import { SUPERUSER } from "./permissions.ts";
import { form } from "./remote/form.ts";
import { bearerToken } from "./requests/access.ts";
import { mountSite } from "./requests/mount.ts";
import { makeSite } from "./requests/request.ts";
import { metrics } from "./rest/metrics.ts";
import { type Dialect, Refusal } from "./route.ts";
import { pcsdRoutes } from "./routes.ts";
import { unknownCommand, v1 } from "./v1.ts";
import { v2, v2Failure } from "./v2.ts";
import type { PcsdWorld } from "./world.ts";

const HEADERS: Record<string, string> = {
  "Strict-Transport-Security": "max-age=63072000",
  "X-Content-Type-Options": "nosniff",
  "X-Frame-Options": "SAMEORIGIN",
  "Content-Security-Policy": "frame-ancestors 'self'; default-src 'self'",
  "X-Xss-Protection": "1; mode=block",
  "Cache-Control": "no-store, no-cache",
  Pragma: "no-cache",
  "Referrer-Policy": "no-referrer",
};

/** By errno. As a server's error, pcs would advise looking for a pcsd that does not run. */
const DISK_TROUBLES: Record<string, string> = {
  ENOSPC: "the disk is full",
  EDQUOT: "the disk quota is used up",
  EROFS: "the file system is read-only",
  EIO: "the disk has failed",
};

function emptyApp(world: PcsdWorld): Hono<Env> {
  const app = new Hono<Env>();
  app.use("*", async (context, next) => {
    await next();
    for (const [name, value] of Object.entries(HEADERS)) {
      if (!context.res.headers.has(name)) context.res.headers.set(name, value);
    }
    if (context.res.status === 401) {
      context.res.headers.set("WWW-Authenticate", 'Bearer realm="muster"');
    }
  });
  app.use(methodNotAllowed({ app, onMethodNotAllowed: wrongMethod }));
  app.onError((error, context) => {
    if (error instanceof Refusal) return context.text(error.message, error.status);
    world.log.write("error", `${context.req.method} ${pathOf(context)}: ${error.message}`);
    const trouble = DISK_TROUBLES["code" in error ? String(error.code) : ""];
    if (trouble === undefined) return context.text("Internal error", 500);
    return context.text(`Unable to use a file: ${trouble}. Repair that, then try again`, 400);
  });
  return app;
}

/** The page, the API and the metrics alone, entered by one-time links. */
export function sandboxApp(world: PcsdWorld, redeem: (ticket: string) => boolean): Hono<Env> {
  const app = emptyApp(world);
  mountSite(app, world, callerWorlds(world), makeSite(world, redeem), false);
  return app.notFound(noSuchRoute);
}

/** The metrics alone and for anybody, as ha_cluster_exporter serves them. */
export function metricsApp(world: PcsdWorld): Hono<Env> {
  const scraper = {
    ...callerWorlds(world)({ user: SUPERUSER, groups: [] }, ""),
    ...makeSite(world),
  };
  return emptyApp(world).get("/metrics", (context) =>
    serve(context, metrics, { ...scraper, context, stillValid: async () => true }),
  );
}

/**
 * All HTTP routes of pcsd. `local` says that requests come over the Unix socket, where peer
 * credentials stand in for a token.
 */
export function pcsdApp(world: PcsdWorld, local: boolean): Hono<Env> {
  const app = emptyApp(world);
  const worldOf = callerWorlds(world);
  const turnAway = (context: Context, dialect: Dialect): Response => {
    world.log.write("notice", `refused ${pathOf(context)}: not authenticated`);
    return dialect.unauthenticated();
  };
  for (const [path, route] of pcsdRoutes) {
    app.on([...route.dialect.methods], path, async (context) => {
      const who = route.right === "anybody" ? NOBODY : await identify(context, world, local);
      if (who === null) return turnAway(context, route.dialect);
      return serve(context, route, worldOf(who, context.env?.address ?? ""));
    });
  }
  mountSite(app, world, worldOf, makeSite(world), local);
  app.notFound(async (context) => {
    // pcs sends no bearer token, and is answered in its own way.
    if (bearerToken(context) !== undefined) return noSuchRoute(context);
    const [dialect, answer] = unknown(context);
    const stranger = dialect !== null && (await identify(context, world, local)) === null;
    return stranger ? turnAway(context, dialect) : answer;
  });
  return app;
}

/** The answer to a path that is no route. Within a family, a stranger is not told which there are. */
function unknown(context: Context): [Dialect | null, Response] {
  const { path } = context.req;
  if (path.startsWith("/api/v1/pcs/")) return [v1, noSuchRoute(context)];
  if (path.startsWith("/api/v1/")) return [v1, unknownCommand(path.slice("/api/v1/".length))];
  if (path.startsWith("/api/v2/task/")) return [v2, v2Failure(404, "Not Found", null)];
  return [path.startsWith("/remote/") ? form : null, context.text("Unknown Request", 404)];
}

function noSuchRoute(context: Context): Response {
  const cause = `There is no ${context.req.method} ${pathOf(context)}`;
  return context.json(
    new Problem(404, "request", cause, "See /api/docs for the routes.").body,
    404,
  );
}

function wrongMethod(context: Context, methods: string[]): Response {
  const cause = `There is no ${context.req.method} ${pathOf(context)}`;
  const problem = new Problem(405, "request", cause, `Use ${methods.join(" or ")}.`);
  return context.json(problem.body, 405, { Allow: methods.join(", ") });
}
