import { parseJson } from "./input.ts";
import { libraryCommands } from "./library.ts";
import { type CallerWorld, type Dialect, jsonText, Route } from "./route.ts";
import type { CommandResult } from "./world.ts";

interface Envelope {
  status: "success" | "input_error" | "unknown_cmd" | "error" | "exception" | "not_authorized";
  status_msg: string | null;
  report_list: object[];
  data: unknown;
}

function envelope(
  status: Envelope["status"],
  message: string | null,
  data: unknown = null,
): Envelope {
  return { status, status_msg: message, report_list: [], data };
}

export const v1: Dialect = {
  methods: ["POST"],
  read: (_query, body) => parseJson(body),
  unauthenticated: () => jsonText('{"notauthorized": "true"}', 401),
  denied: () => Response.json(envelope("not_authorized", null)),
  invalid({ path }) {
    const why = path.length === 0 ? "is not valid JSON object" : "does not fit the command";
    return Response.json(envelope("input_error", `Input ${why}`));
  },
};

export function unknownCommand(name: string): Response {
  return Response.json(envelope("unknown_cmd", `Unknown command '${name}'`));
}

/** The answer for a program that has run. */
export function v1Answer(done: CommandResult): Envelope {
  const report_list = reports(done.stderr);
  if (done.code === 0) return { ...envelope("success", null, done.stdout), report_list };
  return { ...envelope("error", null), report_list };
}

async function handle(world: CallerWorld, argv: string[]): Promise<Envelope> {
  return v1Answer(await world.run(argv));
}

/** `POST /api/v1/COMMAND/VERSION`. */
export const v1Routes: Record<string, Route> = Object.fromEntries(
  Object.entries(libraryCommands).map(([name, command]) => [
    name,
    new Route(v1, { ...command, handle }),
  ]),
);

interface ReportItem {
  severity: { level: string; force_code: null };
  message: { code: string; message: string; payload: object };
  context: null;
}

/** Report items made of what the command printed, one a line. */
export function reports(stderr: string): ReportItem[] {
  return stderr
    .split("\n")
    .filter(Boolean)
    .map((line) => {
      const [, word, text] = /^(Error|Warning|Deprecation Warning): (.*)$/.exec(line) ?? [
        null,
        "",
        line,
      ];
      const level = { Error: "ERROR", Warning: "WARNING", "Deprecation Warning": "DEPRECATION" }[
        word ?? ""
      ];
      return {
        severity: { level: level ?? "INFO", force_code: null },
        message: { code: "DEPRECATED_GENERIC", message: text ?? "", payload: {} },
        context: null,
      };
    });
}
