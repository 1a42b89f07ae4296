/** Whether the running daemons are what the installed package would start. */
import { nameList, say } from "../../../foundations/messages/mod.ts";
import type { Cluster } from "../cluster.ts";
import type { Check } from "../types.ts";

const CLUSTER_DOMAIN = "cluster_t";

export const DAEMON_CHECKS: readonly Check<Cluster>[] = [
  {
    id: "daemon-outdated",
    title: "a daemon that was not restarted after an upgrade",
    basis: "observed",
    severity: "warning",
    trait: "incidental",
    *find({ reports }) {
      for (const { node, version, daemons = [] } of reports) {
        const old = daemons.filter((each) => each.version !== null && each.version !== version);
        if (old.length === 0) continue;
        yield {
          subject: node,
          nodes: [node],
          text: say("daemon-outdated.text", { node, version, running: old[0]!.version! }),
          detail: old.map((each) => `${each.unit}: ${each.version}`).join(", "),
        };
      }
    },
  },
  {
    id: "selinux-domain",
    title: "a daemon in the wrong SELinux domain",
    basis: "observed",
    severity: "warning",
    *find({ reports }) {
      for (const { node, daemons = [] } of reports) {
        const wrong = daemons.filter(({ domain }) => domain !== null && domain !== CLUSTER_DOMAIN);
        if (wrong.length === 0) continue;
        yield {
          subject: node,
          nodes: [node],
          text: say("selinux-domain.text", {
            node,
            units: nameList(wrong.map(({ unit }) => unit)),
            domain: CLUSTER_DOMAIN,
          }),
          detail: wrong.map(({ unit, domain }) => `${unit}: ${domain}`).join(", "),
          fix: "/usr/libexec/muster/selinux-module install",
        };
      }
    },
  },
];
