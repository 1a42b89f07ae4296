import type { Child, FC } from "hono/jsx";
import { Page } from "../layout.tsx";
import { Card } from "../parts.tsx";

/** As much of OpenAPI as our document uses. */
interface Schema {
  $ref?: string;
  type?: string | string[];
  description?: string;
  enum?: string[];
  anyOf?: Schema[];
  items?: Schema;
  properties?: Record<string, Schema>;
}
type Body = { content: Record<string, { schema: Schema }> };
interface Call {
  summary: string;
  description: string;
  parameters?: { name: string; in: string; schema: Schema }[];
  requestBody?: Body;
  responses: { 200: Body };
}
interface Document {
  paths: Record<string, Record<string, Call>>;
  components: { schemas: Record<string, Schema> };
}

export const DocsView: FC<{ document: object }> = ({ document }) => {
  const { paths, components } = document as Document;
  return (
    <Page title="API">
      <div class="stack" lang="en">
        <h1>API</h1>
        <p class="faint">
          Made from <a href="/api/openapi.json">openapi.json</a>. Send{" "}
          <code>Authorization: Bearer TOKEN</code>. Every refusal is a{" "}
          <a href="#Problem">Problem</a>.
        </p>
        <Card title="Routes">
          <ul class="list">
            {Object.entries(paths).flatMap(([path, calls]) =>
              Object.entries(calls).map(([method, call]) =>
                route(`${method.toUpperCase()} ${path}`, call),
              ),
            )}
          </ul>
        </Card>
        <Card title="Schemas">
          <ul class="list">
            {Object.entries(components.schemas).map(([name, schema]) => (
              <li id={name}>
                <h3>{name}</h3>
                {fields(schema)}
              </li>
            ))}
          </ul>
        </Card>
      </div>
    </Page>
  );
};

function route(
  name: string,
  { summary, description, parameters = [], requestBody, responses }: Call,
): Child {
  const parts = (label: string, body?: Body): Child[] =>
    Object.entries(body?.content ?? {}).map(([type, { schema }]) =>
      field(`${label} (${type})`, schema),
    );
  return (
    <li>
      <details>
        <summary>
          <code>{name}</code> <span class="faint">{summary}</span>
        </summary>
        <ul class="fields">
          <li>{description}</li>
          {parameters.map((each) => field(`${each.name} (${each.in})`, each.schema))}
          {parts("body", requestBody)}
          {parts("answer", responses[200])}
        </ul>
      </details>
    </li>
  );
}

function field(name: string, schema: Schema): Child {
  return (
    <li>
      <code>{name}</code> <span class="faint">{typeOf(schema)}</span> {schema.description}
      {fields(schema.items ?? schema)}
    </li>
  );
}

function fields({ properties }: Schema): Child {
  return (
    properties && (
      <ul class="fields">
        {Object.entries(properties).map(([name, schema]) => field(name, schema))}
      </ul>
    )
  );
}

function typeOf(schema: Schema): Child {
  const name = schema.$ref?.split("/").at(-1);
  if (name !== undefined) return <a href={`#${name}`}>{name}</a>;
  if (schema.items) return ["list of ", typeOf(schema.items)];
  return (
    schema.anyOf?.map((each, i) => [i > 0 && " | ", typeOf(each)]) ??
    [schema.enum ?? schema.type].flat().join(" | ")
  );
}
