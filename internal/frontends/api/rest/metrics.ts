import { z } from "zod";
import { Nothing } from "../input.ts";
import { sharedQuery } from "../requests/query.ts";
import { Endpoint } from "./endpoint.ts";

export const metrics = new Endpoint("GET", {
  name: "getMetrics",
  summary: "Metrics for Prometheus: those of ha_cluster_exporter, and muster's own",
  right: "read",
  input: Nothing,
  output: z.string(),
  type: "text/plain",
  async handle(request) {
    const text =
      (await sharedQuery(request, "metrics", null)) +
      request.feeds.of(request.who).outages.metrics();
    return new Response(text, {
      headers: { "content-type": "text/plain; version=0.0.4; charset=utf-8" },
    });
  },
});
