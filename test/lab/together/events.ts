/** The table of events. A row in one of these files is tried with all other rows, on each cluster that it fits. */
import type { Cluster } from "./clusters.ts";
import { BAD_NIGHT_EVENTS } from "./events/bad-night.ts";
import { COMMAND_EVENTS } from "./events/commands.ts";
import type { Event } from "./events/event.ts";
import { MACHINE_EVENTS } from "./events/machines.ts";
import { PROGRAM_EVENTS } from "./events/programs.ts";
import { PROVIDER_EVENTS } from "./events/provider.ts";
import { SETTINGS_EVENTS } from "./events/settings.ts";
import { hasTarget } from "./targets.ts";

export const EVENTS: Event[] = [
  ...MACHINE_EVENTS,
  ...PROGRAM_EVENTS,
  ...SETTINGS_EVENTS,
  ...COMMAND_EVENTS,
  ...BAD_NIGHT_EVENTS,
  ...PROVIDER_EVENTS,
];

export const suffixesOf = ({ targets }: Event, cluster: Cluster): string[] =>
  targets.filter((suffix) => hasTarget(cluster, suffix));

export const eventsOf = (cluster: Cluster): Event[] =>
  EVENTS.filter(
    (event) =>
      cluster.only?.includes(event.name) !== false &&
      event.fits?.(cluster) !== false &&
      suffixesOf(event, cluster).length > 0,
  );
