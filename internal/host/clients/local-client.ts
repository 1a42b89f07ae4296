import type {
  LocalAnswer,
  LocalCommand,
  LocalFailure,
  LocalRequest,
  WatchCall,
  WatchLine,
} from "../../engine/node/mod.ts";
import { ExitCode } from "../../foundations/base/mod.ts";
import { namedCaller } from "../os/caller.ts";
import { errnoOf } from "../os/errno-text.ts";
import { Paths, underRoot } from "../os/paths.ts";

const ENOTCONN = -107;
const ETIME = -62;
/** The runtime's own words for these speak of a mistyped URL. */
const UNREACHED: Readonly<Record<string, string>> = {
  EACCES: "Permission denied",
  ENOENT: "Connection refused",
  ECONNREFUSED: "Connection refused",
};
const LOST =
  "The connection to the cluster was lost before it answered. See 'pcs status' for whether this " +
  "node still runs, and whether the request has taken effect";

/**
 * One question to the engine of this node. Never throws: an engine that is not there, hangs or
 * answers nonsense is a {@link LocalAnswer} with `ok: false`, code DISCONNECT or TIMEOUT.
 */
export async function callEngine<K extends LocalCommand>(
  command: K,
  request: LocalRequest<K>,
  options: { timeoutMs?: number; user?: string | undefined; socketPath?: string } = {},
): Promise<LocalAnswer<K>> {
  try {
    const response = await fetch(`http://engine/v1/${command}`, {
      unix: options.socketPath ?? underRoot(Paths.engineSocket),
      method: "POST",
      body: signed(request, options.user),
      headers: { "content-type": "application/json" },
      signal: AbortSignal.timeout(options.timeoutMs ?? 120_000),
      // Else the runtime gives up after five minutes of silence, and a service may take longer.
      timeout: false,
    });
    return (await response.json()) as LocalAnswer<K>;
  } catch (error) {
    return refused<K>(error as Error);
  }
}

/** Whether the caller may not open the socket: the engine may well be running. */
export function shutOut({ code, message }: LocalFailure): boolean {
  return code === ExitCode.DISCONNECT && message === UNREACHED["EACCES"];
}

/** The body, with the caller if the tool acts in another's name. */
function signed(request: object, user?: string): string {
  const caller = namedCaller(user);
  return JSON.stringify(caller === null ? request : { ...request, caller });
}

function refused<K extends LocalCommand>(error: Error): LocalAnswer<K> {
  if (error.name === "TimeoutError") {
    return { ok: false, error: { code: ExitCode.TIMEOUT, message: "Timeout", legacy: ETIME } };
  }
  const code = errnoOf(error);
  const isLost = code === "ECONNRESET" || code === "EPIPE" || error instanceof SyntaxError;
  const message = isLost ? LOST : (UNREACHED[code] ?? `Could not reach the cluster (${code})`);
  return { ok: false, error: { code: ExitCode.DISCONNECT, message, legacy: ENOTCONN } };
}

/**
 * Follows the engine's stream, calling `onLine` for each line, until the engine closes it (resolves
 * true), it cannot be reached (resolves false) or `signal` aborts (resolves true).
 */
export async function watchEngine(
  what: WatchCall,
  onLine: (line: WatchLine) => void,
  options: { signal?: AbortSignal; socketPath?: string } = {},
): Promise<boolean> {
  let response: Response;
  try {
    response = await fetch("http://engine/v1/watch", {
      unix: options.socketPath ?? underRoot(Paths.engineSocket),
      method: "POST",
      body: signed(what),
      ...(options.signal === undefined ? {} : { signal: options.signal }),
    });
  } catch {
    return options.signal?.aborted === true;
  }
  if (response.status !== 200 || response.body === null) return false;
  const decoder = new TextDecoder();
  let rest = "";
  try {
    for await (const chunk of response.body) {
      const lines = (rest + decoder.decode(chunk, { stream: true })).split("\n");
      rest = lines.pop()!;
      for (const line of lines) if (line !== "") onLine(JSON.parse(line) as WatchLine);
    }
  } catch (error) {
    if (options.signal?.aborted !== true && error instanceof SyntaxError) throw error;
  }
  return true;
}
