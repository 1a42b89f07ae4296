/** Whether anybody would hear of a failure. */

import {
  builtInRecipients,
  mailAddress,
  mailServer,
  webAddress,
} from "../../../engine/node/mod.ts";
import type { WorkingSet } from "../../../engine/scheduler/mod.ts";
import { canonicalAddress, shell } from "../../../foundations/base/mod.ts";
import { addressOf } from "../../../foundations/cib/mod.ts";
import { nameList, say } from "../../../foundations/messages/mod.ts";
import { type Cluster, idsOf, isLoopback, namesOf } from "../cluster.ts";
import type { Check } from "../types.ts";
import { isAmongUnits, unitsOf } from "../units.ts";

export const ALERT_CHECKS: readonly Check<Cluster>[] = [
  {
    id: "alert-agent-missing",
    title: "an alert agent that is missing on a node",
    basis: "observed",
    severity: "warning",
    trait: "unnoticed",
    *find({ reports }) {
      for (const path of new Set(reports.flatMap(({ missingAlerts }) => missingAlerts))) {
        const nodes = reports
          .filter(({ missingAlerts }) => missingAlerts.includes(path))
          .map(({ node }) => node);
        yield {
          subject: path,
          nodes,
          text: say("alert-agent-missing.text", { path, nodes: nameList(nodes) }),
          fix: shell`ls -l ${path}`,
        };
      }
    },
  },
  {
    id: "alert-recipient",
    title: "a recipient or a mail server of the built-in alert whose address is not understood",
    basis: "computed",
    severity: "warning",
    trait: "unnoticed",
    // The value is not shown, because the path of a webhook is a secret.
    *find({ working }) {
      for (const { id, address, options, heartbeat } of builtInRecipients(working.cib, working.now))
        if (heartbeat || webAddress(address) !== null) continue;
        else if (mailAddress(address) === null)
          yield { subject: id, text: say("alert-recipient.text", { id }) };
        else if (options["smtp"] && !mailServer(options).ok)
          yield {
            subject: id,
            text: say("alert-recipient.smtp", { id }),
            next: say("alert-recipient.smtp-next"),
          };
    },
  },
  {
    id: "alert-cannot-mail",
    title: "a node without a mail command, while the built-in alert has to send mail",
    basis: "observed",
    severity: "warning",
    trait: "unnoticed",
    *find(cluster) {
      if (!mailHosts(cluster.working).includes(null)) return;
      const nodes = namesOf(cluster.members).filter((name) =>
        cluster.reports.some(({ node, canMail }) => node === name && canMail === false),
      );
      if (nodes.length === 0) return;
      const text = say("alert-cannot-mail.text", { nodes: nameList(nodes) });
      yield { nodes, text, fix: "muster alert test" };
    },
  },
  {
    id: "alert-needs-service",
    title: "mail of the built-in alert that goes through a service of the cluster",
    basis: "observed",
    severity: "warning",
    trait: "unnoticed",
    *find({ working, primitives, reports }) {
      const hosts = mailHosts(working);
      const addresses = [
        ...hosts.flatMap((host) => host ?? []),
        ...reports.flatMap(({ mailAddresses = [] }) => mailAddresses),
      ].map(canonicalAddress);
      const isLocal = hosts.includes(null) || addresses.some(isLoopback);
      const units = isLocal ? reports.flatMap(({ mailUnits = [] }) => mailUnits) : [];
      const resources = idsOf(
        primitives.filter((primitive) => {
          const ip = addressOf(primitive.resource.xml)?.ip;
          return ip
            ? addresses.includes(canonicalAddress(ip))
            : isAmongUnits(unitsOf(primitive), units);
        }),
      );
      if (resources.length > 0)
        yield { resources, text: say("alert-needs-service.text", { ids: nameList(resources) }) };
    },
  },
];

/** For each mail address of the built-in alert, its server; null if the node's own mail program sends to it. */
export function mailHosts({ cib, now }: WorkingSet): (string | null)[] {
  return builtInRecipients(cib, now)
    .filter(({ address }) => mailAddress(address) !== null)
    .flatMap(({ options }) => {
      const server = mailServer(options);
      return server.ok ? [server.value?.host ?? null] : [];
    });
}
