import { z } from "zod";
import { Applied, ApplyRequest, ExportedFile } from "../../../reports/status/mod.ts";
import { Nothing } from "../input.ts";
import { query } from "../requests/query.ts";
import { Endpoint } from "./endpoint.ts";

export const configFile: Record<string, Endpoint> = {
  "/api/v1/export": new Endpoint("GET", {
    name: "exportConfiguration",
    summary: "The configuration as a YAML file, without secrets",
    right: "read",
    input: z.object({
      withState: z
        .enum(["true", "false"])
        .default("false")
        .describe("Also standby, maintenance, moves, bans and disabled resources"),
    }),
    output: ExportedFile,
    handle: (request, { withState }) => query(request, "export", withState === "true"),
  }),
  "/api/v1/export/schema": new Endpoint("GET", {
    name: "getConfigurationSchema",
    summary: "The JSON Schema of that file",
    right: "anybody",
    input: Nothing,
    output: z.looseObject({}),
    handle: async () => ({
      ...(await import("../../../administration/config-file/mod.ts")).jsonSchema(),
    }),
  }),
  "/api/v1/apply": new Endpoint("POST", {
    name: "applyConfiguration",
    summary:
      "Applies such a file, or shows its plan; a change of ACLs also requires the permission 'grant'",
    right: "write",
    input: ApplyRequest,
    output: Applied,
    handle(request, call) {
      if (!call.dryRun)
        request.log.write("info", `${request.who.user} applies a configuration file`);
      return query(request, "apply", { ...call, mayGrant: request.may("grant") });
    },
  }),
};
