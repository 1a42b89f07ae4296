import { spawn } from "node:child_process";
import { cibPath } from "../../../internal/command-support/crm/mod.ts";
import { execStatusText, exitText, unhidden } from "../../../internal/foundations/base/mod.ts";
import { type Element, parseXml } from "../../../internal/foundations/xml/mod.ts";
import type { FenceEvent } from "../../../internal/reports/crm-output/mod.ts";
import type { Snapshot } from "./source.ts";

const DONE = "0";
const NOT_RUNNING = "7";

/** What an external agent is told of. */
export interface Notice {
  node: string;
  resource: string;
  task: string;
  description: string;
  rc: string;
  targetRc: string;
  status: string;
}

/** Runs a program for each operation (and fencing, if asked). */
export class ExternalAgent {
  readonly #program: string;
  readonly #recipient: string | null;
  readonly #watchFencing: boolean;
  #seen: Map<string, string> | null = null;
  #fenced: Set<string> | null = null;

  constructor(program: string, recipient: string | null, watchFencing: boolean) {
    this.#program = program;
    this.#recipient = recipient;
    this.#watchFencing = watchFencing;
  }

  /** The first look only remembers what there is. */
  look(snapshot: Snapshot): void {
    if (this.#watchFencing) this.#reportFencing(snapshot.fencing ?? []);
    if (cibPath() === null) return;
    const { notices, seen } = newOperations(snapshot.cib, this.#seen);
    this.#seen = seen;
    for (const notice of notices) this.#run(notice);
  }

  /** A running cluster tells each change: between two looks a start would hide the stop before it. */
  patched(xml: string): void {
    const patch = parseXml(xml);
    if (!patch.ok) return;
    for (const notice of noticesOf(patch.value.descendants("lrm_rsc_op"))) this.#run(notice);
  }

  #reportFencing(events: readonly FenceEvent[]): void {
    const done = events.filter((event) => event.state !== "pending");
    const name = (event: FenceEvent) =>
      [event.target, event.action, event.origin, event.completedMs].join("\0");
    for (const event of done) {
      if (this.#fenced === null || this.#fenced.has(name(event))) continue;
      const result = event.state === "success" ? "OK" : (event.exitReason ?? "failed");
      this.#run({
        node: event.target,
        resource: "",
        task: "st_notify_fence",
        description: `Operation ${event.action} requested by ${event.origin} for peer ${event.target}: ${result}`,
        rc: event.state === "success" ? "0" : "1",
        targetRc: "0",
        status: "0",
      });
    }
    this.#fenced = new Set(done.map(name));
  }

  #run(notice: Notice): void {
    const env: Record<string, string> = {
      CRM_notify_node: notice.node,
      CRM_notify_rsc: notice.resource,
      CRM_notify_task: notice.task,
      CRM_notify_desc: notice.description,
      CRM_notify_rc: notice.rc,
      CRM_notify_target_rc: notice.targetRc,
      CRM_notify_status: notice.status,
    };
    if (this.#recipient !== null) env["CRM_notify_recipient"] = this.#recipient;
    const child = spawn(this.#program, [], {
      env: { ...unhidden(process.env), ...env },
      stdio: "ignore",
    });
    // A program that cannot be started must not end the watch.
    child.on("error", () => {});
  }
}

/** Operations that `before` does not have; all operations by place and content. */
export function newOperations(
  cib: Element,
  before: ReadonlyMap<string, string> | null,
): { notices: Notice[]; seen: Map<string, string> } {
  const seen = new Map<string, string>();
  const changed: Element[] = [];
  for (const op of cib.first("status")?.descendants("lrm_rsc_op") ?? []) {
    const place = `${op.ancestor("node_state")?.id} ${op.id}`;
    const content = `${op.get("call-id")} ${op.get("transition-magic")}`;
    seen.set(place, content);
    if (before !== null && before.get(place) !== content) changed.push(op);
  }
  return { notices: noticesOf(changed), seen };
}

/** A probe that finds nothing is no news. A failure may stand twice, and is told once. */
export function noticesOf(entries: Element[]): Notice[] {
  const news = entries
    .map(noticeOf)
    .filter(({ description, rc }) => description !== "OK" || rc !== NOT_RUNNING);
  return [...new Map(news.map((notice) => [JSON.stringify(notice), notice])).values()];
}

function noticeOf(op: Element): Notice {
  const task = op.get("operation") ?? "";
  const key = op.get("operation_key") ?? op.id;
  const rc = op.get("rc-code") ?? "0";
  const targetRc = op.get("transition-key")?.split(":")[2] ?? rc;
  const status = op.get("op-status") ?? DONE;
  const outcome = rc === targetRc ? "OK" : exitText(Number(rc));
  return {
    node: op.get("on_node") ?? op.ancestor("node_state")?.get("uname") ?? "",
    resource: op.ancestor("lrm_resource")?.id ?? key.slice(0, key.lastIndexOf(`_${task}_`)),
    task,
    description: status === DONE ? outcome : execStatusText(Number(status)),
    rc,
    targetRc,
    status,
  };
}
