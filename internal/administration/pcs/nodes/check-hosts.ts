/** Whether hosts are free to become nodes of this cluster. */
import type { PcsContext } from "../frame/context.ts";
import { forceable } from "../frame/report.ts";
import { formatList } from "../frame/text.ts";
import { explainFailure } from "./access.ts";
import { askAll, type Target } from "./everywhere.ts";
import { parse } from "./files.ts";

interface HostState {
  services?: Record<string, { running?: boolean; installed?: boolean } | undefined>;
  cluster_configuration_exists?: boolean;
}

const MEMBER_SERVICES = ["corosync", "pacemaker"];

/** A host that seems to be in a cluster, with the services that tell so. */
type TakenHost = Target & { running: string[] };

/**
 * Complains of hosts that are in a cluster already; forced, only warns. No force makes a running member
 * a remote node: the start of that daemon would stop its engine. Returns those that it warned of.
 */
export async function checkHosts(
  context: PcsContext,
  nodes: readonly Target[],
  forced: boolean,
  role: "member" | "remote" = "member",
): Promise<TakenHost[]> {
  const taken: TakenHost[] = [];
  const conflicts = (service: string): boolean =>
    role === "member"
      ? service !== "pcsd"
      : [...MEMBER_SERVICES, "pacemaker_remote"].includes(service);
  await askAll(
    context,
    nodes,
    "remote/check_host",
    () => ({}),
    (target, answer) => {
      if (!answer.ok) {
        context.report.error(explainFailure(target.name, answer));
        return;
      }
      const state = parse<HostState>(answer.body) ?? {};
      const running = Object.entries(state.services ?? {})
        .filter(([name, service]) => service?.running === true && conflicts(name))
        .map(([name]) => name);
      const { name } = target;
      if (role === "remote" && state.services?.["pacemaker_remote"]?.installed === false) {
        context.report.error(
          `${name}: Required cluster services not installed: 'pacemaker_remote'`,
        );
      }
      const complaints = [];
      if (running.length > 0) {
        complaints.push(
          `as the following services are found to be running: ${formatList(running)}. If the host ` +
            "is not part of a cluster, stop the services and retry",
        );
      }
      if (state.cluster_configuration_exists === true) {
        complaints.push(
          "as cluster configuration files have been found on the host. If the host is not part of " +
            `a cluster, run 'pcs cluster destroy' on host '${name}' to remove those configuration files`,
        );
      }
      if (complaints.length > 0) taken.push({ ...target, running });
      const final = role === "remote" && running.some((each) => MEMBER_SERVICES.includes(each));
      for (const complaint of complaints) {
        const text = `${name}: The host seems to be in a cluster already ${complaint}`;
        if (final) context.report.error(text);
        else context.report.add(forceable(forced, text));
      }
    },
  );
  if (context.report.hasErrors && !forced && role === "member") {
    context.report.error(
      "Some nodes are already in a cluster. Enforcing this will destroy existing cluster on those " +
        "nodes. You should remove the nodes from their clusters instead to keep the clusters " +
        "working properly",
      "--force",
    );
  }
  context.report.stopOnErrors();
  return taken;
}
