/** What the descriptions of all messages that reach a node have in common. */
import { z } from "zod";
import { err, ok, perObject, type Result } from "../../foundations/base/mod.ts";

/** The one description of a message: its schema is type and check, and `right` says who may send it. */
export interface Description<Right extends string = string, Schema extends z.ZodType = z.ZodType> {
  name: string;
  about: string;
  right: Right;
  schema: Schema;
}

/** The fields of a type that a module owns. One that is added there does not compile until it is here. */
export type Fields<T> = { [K in keyof T]-?: z.ZodType<T[K]> };

/** A number that was read from the configuration. JSON has null for one that could not be. */
export const amount = z
  .number()
  .nullable()
  .transform((value) => value ?? 0);

/** Describes a message that carries its name as `kind`. */
export function message<Kind extends string, Right extends string, Shape extends z.ZodRawShape>(
  name: Kind,
  right: Right,
  about: string,
  fields: Shape,
) {
  return { name, right, about, schema: z.object({ kind: z.literal(name), ...fields }) };
}

const compiled = perObject((schema: z.ZodType) => z.compile(schema));

/**
 * The value without what the schema does not name, or what is wrong with it. A schema is compiled
 * when it is first used.
 */
export function checked<T>(schema: z.ZodType<T>, value: unknown): Result<T> {
  const parsed = (compiled(schema) as z.ZodType<T>).safeParse(value);
  if (parsed.success) return ok(parsed.data);
  const { path, message: why } = parsed.error.issues[0]!;
  return err(path.length === 0 ? why : `${path.join(".")}: ${why}`);
}

export type MessageOf<Table extends readonly Description[]> = z.output<Table[number]["schema"]>;

/** Reads the messages of a table from JSON text. */
export function reader<Table extends readonly Description[]>(
  table: Table,
): (text: string) => Result<MessageOf<Table>> {
  const schemas = new Map<unknown, z.ZodType>(table.map(({ name, schema }) => [name, schema]));
  return (text) => {
    let value: { kind?: unknown } | null;
    try {
      value = JSON.parse(text);
    } catch {
      return err("it is not JSON");
    }
    const kind = value?.kind;
    const schema = schemas.get(kind);
    if (schema === undefined) return err("its kind is unknown to this version");
    const read = checked(schema, value) as Result<MessageOf<Table>>;
    return read.ok ? read : err(`${kind}: ${read.error}`);
  };
}
