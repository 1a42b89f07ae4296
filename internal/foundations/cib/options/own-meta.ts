import type { KnownOption } from "./types.ts";

/**
 * The meta attributes that muster has beyond Pacemaker's. The validation, the schema of the configuration file,
 * the page's forms, the completion and the manual's reference all read this table.
 */
export const OWN_META = [
  {
    name: "health-check",
    type: "check",
    short: "A URL or a program that tells whether the service answers its clients",
  },
  {
    name: "health-check-timeout",
    type: "duration",
    default: "2500ms",
    short: "The check fails when no good answer has come for this long",
  },
  {
    name: "health-check-interval",
    type: "duration",
    default: "1s",
    short: "The time between two checks; a failing health-check is repeated every second",
  },
  {
    name: "health-check-restart",
    type: "duration-or-never",
    short:
      "Restart a service whose check has failed for this long, or never; by default, after 65 s without any answer",
  },
  {
    name: "health-check-status",
    type: "statuses",
    short: "HTTP statuses that pass besides those below 400, such as 401,403",
  },
  {
    name: "health-check-host",
    type: "host",
    short: "The Host header of the check's requests, in place of the host in its URL",
  },
  {
    name: "follow-check",
    type: "check",
    short: "A URL or a program that every node checks; the address goes to a node where it passes",
  },
  {
    name: "follow-network",
    type: "switch",
    default: "false",
    short: "The address leaves a node that has lost its network",
  },
  {
    name: "reach-port",
    type: "port-or-none",
    short: "The TCP port at which other nodes try the address, or none",
  },
  {
    name: "move-after-failures",
    type: "count",
    short: "The resource leaves a node after this many failures there, unless it is the last node",
  },
  {
    name: "settings-files",
    type: "paths",
    short: "Further files and folders that are the resource's settings, separated by commas",
  },
  {
    name: "settings-test",
    type: "program",
    short: "A program that tests the resource's settings on each node that a sync gives files",
  },
  {
    name: "muster-watch",
    type: "boolean",
    default: "true",
    short: "The monitor runs at once when a process of the service ends",
  },
  {
    name: "muster-power-check",
    type: "boolean",
    default: "true",
    short: "This fence device is asked whether a silent node has power",
  },
] as const satisfies readonly KnownOption[];
