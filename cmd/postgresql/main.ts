/** ocf:muster:postgresql. The agent itself is `internal/resource-agents/postgresql`. */

import { errOut } from "../../internal/command-support/program/mod.ts";
import { Ocf } from "../../internal/foundations/base/mod.ts";
import { readInstance } from "../../internal/host/postgresql/mod.ts";
import {
  Failure,
  isAction,
  messageOf,
  perform,
} from "../../internal/resource-agents/postgresql/mod.ts";

export async function main([action = ""]: string[]): Promise<number> {
  if (!isAction(action)) {
    errOut("muster postgresql-agent: only the agent ocf:muster:postgresql calls this command\n");
    return Ocf.unimplemented;
  }
  // The server has to read the notes.
  process.umask(0o022);
  try {
    return await perform(await readInstance(action === "validate-all"), action);
  } catch (error) {
    errOut(`${process.env["OCF_EXIT_REASON_PREFIX"] ?? "ocf-exit-reason:"}${messageOf(error)}\n`);
    return error instanceof Failure ? error.code : Ocf.error;
  }
}
