/** Whether a lost node could be fenced, and how soon. */

import {
  actionTimeoutMs,
  delaysDiffer,
  devicesOf,
  EXCHANGES,
  type FenceDevice,
  portOf,
  turnMs,
} from "../../../engine/fencer/mod.ts";
import { isSbdAgent } from "../../../engine/sbd/mod.ts";
import { parseDurationMs, shell } from "../../../foundations/base/mod.ts";
import { nameList, say } from "../../../foundations/messages/mod.ts";
import { type Cluster, namesOf } from "../cluster.ts";
import {
  type Answer,
  deviceAnswers,
  dyingWithDevice,
  unanswered,
  works,
} from "../device-answers.ts";
import { timersFor } from "../failures.ts";
import { seconds } from "../text.ts";
import type { Check } from "../types.ts";

export const FENCING_CHECKS: readonly Check<Cluster>[] = [
  {
    id: "fence-device-fails",
    about: "fencing",
    title: "a fence device that does not answer another node",
    basis: "observed",
    severity: "warning",
    *find(cluster) {
      for (const [id, answers] of answersBy(cluster, ({ answer }) => answer === "failed")) {
        const nodes = [...new Set(answers.map(({ node }) => node))];
        const targets = [...new Set(answers.map(({ target }) => target))];
        yield {
          subject: id,
          nodes,
          resources: [id],
          text: say("fence-device-fails.text", {
            id,
            nodes: nameList(nodes),
            targets: nameList(targets),
          }),
          detail: answers[0]!.reason,
          fix: shell`pcs stonith config ${id}`,
        };
      }
    },
  },
  {
    id: "fence-device-slow",
    about: "fencing",
    title: "a fence device that does not answer within the check's time",
    basis: "observed",
    severity: "warning",
    trait: "incidental",
    *find(cluster) {
      for (const [id, answers] of answersBy(cluster, ({ answer }) => answer === "late")) {
        const nodes = [...new Set(answers.map(({ node }) => node))];
        yield {
          subject: id,
          nodes,
          resources: [id],
          text: say("fence-device-slow.text", { id, nodes: nameList(nodes) }),
          fix: "muster check --timeout 300",
        };
      }
    },
  },
  {
    id: "fence-plug-unknown",
    about: "fencing",
    title: "a node whose plug the fence device does not know",
    basis: "observed",
    severity: "critical",
    *find(cluster) {
      const bare = unanswered(cluster);
      const isMeant = ({ answer, target, reason }: Answer): boolean =>
        answer === "unknown" && (reason !== "" || bare.includes(target));
      for (const [id, answers] of answersBy(cluster, isMeant)) {
        const nodes = [...new Set(answers.map(({ target }) => target))];
        const device = deviceNamed(cluster, id);
        const plugs = nodes.map((node) => (device ? plugOf(device, node) : node));
        yield {
          subject: id,
          nodes,
          resources: [id],
          text: say("fence-plug-unknown.text", { id, nodes: nameList(nodes) }),
          detail: say("detail.no-such-plug", { plugs: nameList(plugs) }),
          fix: shell`stonith_admin --list-targets ${id}`,
        };
      }
    },
  },
  {
    id: "fence-plug-off",
    about: "fencing",
    title: "a running node whose plug the fence device reports as off",
    basis: "observed",
    severity: "critical",
    *find(cluster) {
      const isUp = (name: string): boolean =>
        cluster.working.nodesByName.get(name)?.online === true &&
        !cluster.silent.some(({ node, cause }) => node === name && cause === "unreachable");
      const isOff = ({ answer, target }: Answer): boolean => answer === "off" && isUp(target);
      for (const [id, answers] of answersBy(cluster, isOff)) {
        const nodes = [...new Set(answers.map(({ target }) => target))];
        yield {
          subject: id,
          nodes,
          resources: [id],
          text: say("fence-plug-off.text", { id, nodes: nameList(nodes) }),
          fix: shell`pcs stonith config ${id}`,
        };
      }
    },
  },
  {
    id: "fence-device-dummy",
    about: "fencing",
    title: "a fence agent for tests, or one that needs the target's help",
    basis: "computed",
    severity: "critical",
    find: ({ fencing }) =>
      fencing.clusterDevices
        .filter(({ agent }) => /^(fence_|external\/)?(dummy(_\w+)?|null|ssh)$/.test(agent))
        .map(({ id, agent }) => ({
          subject: id,
          resources: [id],
          text: say("fence-device-dummy.text", { id, agent }),
        })),
  },
  {
    id: "fence-method-cycle",
    about: "fencing",
    title: "a fence device with `method=cycle`",
    basis: "computed",
    severity: "warning",
    find: ({ fencing }) =>
      fencing.clusterDevices
        .filter(
          ({ agent, parameters }) =>
            parameters["method"]?.toLowerCase() === "cycle" &&
            !isSbdAgent(agent) &&
            !agent.startsWith("fence_heuristics_"),
        )
        .map(({ id }) => ({
          subject: id,
          resources: [id],
          text: say("fence-method-cycle.text", { id }),
          command: ["stonith", "update", id, "method=onoff"],
        })),
  },
  {
    id: "fence-device-dies-with-node",
    about: "fencing",
    title: "a node whose only fence device is its own management board or host",
    basis: "guessed",
    severity: "notice",
    *find(cluster) {
      const nodes = dyingWithDevice(cluster);
      if (nodes.length > 0)
        yield { nodes, text: say("fence-device-dies-with-node.text", { nodes: nameList(nodes) }) };
    },
  },
  {
    id: "fence-timeout",
    about: "fencing",
    title: "a fencing that needs longer than its timeout",
    basis: "computed",
    severity: "critical",
    *find(cluster) {
      const { config } = cluster.working;
      for (const device of config.fencingEnabled ? cluster.fencing.clusterDevices : []) {
        const neededMs = fencingNeedsMs(cluster, device);
        const timeoutMs = actionTimeoutMs(device, config.fencingAction, config.fencingTimeoutMs);
        if (neededMs < timeoutMs) continue;
        const option = `pcmk_${config.fencingAction}_timeout`;
        yield {
          subject: device.id,
          resources: [device.id],
          text: say("fence-timeout.text", {
            device: device.id,
            needed: seconds(neededMs),
            timeout: seconds(timeoutMs),
          }),
          command: [
            "stonith",
            "update",
            device.id,
            `${option}=${Math.ceil(neededMs / 1000) + 60}s`,
          ],
        };
      }
    },
  },
  {
    id: "quorum-ignored",
    title: "`no-quorum-policy=ignore` with three nodes or more",
    basis: "computed",
    severity: "warning",
    *find({ working, members }) {
      if (members.length < 3 || working.properties.get("no-quorum-policy") !== "ignore") return;
      yield {
        text: say("quorum-ignored.text", { members: members.length }),
        command: ["property", "set", "no-quorum-policy=stop"],
      };
    },
  },
  {
    id: "pair-without-delay",
    about: "fencing",
    title: "two nodes with neither a fencing delay nor a third vote",
    basis: "computed",
    severity: "warning",
    effect: "",
    next: say("pair-without-delay.next"),
    limit: 2,
    *find({ working, members, conf, fencing }) {
      const { fencingEnabled, priorityFencingDelayMs } = working.config;
      const [device] = fencing.clusterDevices;
      if (members.length !== 2 || !fencingEnabled || device === undefined) return;
      if (
        conf !== null &&
        !conf.quorum.twoNode &&
        working.properties.get("no-quorum-policy") !== "ignore"
      )
        return;
      if (priorityFencingDelayMs > 0 || delaysDiffer(fencing, namesOf(members))) return;
      const [first, second] = namesOf(members.toSorted((a, b) => Number(a.id) - Number(b.id)));
      const [own = device] = devicesOf(fencing.clusterDevices, first!);
      yield {
        nodes: namesOf(members),
        text: say("pair-without-delay.text"),
        effect: say("pair-without-delay.effect", {
          first: first!,
          second: second!,
          fencing: seconds(turnMs(fencing)),
        }),
        command: ["stonith", "update", own.id, `pcmk_delay_base=${first}:10s`],
      };
    },
  },
];

