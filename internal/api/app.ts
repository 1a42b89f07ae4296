import { type Context, Hono } from "hono";
import { decodeText, Limits, printable } from "../base/mod.ts";
import { callerWorlds } from "./callers.ts";
import { identify, NOBODY } from "./identity.ts";
import { form } from "./remote/form.ts";
import { type CallerWorld, type Dialect, Refusal, type Route } from "./route.ts";
import { pcsdRoutes } from "./routes.ts";
import { unknownCommand, v1 } from "./v1.ts";
import { v2, v2Failure } from "./v2.ts";
import type { PcsdWorld } from "./world.ts";

/** What the server knows of a request's connection. */
type Env = { Bindings: { address?: string } };

const LONGEST_LOGGED_PATH = 100;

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

/**
 * The whole HTTP face of pcsd. `local` says that requests come over the Unix socket, where peer
 * credentials stand in for a token.
 */
export function pcsdApp(world: PcsdWorld, local: boolean): Hono<Env> {
  const app = new Hono<Env>();
  const worldOf = callerWorlds(world);
  app.use("*", async (context, next) => {
    await next();
    for (const [name, value] of Object.entries(HEADERS)) context.header(name, value);
  });
  app.onError((error, context) => {
    if (error instanceof Refusal) return context.text(error.message, error.status);
    world.log.write("error", `${context.req.method} ${pathOf(context)}: ${error.message}`);
    return context.text("Internal error", 500);
  });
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
  app.notFound(async (context) => {
    const [dialect, answer] = unknown(context);
    const stranger = dialect !== null && (await identify(context, world, local)) === null;
    return stranger ? turnAway(context, dialect) : answer;
  });
  return app;
}

function pathOf(context: Context): string {
  return printable(context.req.path, LONGEST_LOGGED_PATH);
}

/** The answer to a path that is no route. Within a family, a stranger is not told which there are. */
function unknown(context: Context): [Dialect | null, Response] {
  const { path } = context.req;
  if (path.startsWith("/api/v1/")) return [v1, unknownCommand(path.slice("/api/v1/".length))];
  if (path.startsWith("/api/v2/task/")) return [v2, v2Failure(404, "Not Found", null)];
  return [path.startsWith("/remote/") ? form : null, context.text("Unknown Request", 404)];
}

async function serve(context: Context, route: Route, world: CallerWorld): Promise<Response> {
  const body = (): Promise<string> => readBody(context.req.raw, bodyLimit(world));
  const answer = await route.serve(world, new URL(context.req.url), body);
  if (answer instanceof Response) return answer;
  return typeof answer === "string" ? context.text(answer) : context.json(answer);
}

function bodyLimit(world: CallerWorld): number {
  if (world.who === NOBODY) return Limits.pcsdLoginBytes;
  return world.may("full") ? Limits.pcsdBodyBytes : Limits.pcsdMemberBytes;
}

async function readBody(request: Request, limit: number): Promise<string> {
  const check = (bytes: number): void => {
    if (bytes > limit) throw new Refusal(`Payload Too Large: the limit is ${limit} bytes`, 413);
  };
  check(Number(request.headers.get("content-length")));
  const chunks: Uint8Array[] = [];
  let bytes = 0;
  try {
    for await (const chunk of request.body ?? []) {
      bytes += chunk.length;
      if (bytes > limit) break;
      chunks.push(chunk);
    }
  } catch {
    throw new Refusal("The request was not sent to its end");
  }
  check(bytes);
  const text = decodeText(Buffer.concat(chunks), "utf-8");
  if (!text.ok) throw new Refusal(`The request cannot be read: ${text.error}`);
  return text.value;
}
