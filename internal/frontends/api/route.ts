import type { z } from "zod";
import type { Identity } from "./identity.ts";
import type { Right } from "./permissions.ts";
import type { Tasks } from "./tasks.ts";
import type { CommandResult, PcsdWorld } from "./world.ts";

/** The machine as one request sees it: programs run in the caller's name, and wait for their turn. */
export interface CallerWorld extends Omit<PcsdWorld, "run"> {
  who: Identity;
  tasks: Tasks;
  may(right: Right): boolean;
  run(argv: string[], stdin?: string): Promise<CommandResult>;
  /** The same request for another user, if the caller is the superuser. */
  onBehalfOf(user: string, groups: string[]): CallerWorld;
}

/** How a family of routes takes its input and words its refusals. */
export interface Dialect {
  methods: readonly string[];
  read(query: Record<string, string>, body: string): unknown;
  unauthenticated(): Response;
  denied(): Response;
  invalid(issue: z.core.$ZodIssue): Response;
}

/** A Response goes out as it is, a string as text, anything else as JSON. */
type Answer = Response | string | object;

interface Description<T, World> {
  right: Right;
  input: z.ZodType<T>;
  handle(world: World, input: T): Answer | Promise<Answer>;
}

/** One route of pcsd. Its handler is private: nothing reaches it but past the right and the schema. */
export class Route<T = unknown, World extends CallerWorld = CallerWorld> {
  readonly dialect: Dialect;
  readonly right: Right;
  readonly #description: Description<T, World>;

  constructor(dialect: Dialect, description: Description<T, World>) {
    this.dialect = dialect;
    this.right = description.right;
    this.#description = description;
  }

  /** The body is read only for a caller who has the right. */
  async serve(world: World, url: URL, body: () => Promise<string>): Promise<Answer> {
    if (!world.may(this.right)) {
      const name = url.pathname.replace("/remote/", "");
      world.log.write(
        "notice",
        `refused ${name} to ${world.who.user}: ${this.right} is not granted`,
      );
      return this.dialect.denied();
    }
    const given = this.dialect.read(Object.fromEntries(url.searchParams), await body());
    const checked = this.#description.input.safeParse(given);
    if (!checked.success) return this.dialect.invalid(checked.error.issues[0]!);
    return this.#description.handle(world, checked.data);
  }
}

/** A refusal with the text that the peer prints. */
export class Refusal extends Error {
  override name = "Refusal";
  readonly status: 400 | 413 | 503;
  constructor(message: string, status: Refusal["status"] = 400) {
    super(message);
    this.status = status;
  }
}

/** JSON whose layout peers know to the byte. */
export function jsonText(text: string, status = 200): Response {
  return new Response(text, { status, headers: { "content-type": "application/json" } });
}