function answersBy(cluster: Cluster, test: (answer: Answer) => boolean): Map<string, Answer[]> {
  return Map.groupBy(deviceAnswers(cluster).filter(test), ({ device }) => device);
}

function deviceNamed({ fencing }: Cluster, id: string): FenceDevice | undefined {
  return fencing.clusterDevices.find((device) => device.id === id);
}

function plugOf(device: FenceDevice, node: string): string {
  return device.parameters["plug"] ?? device.parameters["port"] ?? portOf(device, node);
}

/** The agent's own waits count against the timeout. The cluster's `pcmk_delay_base` does not. */
function fencingNeedsMs(cluster: Cluster, { id, agent, parameters }: FenceDevice): number {
  const waitsMs = ["delay", "power_wait"].map(
    (name) => parseDurationMs(parameters[name] ?? "") ?? 0,
  );
  const answersMs = deviceAnswers(cluster)
    .filter((answer) => answer.device === id && works(answer) && answer.answer !== "late")
    .map(({ tookMs }) => tookMs);
  const workMs = isSbdAgent(agent)
    ? timersFor(cluster).msgwaitMs
    : EXCHANGES * (answersMs.length === 0 ? 0 : Math.min(...answersMs));
  return waitsMs.reduce((sum, ms) => sum + ms, workMs);
}
