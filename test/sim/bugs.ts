/**
 * Deliberate bugs, put into a temporary copy of the sources: each must be found by the simulator
 * within 200 seeds, and the seed must be clean without it. `bun test/sim/bugs.ts [NAME…]` hunts them;
 * README.md here has the list.
 */
import { type Bug, hunt } from "./hunt.ts";
import { RING_BUGS } from "./ring-bugs.ts";

/** Services are stopped and moved. */
const MOVES = ["standby", "orderly-stop"];
const CHANGES = ["configuration-change", "configuration-push", "standby", "resource-disabled"];

export const BUGS: readonly Bug[] = [
  ...RING_BUGS,
  {
    name: "quorum-policy-ignored",
    file: "scheduler/actions.ts",
    from: "  const policy = ws.config.noQuorumPolicy;",
    to: "  const policy = QuorumPolicy.ignore as QuorumPolicy;",
    kinds: ["partition", "fencing-fails"],
    faults: 6,
  },
  {
    name: "unclean-nodes-not-fenced",
    file: "scheduler/fencing.ts",
    from: "const fenced = node.unclean && managed && canFence(ws, node);",
    to: "const fenced = node.unclean && managed && ws.nodes.length > 99;",
    kinds: ["partition", "power-loss"],
    faults: 6,
  },
  {
    name: "no-probes",
    file: "scheduler/schedule.ts",
    from: "  scheduleProbes(ws);\n",
    to: "",
    kinds: ["engine-dies", "cleanup"],
    faults: 6,
  },
  {
    name: "failed-actions-count-as-done",
    file: "controller/transition.ts",
    from: "(ok ? this.#done : this.#failed).add(actionId);",
    to: "this.#done.add(actionId);",
    kinds: ["failing-agent", ...MOVES],
  },
  {
    name: "dc-does-not-give-way",
    file: "node/leadership.ts",
    from: "    this.#set(electDc(candidates)?.name ?? null, agreement);",
    to: "    this.#set(this.#dcName ?? electDc(candidates)?.name ?? null, agreement);",
    kinds: ["partition"],
    faults: 6,
  },
  {
    name: "loss-not-recorded",
    file: "controller/dc.ts",
    from: '    this.#change(planned ? "state" : "membership", changes);',
    to: "",
    kinds: ["power-loss", "engine-dies", "partition"],
  },
  {
    name: "fencing-believed-when-asked",
    file: "fencer/operation.ts",
    from: '    this.#context.emit({ type: "send", to: offer.node, message });\n',
    to:
      '    this.#context.emit({ type: "send", to: offer.node, message });\n' +
      '    const done = { ok: true, exitStatus: 0, status: 0, reason: "", delegate: null };\n' +
      "    if (this.request.timeoutMs > 0) return this.executed(token, done);\n",
    kinds: ["power-loss"],
    faults: 6,
  },
  {
    name: "fence-agent-exit-code-ignored",
    file: "fencer/bench.ts",
    from: "      if (code === 0) return {",
    to: "      if (code >= 0) return {",
    kinds: ["power-loss", "fencing-fails"],
    faults: 6,
  },
  {
    name: "timeout-counts-as-success",
    file: "executor/outcome.ts",
    from: "      return { status: OpStatus.TIMEOUT, rc: OCF_ERROR, exitReason };",
    to: "      return { status: OpStatus.DONE, rc: 0, exitReason: exitReason.slice(99) };",
    kinds: ["hanging-agent", ...MOVES],
  },
  {
    name: "failed-stop-counts-as-success",
    file: "executor/outcome.ts",
    from: "return done(OCF_CODES.has(code) ? code : OCF_ERROR);",
    to: 'return done(request.action === "stop" ? 0 : OCF_CODES.has(code) ? code : OCF_ERROR);',
    kinds: ["failing-agent", ...MOVES],
  },
  {
    name: "side-without-quorum-wins",
    file: "node/group/replica.ts",
    // Two things stand against it: what is live with quorum goes first, and then the ground decides.
    from:
      "    if (quorate && !offer.quorate) continue;\n" +
      "    if (best === null || newer(entry, best, grounds)) best = entry;\n",
    to: "    if (best === null || newer(entry, best, quorate && !grounds)) best = entry;\n",
    kinds: ["partition", "configuration-change"],
  },
  {
    name: "oldest-cib-wins",
    file: "node/group/replica.ts",
    from: "  if (order !== 0) return order > 0;",
    to: "  if (order !== 0) return order < 0;",
    kinds: ["configuration-change", "power-loss", "power-loss-of-all"],
  },
  {
    name: "held-changes-forgotten",
    file: "node/group/outbox.ts",
    from: "if (OUTLASTS.has(sent.message.reason)) this.#held.push(sent);",
    to: "if (OUTLASTS.has(sent.message.reason)) return;",
    kinds: ["engine-stands-still", "engine-dies", "resource-dies", ...CHANGES],
  },
  {
    name: "changes-applied-before-agreement",
    file: "node/group/group.ts",
    from: "    if (!this.synced) {\n      if (own)",
    to: "    if (!this.synced && own) {\n      if (own)",
    kinds: ["partition", "engine-dies", "engine-stands-still", ...CHANGES],
  },
  {
    name: "leaves-with-resources-running",
    file: "node/leaving.ts",
    from: "    if (group.synced) this.requestShutdown();\n    else",
    to: "    if (group.synced) this.leave();\n    else",
    kinds: ["orderly-stop"],
    faults: 6,
  },
  {
    name: "epoch-not-counted",
    file: "cib/operation.ts",
    from: 'root.set("epoch", String(now.epoch + 1)).set("num_updates", "0");',
    to: 'root.set("epoch", String(now.epoch)).set("num_updates", "0");',
    kinds: ["partition", "power-loss", "power-loss-of-all", ...CHANGES],
  },
  {
    name: "failures-forgotten",
    file: "attributes/table.ts",
    from: "return String(clampScore(down ? from - by : from + by));",
    to: "return String(clampScore(down || from >= 2 ? from - by : from + by));",
    kinds: ["resource-dies"],
  },
  {
    name: "half-is-a-quorum",
    file: "quorum/votequorum.ts",
    from: "return Math.trunc((votes + 2) / 2);",
    to: "return Math.max(1, Math.trunc(votes / 4));",
    packets: true,
    kinds: ["partition"],
    faults: 6,
  },
  {
    name: "missed-messages-not-asked-for",
    file: "totem/token.ts",
    from: "token.rtr.push({ ring: c.ring, seq });",
    to: "continue;",
    packets: true,
    kinds: ["bad-network", "resource-dies", ...CHANGES],
  },
  {
    name: "messages-delivered-over-holes",
    file: "totem/delivery.ts",
    from: "if (packet === null && only === null) return;",
    to: "",
    packets: true,
    kinds: ["bad-network", "resource-dies", "configuration-change"],
    faults: 6,
  },
  {
    name: "time-runs-in-the-queue",
    file: "controller/ready-queue.ts",
    from: "Math.max(1, this.#jobLimit(node))",
    to: "Infinity",
    also: [
      { file: "executor/executor.ts", from: "if (transitionKeys.length > 0)", to: "if (false)" },
    ],
    kinds: ["long-queue"],
    faults: 1,
    says: "was given up before",
  },
  {
    name: "no-head-start",
    file: "controller/split.ts",
    from: "  if (!theirs.some(({ name }) => name === target)) return false;",
    to: "  return false;",
    kinds: ["partition"],
    faults: 3,
    nodes: 2,
    says: "both sides were fenced",
  },
  {
    name: "short-silence-not-borne",
    file: "corosync-conf/read.ts",
    from: 'totem("muster_quick_detection") ?? "no"',
    to: '"yes"',
    kinds: ["short-pause"],
    faults: 6,
    packets: true,
    says: "a healthy node was fenced",
  },
  {
    name: "cleanup-kills-the-agent",
    file: "executor/executor.ts",
    from: 'running?.state === "queued" && how',
    to: "running !== null && how",
    also: [
      {
        file: "node/local-resources.ts",
        from: "if (this.#awaited.on(resource)) {",
        to: "if (false) {",
      },
    ],
    kinds: ["worst-moment"],
    faults: 3,
    says: "something else than its timeout",
  },
  {
    name: "leaves-before-the-probe",
    file: "controller/transition.ts",
    from: "of probesBefore(synapse))",
    to: "of [])",
    also: [
      {
        file: "node/leaving.ts",
        from: "this.#detained = this.#parts.executor.local.busy;",
        to: "",
      },
    ],
    kinds: ["blocked-stop"],
    faults: 3,
    says: "leaves with b running",
  },
  {
    name: "pending-node-not-recorded",
    file: "controller/dc.ts",
    from: 'this.#change("membership", [arrivedChange(node, view.nowMs)]);',
    to: "",
    kinds: ["late-engine"],
    faults: 1,
    nodes: 2,
    says: "a healthy node was fenced",
  },
  {
    name: "watchdog-waits-for-the-disk",
    file: "node/node.ts",
    from: "return watchdog?.due();",
    to: 'return group.outbox.waiting > 0 ? this.#parts.effects.setTimer("node:watchdog", 100) : watchdog?.due();',
    kinds: ["stalled-disk"],
    faults: 3,
    says: "by its watchdog",
  },
  {
    name: "unstartable-counts-as-running",
    file: "scheduler/unpack/operation.ts",
    from: "if (wasUnstartable(op))",
    to: "if (false)",
    kinds: ["unstartable-agent"],
    faults: 1,
    says: "a healthy node was fenced",
  },
  {
    name: "confirmed-node-votes-on",
    file: "node/rooms/fencer.ts",
    from: 'if (action !== "on") this.#expel(record);',
    to: "",
    kinds: ["living-node-confirmed"],
    faults: 1,
    says: "goes on voting",
  },
  {
    name: "no-notice-after-a-failure",
    file: "controller/transition.ts",
    from: 'failed.some((action) => action.kind !== "rsc_op")',
    to: "failed.length > 0",
    kinds: ["role-change-fails"],
    faults: 3,
    says: "nobody was notified",
  },
  {
    name: "tolerance-by-the-wall-clock",
    file: "fencer/history.ts",
    from: "(this.#witnessed.get(record) ?? -Infinity)",
    to: "record.completedMs",
    also: [
      {
        file: "fencer/fencer.ts",
        from: "recentSuccess(target, action, since)",
        to: "recentSuccess(target, action, this.#context.now.wallMs - toleranceMs)",
      },
    ],
    kinds: ["fenced-by-hand"],
    faults: 1,
    says: "nobody did it",
  },
  {
    name: "lone-ring-stays-alone",
    file: "totem/totem.ts",
    from: "decodeMergeDetect(packet)",
    to: "null",
    kinds: ["late-address"],
    faults: 1,
    packets: true,
    says: "not at rest",
  },
  {
    name: "hours-read-in-utc",
    file: "scheduler/working-set.ts",
    from: "options.localOffset ?? 0",
    to: "0",
    kinds: ["clock-leaps"],
    faults: 3,
    says: "of local time",
  },
  {
    name: "erased-nodes-stay-away",
    file: "node/membership.ts",
    from: "overwrittenMembers(before, cib, this.nodes(), whole)",
    to: "[]",
    kinds: ["erase"],
    faults: 3,
    says: "not among the nodes",
  },
  {
    name: "exit-reason-taken-as-it-is",
    file: "controller/history.ts",
    from: "plainText(record.exitReason)",
    to: "record.exitReason",
    also: [
      {
        file: "executor/environment.ts",
        from: "plainText(line.slice(0, LONGEST_EXIT_REASON))",
        to: "line",
      },
    ],
    kinds: ["babbling-agent"],
    faults: 3,
    says: "never recorded",
  },
  {
    name: "requests-not-checked",
    file: "node/door.ts",
    from: "schema.safeParse(value)",
    to: "{ success: true, data: value }",
    kinds: ["malformed-requests"],
    faults: 3,
    says: "accepts",
  },
  {
    name: "messages-not-checked",
    file: "node/group/messages.ts",
    from: "return read(decoder.decode(payload));",
    to: 'try { return { ok: true, value: JSON.parse(decoder.decode(payload)) }; } catch { return read(""); }',
    kinds: ["malformed-messages"],
    faults: 3,
    says: "engine of",
  },
  {
    name: "any-ring-number-believed",
    file: "totem/plausible.ts",
    from: "return seq - c.ringSeqSeen <= RING_JUMP_MAX && seq < 2 * RING_SEQ_MAX;",
    to: "return true;",
    kinds: ["malformed-packets"],
    faults: 1,
    packets: true,
  },
];

if (import.meta.main) {
  const names = process.argv.slice(2);
  for (const bug of BUGS.filter(({ name }) => names.length === 0 || names.includes(name))) {
    const { found, output } = hunt(bug);
    const first = /^seed .*/m.exec(output)?.[0] ?? output.slice(-300);
    console.log(`${found ? "found " : "MISSED"} ${bug.name} (${bug.file}): ${first}`);
  }
}
