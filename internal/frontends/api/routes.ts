import { capabilities } from "./capabilities.ts";
import { Nothing } from "./input.ts";
import { nodeSteps } from "./node-steps.ts";
import { accessCommands } from "./remote/access.ts";
import { authCommands } from "./remote/auth.ts";
import { boothCommands } from "./remote/booth.ts";
import { checkCommands } from "./remote/check.ts";
import { fileCommands } from "./remote/files.ts";
import { form } from "./remote/form.ts";
import { libraryForms } from "./remote/library-forms.ts";
import { removeNodesFromCib } from "./remote/nodes.ts";
import { qdeviceCommands } from "./remote/qdevice.ts";
import { restoreCommands } from "./remote/restore.ts";
import { rollingCommands } from "./remote/rolling.ts";
import { sbdCommands } from "./remote/sbd.ts";
import { serviceCommands } from "./remote/services.ts";
import { statusCommands } from "./remote/status.ts";
import { syncCommands } from "./remote/sync.ts";
import { Route } from "./route.ts";
import { runPcs } from "./run-pcs.ts";
import { v1Routes } from "./v1.ts";
import { v2Routes } from "./v2.ts";

function under(prefix: string, routes: Record<string, Route>): [string, Route][] {
  return Object.entries(routes).map(([name, route]) => [`${prefix}/${name}`, route]);
}

/** Everything that pcsd answers, by path. */
export const pcsdRoutes: ReadonlyMap<string, Route> = new Map([
  ...under("/remote", {
    ...accessCommands,
    ...authCommands,
    ...boothCommands,
    ...checkCommands,
    ...fileCommands,
    ...qdeviceCommands,
    ...libraryForms,
    ...restoreCommands,
    ...rollingCommands,
    ...sbdCommands,
    ...serviceCommands,
    ...statusCommands,
    ...syncCommands,
    remove_nodes_from_cib: removeNodesFromCib,
  }),
  ...under("", {
    run_pcs: runPcs,
    capabilities: new Route(form, {
      right: "member",
      input: Nothing,
      handle: () => ({ pcsd_capabilities: capabilities }),
    }),
  }),
  ...under("/api/v1", { ...v1Routes, ...nodeSteps }),
  ...under("/api/v2/task", v2Routes),
]);
