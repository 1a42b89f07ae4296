/**
 * crmsh's `crm history` finds transitions in the journal, by the names and wording of Pacemaker's daemons,
 * and reads their inputs only as bzip2. Where crmsh is installed, the engine provides both.
 */
import { existsSync } from "node:fs";
import { DAEMON_FACILITY, printable, syslogFacility } from "../../internal/base/mod.ts";
import { syslog } from "../../internal/host/daemon/mod.ts";
import { underRoot } from "../../internal/host/os/mod.ts";
import type { Log } from "../../internal/ports/mod.ts";

const NOTICE = 5;
const LONGEST_LINE = 1024;
const ENDED = /^Transition (\d+) \(Complete=(\d+), Failed=\d+, Total=(\d+)\): (\w+)/;

type Send = (program: string, text: string) => void;

export function isCrmshInstalled(): boolean {
  return ["/usr/sbin/crm", "/usr/bin/crm"].some((path) => existsSync(underRoot(path)));
}

export class CrmshHistory {
  readonly #send: Send;
  /** The last transition, if its input has a copy for crmsh. */
  #current: { run: number; copy: string } | null = null;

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
    this.#current = copy === null ? null : { run, copy };
    if (copy === null) return;
    this.#send("pacemaker-schedulerd", `Calculated transition ${run}, saving inputs in ${copy}`);
    // The controller does not log the end of an empty transition, and crmsh would call it unfinished.
    if (!hasActions) this.#ended(0, 0, "Complete");
  }

  /** The same log, which also passes on the controller's lines about the current transition. */
  following(log: Log): Log {
    return {
      write: (level, message) => {
        log.write(level, message);
        if (this.#current !== null) this.#passOn(message);
      },
    };
  }

  #passOn(message: string): void {
    if (message.startsWith("Initiating ")) this.#send("pacemaker-controld", message);
    const [, run, done, total, outcome] = ENDED.exec(message) ?? [];
    if (outcome !== undefined && Number(run) === this.#current?.run)
      this.#ended(Number(done), Number(total) - Number(done), outcome);
  }

  #ended(complete: number, incomplete: number, outcome: string): void {
    if (this.#current === null) return;
    const { run, copy } = this.#current;
    const details = `Complete=${complete}, Incomplete=${incomplete}, Source=${copy}`;
    this.#send("pacemaker-controld", `Transition ${run} (${details}): ${outcome}`);
  }
}
