/** Defaults and allowed values of the terms that several commands share. */
import {
  COMPRESSION,
  CRYPTO,
  DEVICE,
  HEURISTICS,
  KNET_LINK,
  KNET_TRANSPORT,
  type OptionTable,
  QUORUM,
  TOTEM,
  UDP_LINK,
  UDP_TRANSPORT,
} from "../corosync/tables.ts";

function names(table: OptionTable): string {
  return Object.keys(table).sort().join(", ");
}

/** How a synopsis shows the term, and what there is to know about it. */
const TERMS: readonly (readonly [RegExp, string])[] = [
  [
    /<role>|^(colocation|ticket) set/,
    "Roles: Started (the default), Stopped, Promoted, Unpromoted.",
  ],
  [/<score>/, "A score is a whole number, INFINITY (must; the default) or -INFINITY (must not)."],
  [/resource-discovery=/, "resource-discovery: always (the default), never, exclusive."],
  [/loss-policy=/, "loss-policy: stop (the default), demote, fence, freeze."],
  [
    /<lifetime>/,
    "A lifetime is an ISO 8601 duration such as PT30M. Without one the constraint stays until 'pcs resource clear'.",
  ],
  [
    /--promoted/,
    "With --promoted, the command affects only the promoted role; give the id of the promotable clone, not of the resource inside it.",
  ],
  [
    /<operation> \[?<option>/,
    "Options of an operation include interval, timeout, enabled, role (Started, Stopped, Promoted, Unpromoted) and on-fail (block, demote, fence, ignore, restart, restart-container, standby, stop).",
  ],
  [/<set options>/, "Set options: id, score."],
  [
    /\[rule <expression>/,
    "A rule is made of: resource [<standard>]:[<provider>]:[<type>]; date gt|lt <date>; date in_range [<date>] to <date>; date in_range <date> to duration <options>; date-spec <options>; and, or, brackets. For operations also: op <name> [interval=<interval>].",
  ],
  [
    /<expression>/,
    "A duration counts years, months, weeks, days, hours, minutes and seconds. A date-spec takes numbers or ranges (9-17) for years, weekyears, months, weeks, yeardays, monthdays, weekdays, hours, minutes and seconds.",
  ],
  [
    /<scope>/,
    "Scopes: acls, alerts, configuration (the same as --config), constraints, crm_config, fencing-topology, nodes, op_defaults, resources, rsc_defaults, tags.",
  ],
  [
    /\[transport /,
    `Transport options of knet (the default): ${names(KNET_TRANSPORT)}. Of udp and udpu: ${names(UDP_TRANSPORT)}.`,
  ],
  [
    /\[link |^link (add|update)/,
    `Link options of knet: ${names(KNET_LINK)}. Of udp and udpu: ${names(UDP_LINK)}.`,
  ],
  [/\[compression /, `Compression options (knet only): ${names(COMPRESSION)}.`],
  [
    /\[crypto /,
    `Crypto options (knet only): ${names(CRYPTO)}. A new cluster gets cipher=aes256 and hash=sha256.`,
  ],
  [/\[totem /, `Totem options: ${names(TOTEM)}.`],
  [/\[quorum /, `Quorum options: ${names(QUORUM)}.`],
  [
    /\[heuristics /,
    `Options of the device: ${names(DEVICE)}. Of heuristics: ${names(HEURISTICS)}, exec_<name>.`,
  ],
  [/<model>/, "The only model is net."],
  [/<level>/, "Levels are tried from 1 to 9."],
  [
    /<state>/,
    "States: active, blocked, demoting, disabled, enabled, failed, failure_ignored, locked_to, maintenance, managed, migrating, monitoring, orphaned, pending, promoted, promoting, started, starting, stopped, stopping, unmanaged, unpromoted. Types: primitive, group, clone, bundle.",
  ],
  [/--output-format/, "The default format is text."],
  [/--wait\[=(n|<seconds>)\]|<timeout>/, "Without a time, the wait ends after 60 minutes."],
];

/** Paragraphs on the terms that a synopsis uses. */
export function notesOn(synopsis: string): string[] {
  return TERMS.filter(([term]) => term.test(synopsis)).map(([, note]) => note);
}
