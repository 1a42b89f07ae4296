/** What a forecast warns of. Programs go by the code and the values, and only people read the text. */

import { outOfReach } from "../../engine/fencer/mod.ts";
import { asMessage, english, type Message, say } from "../../foundations/messages/mod.ts";

interface AllValues {
  node: string;
  nodes: string[];
  resource: string;
  resources: string[];
  cycle: string;
  haveWatchdog: boolean;
  lostDisks: boolean;
  quorate: boolean;
}

type Values<Names extends keyof AllValues> = Pick<AllValues, Names>;

const MESSAGES = {
  "quorum-lost": () => say("forecast.quorum-lost"),
  "no-fence-device": () => say("forecast.no-fence-device"),
  "promotes-stale": ({ resource, node }: Values<"resource" | "node">) =>
    say("forecast.promotes-stale", { resource, node }),
  "demotes-while-stale": ({ resource, node }: Values<"resource" | "node">) =>
    say("forecast.demotes-while-stale", { resource, node }),
  "commits-may-wait": ({ resource, node }: Values<"resource" | "node">) =>
    say("forecast.commits-may-wait", { resource, node }),
  "order-cycle": ({ cycle }: Values<"cycle">) =>
    say("forecast.order-cycle", { cycle: asMessage(cycle) }),
  "fence-device-failed": ({ resource }: Values<"resource">) =>
    say("forecast.fence-device-failed", { resource }),
  "fencing-lost": ({ nodes }: Values<"nodes">) => outOfReach(nodes),
  "remote-needs-watchdog": ({ nodes }: Values<"nodes">) =>
    say("forecast.remote-needs-watchdog", { nodes }),
  "needs-watchdog": ({ nodes, haveWatchdog }: Values<"nodes" | "haveWatchdog">) => {
    const first = say("forecast.needs-watchdog", { nodes });
    return haveWatchdog ? first : say("sentences", { first, second: say("forecast.no-watchdog") });
  },
  "shutdown-blocked": ({ node, resources }: Values<"node" | "resources">) =>
    say("forecast.shutdown-blocked", { node, resources }),
  "standby-blocked": ({ node, resources }: Values<"node" | "resources">) =>
    say("forecast.standby-blocked", { node, resources }),
  "left-running": ({ node, resources }: Values<"node" | "resources">) =>
    say("forecast.left-running", { node, resources }),
  "left-running-unfenced": ({ node, resources }: Values<"node" | "resources">) =>
    say("forecast.left-running-unfenced", { node, resources }),
  "twice-after-leaving": ({ resource, node }: Values<"resource" | "node">) =>
    say("forecast.twice-after-leaving", { resource, node }),
  "twice-unfenced": ({ resource, node }: Values<"resource" | "node">) =>
    say("forecast.twice-unfenced", { resource, node }),
  "twice-in-minority": ({ resources, nodes }: Values<"resources" | "nodes">) =>
    say("forecast.twice-in-minority", { resources, nodes }),
  "no-monitor": ({ resource }: Values<"resource">) => say("forecast.no-monitor", { resource }),
  "cannot-unfence": ({ node }: Values<"node">) => say("forecast.cannot-unfence", { node }),
  "cannot-fence": ({ node }: Values<"node">) => say("forecast.cannot-fence", { node }),
  "watchdog-reset": ({ node, lostDisks, quorate }: Values<"node" | "lostDisks" | "quorate">) => {
    const why = quorate ? say("forecast.needs-peer") : say("forecast.would-lack-quorum");
    const all = lostDisks ? say("forecast.lost-disks", { why }) : why;
    return say("forecast.watchdog-reset", { node, why: all });
  },
  "confirmed-while-running": ({ node }: Values<"node">) =>
    say("forecast.confirmed-while-running", { node }),
} satisfies Record<string, (values: AllValues) => Message>;

type Kind = keyof typeof MESSAGES;
type ValuesOf<C extends Kind> = (typeof MESSAGES)[C] extends (values: infer V) => Message
  ? V
  : never;

export interface ForecastWarning {
  code: Kind;
  values: Partial<AllValues>;
  text: string;
}

export function warning<C extends Kind>(
  code: C,
  values: ValuesOf<C> & Partial<AllValues>,
): ForecastWarning {
  return { code, values, text: english(warningMessage({ code, values })) };
}

export function warningMessage({ code, values }: Omit<ForecastWarning, "text">): Message {
  return MESSAGES[code](values as AllValues);
}

/** Whether outdated data would be promoted, or a service could run twice. */
export function costsData({ code }: ForecastWarning): boolean {
  const codes: Kind[] = [
    "promotes-stale",
    "twice-after-leaving",
    "twice-unfenced",
    "twice-in-minority",
  ];
  return codes.includes(code);
}
