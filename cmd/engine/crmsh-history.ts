/**
 * crmsh's `crm history` finds transitions in the journal, by the names and wording of Pacemaker's daemons,
 * and reads their inputs only as bzip2. Where crmsh is installed, the engine provides both.
 */

import { existsSync } from "node:fs";
import { DAEMON_FACILITY, printable, syslogFacility } from "../../internal/foundations/base/mod.ts";
import type { ClusterEvent } from "../../internal/foundations/events/mod.ts";
import type { Log } from "../../internal/foundations/ports/mod.ts";
import { syslog } from "../../internal/host/daemon/mod.ts";
import { underRoot } from "../../internal/host/os/mod.ts";

const NOTICE = 5;
const LONGEST_LINE = 1024;

type Send = (program: string, text: string) => void;

export function isCrmshInstalled(): boolean {
  return ["/usr/sbin/crm", "/usr/bin/crm"].some((path) => existsSync(underRoot(path)));
}

export class CrmshHistory {
  readonly #send: Send;
  /** The last transition, if its input has a copy for crmsh. */
  #current: { run: number; copy: string } | null = null;
  /** It has begun actions, and its end has not been told. */
  #isOpen = false;

  constructor(send: Send) {
    this.#send = send;
  }

  /** `facility` is the value of PCMK_logfacility. */
  static toSyslog(facility = ""): CrmshHistory {
    const number = syslogFacility(facility) ?? DAEMON_FACILITY;
    return new CrmshHistory((program, text) => {
      if (facility !== "none")
        syslog(program, number, NOTICE, `notice: ${printable(text, LONGEST_LINE)}`);
    });
  }

  /** `copy` is the path of the input as bzip2; null turns the lines off until the next transition. */
  calculated(run: number, copy: string | null, hasActions: boolean): void {
    // crmsh takes it for granted that transitions do not overlap.
    if (this.#isOpen) this.#ended(0, 0, "Stopped");
    this.#current = copy === null ? null : { run, copy };
    if (copy === null) return;
    this.#send("pacemaker-schedulerd", `Calculated transition ${run}, saving inputs in ${copy}`);
    // The controller does not log the end of an empty transition, and crmsh would call it unfinished.
    if (!hasActions) this.#ended(0, 0, "Complete");
  }

  /** The same log, which also passes on the controller's lines about the current transition. */
  following(log: Log): Log {
    return {
      write: (level, message, event) => {
        log.write(level, message, event);
        if (this.#current !== null && event !== undefined) this.#passOn(event);
      },
    };
  }

  #passOn(event: ClusterEvent): void {
    if (event.kind === "action-initiated") {
      this.#isOpen ||= event.run === this.#current?.run;
      this.#send(
        "pacemaker-controld",
        `Initiating ${event.task} operation ${event.key} on ${event.node}`,
      );
    }
    if (event.kind === "transition-ended" && event.run === this.#current?.run)
      this.#ended(
        event.done,
        event.total - event.done,
        event.outcome === "Complete" ? "Complete" : "Stopped",
      );
  }

  #ended(complete: number, incomplete: number, outcome: string): void {
    this.#isOpen = false;
    if (this.#current === null) return;
    const { run, copy } = this.#current;
    const details = `Complete=${complete}, Incomplete=${incomplete}, Source=${copy}`;
    this.#send("pacemaker-controld", `Transition ${run} (${details}): ${outcome}`);
  }
}
