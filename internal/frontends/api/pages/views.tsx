import { z } from "zod";
import { Id, LogRequest, orProblem, Supposition } from "../../../reports/status/mod.ts";
import {
  ConfigurationView,
  DependenciesView,
  DocsView,
  FencingView,
  HomeView,
  LogView,
  NodeView,
  ResourcesView,
  ResourceView,
  ServiceView,
  TimelineView,
  WhatIfView,
} from "../../web/mod.ts";
import { Nothing } from "../input.ts";
import { sharedQuery } from "../requests/query.ts";
import { apiDocument } from "../rest/routes.ts";
import { livePage, loadOverview, overviewOf, type PageRoute, pageRoute, show } from "./page.tsx";

const Selection = z.object({
  find: z.string().max(200).default(""),
  page: z.coerce.number().int().min(1).default(1),
});

const HOUR_MS = 3_600_000;
const WEEK_HOURS = 168;

/** `at` and `lane` name the outage whose story is open. */
const Past = Selection.extend({
  hours: z.coerce
    .number()
    .int()
    .min(1)
    .max(366 * 24)
    .default(24),
  at: z.coerce.number().int().min(0).optional(),
  lane: z.string().max(300).default(""),
});

export const viewRoutes: Record<string, PageRoute> = {
  "/": livePage(Selection, (overview, selection) => (
    <HomeView overview={overview} {...selection} />
  )),
  "/ui/services/{name}": livePage(z.object({ name: Id }), async (overview, { name }, request) => (
    <ServiceView
      overview={overview}
      name={name}
      nowMs={request.nowMs()}
      configuration={await orProblem(() => sharedQuery(request, "settings", null))}
    />
  )),
  "/ui/resources": livePage(
    Selection.extend({ open: z.string().max(4000).default("") }),
    (overview, selection) => <ResourcesView overview={overview} {...selection} />,
  ),
  "/ui/nodes/{name}": livePage(z.object({ name: Id }), (overview, { name }) => (
    <NodeView overview={overview} name={name} />
  )),
  "/ui/resources/{id}": livePage(z.object({ id: Id }), async (overview, { id }, request) => {
    const [configuration, why, history] = await Promise.all([
      orProblem(() => sharedQuery(request, "settings", null)),
      orProblem(() => sharedQuery(request, "explain", id)),
      orProblem(() => sharedQuery(request, "history", { resource: id })),
    ]);
    return (
      <ResourceView
        overview={overview}
        id={id}
        configuration={configuration}
        why={why}
        history={history}
      />
    );
  }),
  "/ui/configuration": pageRoute("GET", "read", Selection, async (request, selection) =>
    show(
      request,
      <ConfigurationView
        configuration={await sharedQuery(request, "settings", null)}
        {...selection}
      />,
    ),
  ),
  "/ui/dependencies": livePage(Selection, async (overview, selection, request) => (
    <DependenciesView
      overview={overview}
      configuration={await sharedQuery(request, "settings", null)}
      {...selection}
    />
  )),
  // Secrets are removed from the log by their look, which is no guarantee: so not for those who only read.
  "/ui/log": pageRoute("GET", "write", LogRequest, async (request, wanted) => {
    const log = await orProblem(() => sharedQuery(request, "log", wanted));
    return show(request, <LogView overview={overviewOf(request)} request={wanted} log={log} />);
  }),
  "/ui/fencing": livePage(Nothing, (overview) => <FencingView overview={overview} />),
  "/ui/timeline": livePage(Past, async (overview, past, request) => {
    // Whole seconds, so that browsers which ask together share the answer.
    const fromMs = Math.max(0, Math.floor(request.nowMs() / 1000) * 1000 - past.hours * HOUR_MS);
    const hours = Math.min(past.hours, WEEK_HOURS);
    const [timeline, history] = await Promise.all([
      orProblem(() => sharedQuery(request, "timeline", { hours })),
      orProblem(() => sharedQuery(request, "lanes", { fromMs })),
    ]);
    return <TimelineView {...{ overview, timeline, history }} {...past} />;
  }),
  "/ui/what-if": livePage(
    z.union([Supposition, Nothing.strict().transform(() => null)]),
    async (overview, supposition, request) => {
      const forecast =
        supposition && (await orProblem(() => sharedQuery(request, "whatIf", supposition)));
      return <WhatIfView overview={overview} supposition={supposition} forecast={forecast} />;
    },
  ),
  "/api/docs": pageRoute("GET", "member", Nothing, async (request) => {
    await loadOverview(request);
    return show(request, <DocsView document={await apiDocument()} />);
  }),
};
