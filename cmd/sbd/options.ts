/** The command line of `sbd`. Options win over the environment, and that over /etc/default/sbd. */
import { hostname } from "node:os";
import { getopt, type Option } from "../../internal/command-support/corosync/mod.ts";
import {
  DEFAULT_IO_TIMEOUT,
  devicesProblem,
  nodeNameProblem,
  readSettings,
  type SbdVariables,
  splitDevices,
  type Timeouts,
  type WatcherSettings,
} from "../../internal/engine/sbd/mod.ts";
import { err, ok, type Result } from "../../internal/foundations/base/mod.ts";
import { givenMachineName, Paths, readDefaults } from "../../internal/host/os/mod.ts";

export const USAGE = `Usage: sbd [options] COMMAND

Fencing through shared disks and a watchdog. See 'muster help sbd'.

Commands:
  create                Erase the disks and prepare them for SBD
  list                  Show each node's slot and message
  dump                  Show the disks' headers
  allocate NODE         Give a node a slot
  message NODE MESSAGE  Send test, reset, off, crashdump, exit or clear; LOCAL is this node
  ping NODE             Find out whether a node's watcher reads its mailbox
  status                Show the watcher on this node and its disks (--json for programs)
  query-watchdog        List the watchdog devices, without arming any
  test-watchdog         Let the watchdog reset this machine
  watch                 Run the watcher; the units sbd and sbd_remote do that

Options:
  -d DEVICE   A shared disk, up to three times (default: SBD_DEVICE)
  -n NODE     This node's name (default: that in SBD_OPTS, else the host name)
  -I N        Seconds that a disk may take to answer (3)
  -w DEVICE   The watchdog device (/dev/watchdog)
  -v          Log more
  -h          Show this text

Options of create, in seconds:
  -1 N        Watchdog timeout (5); also for watch without disks, and for test-watchdog
  -2 N        Wait after taking a slot (2)
  -3 N        Interval at which the mailbox is read (1)
  -4 N        msgwait, the wait after a poison pill (twice the watchdog timeout, at least 10)

Options of watch:
  -f          Stay in the foreground
  -p FILE     Write the process id to this file
  -S 0|1      1: do not start while a poison pill is in the mailbox
  -s N        Seconds to wait for the disks at the start (120)
  -r ACTION   What a timeout does: reboot, off or crashdump, and flush or noflush
  -C N        Watchdog timeout during a crash dump (0: none)
  -5 N        Report a disk that takes longer than N seconds (0: never)
  -P, -c      Keep the node running without its disks while it has quorum; give it twice to turn this off
  -z          Reset the node if it loses either its disks or quorum
  -W          Use the watchdog; give it twice to run without one
  -T          Leave the watchdog's timeout as it is
  -R          No real-time priority
  -Z          For tests: crash dump instead of a reset; twice: only log and exit
  -t N, -F N  Without effect: a lost disk is tried again every second
`;

const LETTERS = "1:2:3:4:5:C:DF:I:PRS:TWZcd:fhjn:p:r:s:t:vw:z";
const LONG = { help: "h", json: "j" };
const NUMBERS = "12345CFISst";
const LARGEST_NUMBER = 2 ** 31 - 1;
const TIMEOUT_LETTERS = { watchdog: "1", allocate: "2", loop: "3", msgwait: "4" } as const;

export class SbdOptions {
  /** The command and its arguments. */
  readonly words: string[];
  readonly variables: SbdVariables;
  readonly #options: Option[];

  private constructor(options: Option[], words: string[]) {
    this.#options = options;
    this.words = words;
    this.variables = { ...readDefaults(Paths.sbdDefaults), ...process.env };
  }

  static parse(argv: string[]): Result<SbdOptions> {
    const parsed = getopt("sbd", argv, LETTERS, LONG);
    if (!parsed.ok) return err(parsed.message.trimEnd());
    for (const { letter, argument } of parsed.options) {
      const isNumber = /^\d+$/.test(argument) && Number(argument) <= LARGEST_NUMBER;
      if (NUMBERS.includes(letter) && !isNumber)
        return err(`Option -${letter} takes a whole number, not '${argument}'.`);
    }
    const options = new SbdOptions(parsed.options, parsed.rest);
    const problem = devicesProblem(options.devices) ?? nodeNameProblem(options.node);
    return problem === null ? ok(options) : err(problem);
  }

  count(letter: string): number {
    return this.#options.filter((option) => option.letter === letter).length;
  }

  text(letter: string): string | undefined {
    return this.#options.findLast((option) => option.letter === letter)?.argument;
  }

  number(letter: string): number | undefined {
    const text = this.text(letter);
    return text === undefined ? undefined : Number(text);
  }

  get devices(): string[] {
    const given = this.#options.filter(({ letter }) => letter === "d");
    const text = given.map(({ argument }) => argument).join(";");
    return splitDevices(given.length > 0 ? text : this.variables["SBD_DEVICE"]);
  }

  get node(): string {
    const configured = this.#configured("n");
    return this.text("n") ?? configured ?? (givenMachineName() ?? hostname()).toLowerCase();
  }

  get ioTimeout(): number {
    return this.number("I") || Number(this.#configured("I")) || DEFAULT_IO_TIMEOUT;
  }

  get timeouts(): Partial<Timeouts> {
    const given = Object.entries(TIMEOUT_LETTERS).filter(([, letter]) => this.count(letter) > 0);
    return Object.fromEntries(given.map(([name, letter]) => [name, this.number(letter)]));
  }

  watcherSettings(): Result<WatcherSettings> {
    const overrides = {
      SBD_WATCHDOG_DEV: this.text("w"),
      SBD_WATCHDOG_TIMEOUT: this.text("1"),
      SBD_TIMEOUT_ACTION: this.text("r"),
      SBD_STARTMODE: this.text("S"),
      SBD_WATCHDOG: this.#toggle("W"),
      SBD_PACEMAKER: this.#toggle("P") ?? this.#toggle("c"),
    };
    const given = Object.entries(overrides).filter(([, value]) => value !== undefined);
    const read = readSettings({ ...this.variables, ...Object.fromEntries(given) }, this.node);
    if (!read.ok) return read;
    return ok({
      ...read.value,
      disks: this.devices,
      keepDeviceTimeout: this.count("T") > 0,
      needs: this.count("z") > 0 ? "both" : read.value.needs,
      startTimeout: this.number("s") ?? read.value.startTimeout,
      ioTimeout: this.ioTimeout,
      slowAfter: this.number("5") ?? null,
    });
  }

  /** Once turns it on, twice off. */
  #toggle(letter: string): "yes" | "no" | undefined {
    if (this.count(letter) === 0) return undefined;
    return this.count(letter) % 2 === 1 ? "yes" : "no";
  }

  /** An option of SBD_OPTS, which the unit passes to the watcher but nobody to the other commands. */
  #configured(letter: string): string | undefined {
    const words = this.variables["SBD_OPTS"]?.match(/\S+/g) ?? [];
    const { options } = getopt("sbd", words, LETTERS, LONG);
    return options.findLast((option) => option.letter === letter)?.argument;
  }
}
