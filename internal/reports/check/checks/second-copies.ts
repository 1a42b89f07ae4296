/** Whether systemd starts a service on its own, which gives a second copy beside the cluster's. */

import { shell } from "../../../foundations/base/mod.ts";
import { nameList, say } from "../../../foundations/messages/mod.ts";
import { type Cluster, namesOf } from "../cluster.ts";
import { allPrimariesOf, type Primitive } from "../primitives.ts";
import type { Starter, Unit } from "../report.ts";
import type { Check, Found } from "../types.ts";
import { isRunAsUnit, unitsOf } from "../units.ts";

const QUADLET = /\.(container|pod|kube)$/;

/** A unit on one node, and a resource that runs the same program. */
interface Use extends Unit {
  unit: string;
  node: string;
  primitive: Primitive;
}

export const SECOND_COPY_CHECKS: readonly Check<Cluster>[] = [
  {
    id: "enabled-at-boot",
    title: "a service that systemd also starts at boot",
    basis: "observed",
    severity: "warning",
    *find(cluster) {
      for (const uses of byUnit(usesOf(cluster).filter(startsAtBoot))) {
        const { found, values } = about(uses);
        const { unit, source = "" } = uses[0]!;
        // systemctl cannot disable a Quadlet.
        const remedy = QUADLET.test(source)
          ? { next: say("enabled-at-boot.quadlet", { source }), fix: "systemctl daemon-reload" }
          : { fix: shell`systemctl disable ${unit}` };
        yield { ...found, text: say("enabled-at-boot.text", values), ...remedy };
      }
    },
  },
  {
    id: "started-by-unit",
    title:
      "a service that systemd also starts, for another unit's `Wants=` or `Requires=` or for a socket",
    basis: "observed",
    severity: "warning",
    *find(cluster) {
      const started = usesOf(cluster).flatMap((use) =>
        (use.starters ?? [])
          .filter((starter) => !isBootTarget(starter) && !isHarmless(cluster, use, starter))
          .map((starter) => ({ ...use, starter })),
      );
      for (const uses of byUnit(started)) {
        const { found, values } = about(uses);
        const starters = uses.map(({ starter }) => starter);
        const names = nameList([...new Set(starters.map(({ unit }) => unit))]);
        const text = say("started-by-unit.text", { ...values, starters: names });
        yield { ...found, text, ...remedy(uses[0]!, starters) };
      }
    },
  },
  {
    id: "timer-repeats",
    title: "a timer that runs its job again at each move",
    basis: "observed",
    severity: "warning",
    *find(cluster) {
      const repeating = usesOf(cluster).filter(
        ({ runsAtStart, primitive }) => runsAtStart && !primitive.resource.top().isClone,
      );
      for (const uses of byUnit(repeating)) {
        const { unit, runsAtStart = "" } = uses[0]!;
        yield {
          ...about(uses).found,
          text: say("timer-repeats.text", { unit, setting: runsAtStart }),
          fix: shell`systemctl edit --full ${unit}`,
        };
      }
    },
  },
];

function usesOf({ primitives, reports }: Cluster): Use[] {
  return primitives.flatMap((primitive) =>
    reports
      .filter(({ node }) => namesOf(primitive.possible).includes(node))
      .flatMap(({ node, units }) =>
        unitsOf(primitive).flatMap((name) => {
          const state = units[name];
          return state ? { ...state, unit: state.aliasOf ?? name, node, primitive } : [];
        }),
      ),
  );
}

function byUnit<T extends Use>(uses: T[]): Iterable<T[]> {
  return Map.groupBy(uses, ({ unit }) => unit).values();
}

/** A script in /etc/init.d is never "enabled", but a target wants it all the same. */
function startsAtBoot({ enabled, starters = [] }: Use): boolean {
  return enabled || starters.some(isBootTarget);
}

function isBootTarget({ unit, resourceUnit }: Starter): boolean {
  return resourceUnit === null && unit.endsWith(".target");
}

/** A resource's unit may want another resource's, if the cluster runs that one on the same node anyway. */
function isHarmless(
  { primitives }: Cluster,
  { primitive }: Use,
  { resourceUnit }: Starter,
): boolean {
  if (resourceUnit === null || !isRunAsUnit(primitive)) return false;
  const needs = (one: Primitive, other: Primitive): boolean =>
    allPrimariesOf(one.resource).some(({ xml }) => xml === other.resource.xml);
  return (
    primitive.resource.top().isClone ||
    primitives
      .filter((each) => unitsOf(each).includes(resourceUnit))
      .every((each) => needs(each, primitive) || needs(primitive, each))
  );
}

/** A masked unit cannot be started at all, so that suits only one which neither the cluster nor a `Requires=` needs. */
function remedy({ unit, primitive }: Use, starters: Starter[]): Partial<Found> {
  if (!isRunAsUnit(primitive) && starters.every(({ by }) => by === "Wants" || by === "Triggers"))
    return { fix: shell`systemctl mask ${unit}` };
  const { unit: starter, by } = starters[0]!;
  // Without this mode, the stop of a socket would take along a running service that requires it.
  if (by === "Triggers")
    return { fix: shell`systemctl disable --now --job-mode=ignore-dependencies ${starter}` };
  return {
    next: say("started-by-unit.edit", { unit, starter, setting: by }),
    fix: shell`systemctl edit --full ${starter}`,
  };
}

function about(uses: Use[]): {
  found: Pick<Found, "subject" | "nodes" | "resources">;
  values: { unit: string } & Record<"nodes" | "resources", ReturnType<typeof nameList>>;
} {
  const { unit } = uses[0]!;
  const nodes = [...new Set(uses.map(({ node }) => node))];
  const resources = [...new Set(uses.map(({ primitive }) => primitive.id))];
  return {
    found: { subject: unit, nodes, resources },
    values: { unit, nodes: nameList(nodes), resources: nameList(resources) },
  };
}
