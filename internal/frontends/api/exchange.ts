import type { Context } from "hono";
import { decodeText, Limits, printable } from "../../foundations/base/mod.ts";
import { NOBODY } from "./identity.ts";
import { type CallerWorld, Refusal, type Route } from "./route.ts";

/** What the server knows of a request's connection. */
export type Env = { Bindings: { address?: string } };

const LONGEST_LOGGED_PATH = 100;

export function pathOf(context: Context): string {
  return printable(context.req.path, LONGEST_LOGGED_PATH);
}

export async function serve<World extends CallerWorld>(
  context: Context,
  route: Route<unknown, World>,
  world: World,
): Promise<Response> {
  const body = (): Promise<string> => readBody(context.req.raw, bodyLimit(world));
  const url = new URL(context.req.url);
  for (const [name, value] of Object.entries(context.req.param()))
    url.searchParams.set(name, value);
  const answer = await route.serve(world, url, body);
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
    throw new Refusal("The request is incomplete");
  }
  check(bytes);
  const text = decodeText(Buffer.concat(chunks), "utf-8");
  if (!text.ok) throw new Refusal(`The request cannot be read: ${text.error}`);
  return text.value;
}
