import { z } from "zod";
import { Nothing } from "../input.ts";
import { configFile } from "./config-file.ts";
import { Endpoint } from "./endpoint.ts";
import { events } from "./events.ts";
import { metrics } from "./metrics.ts";
import type { openApi } from "./openapi.ts";
import { pcs } from "./pcs.ts";
import { reads } from "./reads.ts";
import { tokens } from "./tokens.ts";

export const restRoutes: Record<string, Endpoint> = {
  ...tokens,
  ...reads,
  ...configFile,
  "/api/v1/pcs/{noun}/{verb}": pcs,
  "/api/v1/events": events,
  "/metrics": metrics,
  "/api/openapi.json": new Endpoint("GET", {
    name: "getOpenApi",
    summary: "This document",
    right: "anybody",
    input: Nothing,
    output: z.object({ openapi: z.string() }),
    handle: apiDocument,
  }),
};

let document: Promise<ReturnType<typeof openApi>> | undefined;

export function apiDocument(): Promise<ReturnType<typeof openApi>> {
  document ??= import("./openapi.ts").then((module) => module.openApi(restRoutes));
  return document;
}
