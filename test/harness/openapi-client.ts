import assert from "node:assert";
import { Ajv2020 } from "ajv/dist/2020.js";

type Send = (path: string, init?: RequestInit) => Response | Promise<Response>;
export interface OpenApi {
  paths: Record<
    string,
    Record<string, { operationId: string; parameters?: { name: string; in: string }[] }>
  >;
}

/** A client that knows nothing but the OpenAPI document, and holds each answer to it. */
export class OpenApiClient {
  token = "";
  calls = 0;
  readonly #document: OpenApi;
  readonly #send: Send;
  readonly #ajv = new Ajv2020({ strict: false });

  constructor(document: OpenApi, send: Send) {
    this.#document = document;
    this.#send = send;
    this.#ajv.addSchema(document, "api");
  }

  async call<T>(name: string, parameters: Record<string, string> = {}, body?: object): Promise<T> {
    const operation = Object.entries(this.#document.paths)
      .flatMap(([path, methods]) =>
        Object.entries(methods).map(([method, each]) => ({ path, method, ...each })),
      )
      .find(({ operationId }) => operationId === name);
    assert(operation, `no operation ${name}`);
    const { path, method } = operation;
    const given = (place: string): [string, string][] =>
      Object.entries(parameters).filter(([key]) =>
        operation.parameters?.some((each) => each.name === key && each.in === place),
      );
    const address = path.replace(/\{(\w+)\}/g, (_, key) => encodeURIComponent(parameters[key]!));
    if (body) this.#check(body, path, method, "requestBody", "content", "application/json");
    const response = await this.#send(`${address}?${new URLSearchParams(given("query"))}`, {
      method,
      headers: [["authorization", `Bearer ${this.token}`], ...given("header")],
      body: body ? JSON.stringify(body) : null,
    });
    const type = response.headers.get("content-type")!.split(";")[0]!;
    const answer = await (type === "application/json" ? response.json() : response.text());
    assert(response.status !== 500, `${name}: internal error`);
    this.#check(
      answer,
      path,
      method,
      "responses",
      response.ok ? "200" : "default",
      "content",
      type,
    );
    this.calls += 1;
    return answer as T;
  }

  #check(value: unknown, ...place: string[]): void {
    const pointer = place.map((step) => encodeURIComponent(step.replaceAll("/", "~1"))).join("/");
    assert(
      this.#ajv.validate(`api#/paths/${pointer}/schema`, value),
      `${place.join(" ")}: ${this.#ajv.errorsText()}`,
    );
  }
}
