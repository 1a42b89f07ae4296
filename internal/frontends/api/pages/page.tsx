import { accepts } from "hono/accepts";
import { getCookie } from "hono/cookie";
import type { Child } from "hono/jsx";
import type { z } from "zod";
import { type Overview, Problem, type ProblemBody } from "../../../reports/status/mod.ts";
import { type Frame, LoginView, ProblemView, render } from "../../web/mod.ts";
import { NOBODY } from "../identity.ts";
import type { Right } from "../permissions.ts";
import { form } from "../remote/form.ts";
import { notGranted, throwing, type WebRequest } from "../requests/request.ts";
import { Route } from "../route.ts";

export type PageRoute = Route<unknown, WebRequest>;

const HEADERS = {
  "Content-Type": "text/html; charset=utf-8",
  "Content-Security-Policy":
    "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; connect-src 'self'; " +
    "form-action 'self'; base-uri 'none'; frame-ancestors 'none'",
  "X-Frame-Options": "DENY",
  // With "no-referrer" a browser would hide the origin of our own forms.
  "Referrer-Policy": "same-origin",
};

export function pageRoute<T>(
  method: "GET" | "POST",
  right: Right,
  input: z.ZodType<T>,
  handle: (request: WebRequest, input: T) => Response | Promise<Response>,
): PageRoute {
  return new Route(throwing(method, form.read), {
    right,
    input,
    async handle(request: WebRequest, given) {
      if (right !== "anybody" && right !== "member") await loadOverview(request);
      if (right === "write") requireChange(request);
      return handle(request, given);
    },
  });
}

const READ_ONLY = new Problem(
  403,
  "access",
  "The ACLs give you read access only",
  "Ask for an ACL role that allows this.",
);

export function requireChange(request: WebRequest): void {
  if (!mayChange(request)) throw request.may("write") ? READ_ONLY : notGranted();
}

/** Every page names the cluster, so every page needs the overview. */
const overviews = new WeakMap<WebRequest, Overview>();

export async function loadOverview(request: WebRequest): Promise<void> {
  if (request.may("read")) overviews.set(request, await request.feeds.of(request.who).overview());
}

/** For the handler of a route that takes at least the right `read`. */
export function overviewOf(request: WebRequest): Overview {
  return overviews.get(request)!;
}

export function mayChange(request: WebRequest): boolean {
  return (
    request.who !== NOBODY && request.may("write") && overviews.get(request)?.readOnly !== true
  );
}

/** A page that follows the cluster. */
export function livePage<T>(
  input: z.ZodType<T>,
  view: (overview: Overview, input: T, request: WebRequest) => Child | Promise<Child>,
): PageRoute {
  return pageRoute("GET", "read", input, async (request, given) => {
    const feed = request.feeds.of(request.who);
    const eventId = feed.lastId;
    const overview = await feed.overview();
    return show(request, await view(overview, given, request), 200, { overview, eventId });
  });
}

export function show(
  request: WebRequest,
  view: Child,
  status = 200,
  live: Frame["live"] = null,
): Response {
  const { context, who } = request;
  const language = getCookie(context, "language") ?? preferredLanguage(request);
  const theme = getCookie(context, "theme");
  const overview = overviews.get(request);
  const frame: Frame = {
    language: language === "zh" ? "zh" : "en",
    theme: theme === "dark" || theme === "light" ? theme : "auto",
    user: who === NOBODY ? null : who.user,
    mayChange: mayChange(request),
    rights: (["grant", "full"] as const).filter((each) => mayChange(request) && request.may(each)),
    // A node on which the cluster is stopped knows only its own name.
    cluster: overview === undefined ? null : overview.name || overview.seenFrom,
    inSandbox: request.redeem !== null,
    address: addressOf(request),
    live,
  };
  return new Response(render(frame, view), { status, headers: HEADERS });
}

function preferredLanguage({ context }: WebRequest): string {
  return accepts(context, {
    header: "Accept-Language",
    supports: ["en", "zh"],
    default: "en",
    match: (wishes, { supports }) =>
      wishes
        .toSorted((a, b) => b.q - a.q)
        .map(({ type }) => type.slice(0, 2))
        .find((each) => supports.includes(each)) ?? "en",
  });
}

/** Where to come back to. */
function addressOf({ context: { req } }: WebRequest): string {
  const { pathname, search } = new URL(req.url);
  if (["/ui/dry-run", "/ui/do", "/ui/order", "/ui/order/do"].includes(pathname))
    return "/ui/change";
  if (pathname.startsWith("/ui/forms/")) return pathname.replace(/\/(dry-run|do)$/, "") + search;
  return req.method === "GET" && pathname !== "/ui/enter" ? pathname + search : "/";
}

export function problemPage(request: WebRequest, problem: ProblemBody): Response {
  const view =
    problem.status === 401 ? (
      <LoginView back={addressOf(request)} problem={null} />
    ) : (
      <ProblemView problem={problem} />
    );
  return show(request, view, problem.status);
}
