import {
  OpenAPIRegistry,
  OpenApiGeneratorV31,
  type RouteConfig,
} from "@asteasolutions/zod-to-openapi";
import { VERSION } from "../../../foundations/base/mod.ts";
import { ProblemBody } from "../../../reports/status/mod.ts";
import type { Endpoint } from "./endpoint.ts";

export function openApi(
  endpoints: Record<string, Endpoint>,
): ReturnType<OpenApiGeneratorV31["generateDocument"]> {
  const registry = new OpenAPIRegistry();
  registry.registerComponent("securitySchemes", "token", { type: "http", scheme: "bearer" });
  for (const [path, endpoint] of Object.entries(endpoints))
    registry.registerPath(operation(path, endpoint));
  return new OpenApiGeneratorV31(registry.definitions).generateDocument({
    openapi: "3.1.0",
    info: {
      title: "muster",
      version: VERSION,
      description: "Answers may gain fields in later versions.",
    },
    servers: [{ url: "/" }],
  });
}

function operation(path: string, { dialect, about }: Endpoint): RouteConfig {
  const { name, summary, right, input, headers, output, type = "application/json" } = about;
  const method = dialect.methods.includes("POST") ? "post" : "get";
  const inPath: Record<string, true> = Object.fromEntries(
    [...path.matchAll(/\{(\w+)\}/g)].map(([, key]) => [key!, true as const]),
  );
  const rest = input.omit(inPath);
  // No body counts as an empty object.
  const required = !rest.safeParse({}).success;
  return {
    method,
    path,
    operationId: name,
    summary,
    description: `Right: ${right}`,
    security: right === "anybody" ? [] : [{ token: [] }],
    request: {
      params: input.pick(inPath),
      ...(headers && { headers }),
      ...(method === "get"
        ? { query: rest }
        : { body: { required, content: { "application/json": { schema: rest } } } }),
    },
    responses: {
      200: { description: "The answer", content: { [type]: { schema: output } } },
      default: {
        description: "A refusal",
        content: { "application/json": { schema: ProblemBody } },
      },
    },
  };
}
