import type { z } from "zod";
import { jsonFault } from "../../../foundations/base/mod.ts";
import { parseJson } from "../input.ts";
import type { Right } from "../permissions.ts";
import { throwing, type WebRequest } from "../requests/request.ts";
import { jsonText, Refusal, Route } from "../route.ts";

interface Description<Input extends z.ZodObject, Output extends z.ZodType> {
  /** What generated clients call it. */
  name: string;
  summary: string;
  right: Right;
  /** The parameters of the path, with those of the query or the fields of the body. */
  input: Input;
  headers?: z.ZodObject;
  output: Output;
  /** Of the answer, where that is not JSON. */
  type?: string;
  /** A string is JSON already. */
  handle(
    request: WebRequest,
    input: z.output<Input>,
  ): Promise<(z.output<Output> & object) | string | Response>;
}

/** A route of the API, with all that its document says of it. */
export class Endpoint<
  Input extends z.ZodObject = z.ZodObject,
  Output extends z.ZodType = z.ZodType,
> extends Route<unknown, WebRequest> {
  readonly about: Omit<Description<z.ZodObject, z.ZodType>, "handle">;

  constructor(method: "GET" | "POST", { handle, ...about }: Description<Input, Output>) {
    super(throwing(method, read), {
      ...about,
      async handle(request, input) {
        const answer = await handle(request, input as z.output<Input>);
        return typeof answer === "string" ? jsonText(answer) : answer;
      },
    });
    this.about = about;
  }
}

function read(parameters: Record<string, string>, body: string): unknown {
  const fields = parseJson(body || "{}");
  if (fields === undefined) throw new Refusal(`The body is not a JSON object: ${jsonFault(body)}`);
  if (typeof fields !== "object" || fields === null || Array.isArray(fields))
    throw new Refusal("The body is not a JSON object");
  return { ...fields, ...parameters };
}
