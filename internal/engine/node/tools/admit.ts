import type { z } from "zod";
import { ExitCode, err, ok, type Result } from "../../../foundations/base/mod.ts";
import { isPrivileged } from "../../../foundations/cib/mod.ts";
import { checked } from "../message-schema.ts";
import type { Peer } from "../types.ts";
import { CALLS, type Call, type CallName, caller } from "./calls.ts";
import type { LocalFailure } from "./local.ts";

/** A request as its description allows it, and whose rights count for it. */
export function admit<K extends CallName>(
  command: K,
  body: unknown,
  peer: Peer,
): Result<{ call: Call<K>; peer: Peer }, LocalFailure> {
  if (!Object.hasOwn(CALLS, command)) return refuse(`unknown command ${command.slice(0, 80)}`);
  const fields = givenFields(body);
  const call = checked(CALLS[command].schema as z.ZodType as z.ZodType<Call<K>>, fields);
  if (!call.ok) return refuse(`malformed request: ${call.error}`);
  if (fields["caller"] === undefined || !isPrivileged(peer.user))
    return ok({ call: call.value, peer });
  const named = checked(caller, fields["caller"]);
  if (!named.ok) return refuse(`malformed request: caller: ${named.error}`);
  return ok({ call: call.value, peer: { ...peer, groups: [], ...named.value } });
}

/** Null has always stood for a field that is left out. */
function givenFields(body: unknown): Record<string, unknown> {
  if (typeof body !== "object" || body === null) return {};
  if (!Object.values(body).includes(null)) return { ...body };
  return Object.fromEntries(Object.entries(body).filter(([, value]) => value != null));
}

function refuse(message: string): Result<never, LocalFailure> {
  return err({ code: ExitCode.USAGE, message, legacy: -22 });
}
