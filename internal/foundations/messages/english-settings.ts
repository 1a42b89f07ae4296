/** The sentences of the findings about the settings of services. */
export const ENGLISH_SETTINGS = {
  "certificate-expires.effect": "Clients refuse a certificate that has expired.",
  "certificate-expires.next":
    "Renew it, and copy it with 'muster sync'; see 'muster help own-application'.",
  "certificate-expires.over": "The certificate {file} of {id} on {nodes} expired at {date}",
  "certificate-expires.text": "The certificate {file} of {id} on {nodes} expires at {date}",
  "host-key-differs.effect":
    "After a move, its clients take the server for an impostor, and refuse to connect.",
  "host-key-differs.next":
    "Give the service a key of its own, name that with HostKey in its settings, and run 'muster sync'. No sync copies /etc/ssh/ssh_host_*.",
  "host-key-differs.text":
    "{id} uses the SSH host key of its machine, which differs between the nodes",
  "service-config-broken.effect": "Its next start would fail there.",
  "service-config-broken.text": "{id} refuses its configuration in {file} on {nodes}",
  "service-config-broken.next": "Correct the file on these nodes. The cluster does not copy it.",
  "service-file-differs.changed-next":
    "A copy has changed since this difference was acknowledged. If the copies should be equal, run 'muster check --unacknowledge' with this id, and sync. Otherwise make that edit on each node that needs it, and then:",
  "service-file-differs.conflict": "{what}; it was changed in different ways on {nodes}",
  "service-file-differs.effect": "After a failover, the service runs with other settings.",
  "service-file-differs.missing": "The file {file} of {id} is missing on {nodes}",
  "service-file-differs.more": "further files that differ: {more}",
  "service-file-differs.newest": "{what}; the newest copy is on {newest}",
  "service-file-differs.next":
    "If the difference is intended, run '{acknowledge}'. Otherwise, on the node that has the right files:",
  "service-file-differs.personal":
    "The file {file} of {id} differs in each node's own name or address",
  "service-file-differs.personal-effect":
    "'muster sync' leaves it alone, so change it on each node.",
  "service-file-differs.personal-next": "If that is intended, run '{acknowledge}'.",
  "service-file-differs.removed": "{what}, where it was removed last",
  "service-file-differs.text": "The file {file} of {id} is not the same on {nodes} as on {others}",
  "service-file-differs.unused": "{what}, but {id} runs on {nodes}",
  "settings-not-compared.effect":
    "A difference between the nodes goes unnoticed, and 'muster sync' does not copy them.",
  "settings-not-compared.many":
    "The settings of {id} have more than {most} files, and are not compared",
  "settings-not-compared.next":
    "Keep them equal by other means, or put them on the service's storage; see 'muster help own-application'.",
  "settings-not-compared.text":
    "These settings of {id} are too large, unreadable, or no service's own, and are not compared: {paths}",
  "settings-not-synced.effect":
    "After its return, that node would run the service with older settings.",
  "settings-not-synced.next": "When it is back, run this on a node that has the right files:",
  "settings-not-synced.text": "The last sync of the settings of {name} has not reached {nodes}",
  "settings-untried.effect": "Nothing shows that a failover to such a node would work.",
  "settings-untried.next": "A drill starts the service on each node, which interrupts it:",
  "settings-untried.text":
    "{name} is untried on {nodes}: it has been neither started nor tested there with today's settings",
} as const;
