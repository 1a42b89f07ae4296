/** Deliberate bugs that the simulator of the ring alone must find; see bugs.ts. */
import type { Bug } from "./hunt.ts";

export const RING_BUGS: readonly Bug[] = [
  {
    name: "accept-old-token",
    file: "totem/token.ts",
    from: "seqAtMost(token.tokenSeq, c.tokenSeq)",
    to: "false",
    also: [
      { file: "totem/plausible.ts", from: "const within =", to: "return true; const within =" },
    ],
    ring: "faults",
  },
  {
    name: "aru-skips-gap",
    file: "totem/delivery.ts",
    from: "export function updateAru(c: Context): void {",
    to: "export function updateAru(c: Context): void { c.aru = c.highReceived; return;",
    ring: "faults",
  },
  {
    name: "deliver-from-anyone",
    file: "totem/delivery.ts",
    from: "if (wanted)",
    to: "if (true)",
    ring: "faults",
  },
  {
    name: "deliver-over-hole",
    file: "totem/delivery.ts",
    from: "if (packet === null && only === null) return;",
    to: "",
    ring: "faults",
  },
  {
    name: "forget-recovery",
    file: "totem/recovery.ts",
    from: "mates.every((mate) => mate.received)",
    to: "true",
    ring: "faults",
  },
  {
    name: "leave-recovery-early",
    file: "totem/token.ts",
    from: "c.rotationCount >= 2",
    to: "c.retransFlagCount >= 1",
    ring: "faults",
  },
  {
    name: "never-request",
    file: "totem/token.ts",
    from: "token.rtr.push({ ring: c.ring, seq });",
    to: "continue;",
    ring: "faults",
  },
  {
    name: "recover-own-aru",
    file: "totem/recovery.ts",
    from: "if (seqBefore(mate.aru, low)) low = mate.aru;",
    to: "low = c.oldSaved!.aru;",
    ring: "faults",
  },
  {
    name: "release-early",
    file: "totem/token.ts",
    from: "seqMin(seqMin(tokenAru, c.lastTokenAru), c.highDelivered)",
    to: "c.highDelivered",
    ring: "faults",
  },
  {
    name: "safe-after-one-visit",
    file: "totem/token.ts",
    from: "const held = seqMin(tokenAru, c.lastTokenAru);",
    to: "const held = tokenAru;",
    ring: "faults",
  },
  {
    name: "safe-at-once",
    file: "totem/delivery.ts",
    from: "!seqBefore(c.safeUpTo, seq)",
    to: "true",
    ring: "faults",
  },
  {
    name: "skip-retransmission",
    file: "totem/token.ts",
    from: 'c.out.broadcast(packet, "members", copies);',
    to: "",
    ring: "faults",
  },
  {
    name: "token-aru-is-seq",
    file: "totem/token.ts",
    from: "c.aruStuck = token.aru",
    to: "token.aru = token.seq; c.aruStuck = token.aru",
    ring: "faults",
  },
];
