import { localDate, newMistakes, propertiesAt, whyInvalid } from "../../../foundations/cib/mod.ts";
import type { Element } from "../../../foundations/xml/mod.ts";
import { checkSchemaBooleans } from "../checks/schema-booleans.ts";
import { parseSchemaVersion } from "../cib/version.ts";
import { lostFencing } from "../stonith/lost-fencing.ts";
import { CompletedSteps } from "./completed-steps.ts";
import type { PcsEnvironment, Simulation, ToolResult } from "./environment.ts";
import { localNow } from "./local-time.ts";
import { Options } from "./options.ts";
import { Exit, error, info, LibraryError, Reporter } from "./report.ts";
import { joinLines } from "./text.ts";
import { touchedResources, waitCommand } from "./waiting.ts";

/** A schema version such as 3.7, as [major, minor]. */
export type SchemaVersion = readonly [number, number];

/** The completed step of a command that has stored what it was asked to. */
export const CIB_STORED = "the requested change was stored in the CIB";

/** What one call of pcs works with: the CIB read once, what was said and printed so far. */
export class PcsContext {
  readonly env: PcsEnvironment;
  readonly report: Reporter;
  readonly options: Options;
  readonly completed: CompletedSteps;
  private readonly writeOut: (text: string) => void;
  private readonly writeErr: (text: string) => void;
  private source: Element | null = null;
  private working: Element | null = null;
  private first: Element | null = null;
  private readonly words: readonly string[];
  private upgradeReported = false;

  constructor(
    env: PcsEnvironment,
    options: Options,
    writeOut: (text: string) => void,
    writeErr: (text: string) => void,
    words: readonly string[] = [],
  ) {
    this.words = words;
    this.env = env;
    this.options = options;
    this.writeOut = writeOut;
    this.writeErr = writeErr;
    this.report = new Reporter((line) => writeErr(`${line}\n`));
    this.completed = new CompletedSteps(this.dryRun ? undefined : env.sayOnInterrupt);
  }

  /** The verb is only tried out: it works on a copy of the cluster, where no daemon starts. */
  get dryRun(): boolean {
    return this.options.has("--dry-run");
  }

  /** Prints lines on standard output; none prints nothing. */
  print(...lines: string[]): void {
    if (lines.length > 0) this.writeOut(`${lines.join("\n")}\n`);
  }

  /** Prints text on standard output as it is. */
  write(text: string): void {
    this.writeOut(text);
  }

  /** Prints text on standard error as it is. */
  writeError(text: string): void {
    this.writeErr(text);
  }

  /** Ends the program with an error message, as the older verbs do. */
  die(text: string, code = 1): never {
    this.writeErr(`Error: ${text}\n`);
    throw new Exit(code);
  }

  /**
   * The CIB, to be read and changed in place; {@link pushCib} stores it. With a version, the CIB is
   * upgraded when its schema is older; failing to reach the version is an error unless `nice`.
   */
  async cib(
    minimal: SchemaVersion | null = null,
    nice: SchemaVersion | null = null,
  ): Promise<Element> {
    if (this.working === null) {
      const read = await this.env.cib.read();
      if (!read.ok) throw new LibraryError(error(read.error));
      this.adopt(read.value);
    }
    if (nice !== null) await this.upgradeTo(nice, false);
    if (minimal !== null) await this.upgradeTo(minimal, true);
    return this.working!;
  }

  private adopt(cib: Element): void {
    this.source = cib;
    this.first ??= cib;
    this.working = cib.clone();
  }

  private async upgradeTo(version: SchemaVersion, mandatory: boolean): Promise<void> {
    const before = parseSchemaVersion(this.working!);
    if (compareVersions(before, version) >= 0) return;
    const upgraded = await this.env.cib.upgrade();
    if (!upgraded.ok) {
      throw new LibraryError(
        error(`Upgrading of CIB to the latest schema failed: ${upgraded.error}`),
      );
    }
    const after = parseSchemaVersion(upgraded.value);
    if (compareVersions(after, version) < 0 && mandatory) {
      throw new LibraryError(
        error(
          `Unable to upgrade CIB to required schema version ${version.join(".")} or higher. ` +
            `Current version is ${after.join(".")}. Newer version of pacemaker is needed.`,
        ),
      );
    }
    if (compareVersions(after, before) <= 0) return;
    this.adopt(upgraded.value);
    if (!this.upgradeReported) {
      this.report.add(info("CIB has been upgraded to the latest schema version."));
    }
    this.upgradeReported = true;
  }

  /**
   * Stores the CIB as the verb left it; the next {@link cib} reads it afresh. A refusal ends the
   * program.
   */
  async pushCib(waitSeconds = -1, lastLine = "\n"): Promise<void> {
    this.requireWaitable(waitSeconds);
    await this.storeCib(lastLine);
    this.completed.add(CIB_STORED);
    if (this.env.cib.live) await this.waitForIdle(waitSeconds);
  }

  /**
   * Stores the CIB as a preparation for `steps`. If they fail, `takeBack` removes the preparation from
   * the CIB as it is by then. `change` tells the user what remains if pcs is interrupted, or if that
   * cannot be stored.
   */
  async pushCibDuring(
    change: string,
    steps: () => Promise<void>,
    takeBack: (cib: Element) => void,
  ): Promise<void> {
    await this.storeCib("\n", true);
    this.completed.add(change);
    try {
      await steps();
      this.completed.remove(change);
    } catch (failure) {
      this.forgetCib();
      const now = await this.env.cib.read();
      if (!now.ok) throw failure;
      const restored = now.value.clone();
      takeBack(restored);
      if ((await this.env.cib.write(now.value, restored)).ok) this.completed.remove(change);
      throw failure;
    }
  }

  private async storeCib(lastLine: string, isTemporary = false): Promise<void> {
    const [before, after] = [this.source, this.working];
    if (before === null || after === null) throw new Error("no CIB was read that could be stored");
    const written = await this.env.cib.write(before, after, { isTemporary });
    if (!written.ok) {
      const booleans = whyInvalid(before) === null ? checkSchemaBooleans(after) : [];
      if (booleans.length > 0) throw new LibraryError(booleans);
      const fault = this.addsOwnAdvice && whyInvalid(before) === null ? whyInvalid(after) : null;
      const hint = fault === null ? "" : `Hint: ${fault}`;
      throw new LibraryError(error(`Unable to update cib\n${written.error}${hint}${lastLine}`));
    }
    for (const text of newMistakes(before, after)) this.report.warning(text);
    this.report.all(lostFencing(before, after, localNow(this.env), this.addsOwnAdvice));
    if (
      this.env.cib.live &&
      propertiesAt(after, localDate(localNow(this.env))).get("watchdog-lease")
    ) {
      // Only these clusters pay for loading the scheduler.
      const { newResets } = await import("../stonith/new-resets.ts");
      this.report.all(newResets(before, after, localNow(this.env)));
    }
    this.forgetCib();
    this.upgradeReported = false;
  }

  /** Has the next {@link cib} read it afresh: what was changed in it and not stored is gone. */
  forgetCib(): void {
    this.source = null;
    this.working = null;
  }

  /** Stores the CIB as the older verbs do: a refusal is told with one line break less. */
  pushCibPlainly(): Promise<void> {
    return this.pushCib(-1, "");
  }

  /** Whether a cluster acts on this CIB: only then do resources stop, and machines are changed to fit. */
  get cibIsInEffect(): boolean {
    return this.env.cib.live && this.env.cib.standIn !== true;
  }

  /** Programs that edit a file get the original's errors and warnings, without muster's hints. */
  get addsOwnAdvice(): boolean {
    return this.env.cib.live || this.env.user.atTerminal;
  }

  /** Refuses `-f`. */
  requireLive(): void {
    if (!this.env.cib.live) throw new LibraryError(error("This command does not support '-f'"));
  }

  /** What the cluster would do with the CIB as the verb has it now. */
  async simulate(): Promise<Simulation> {
    const { printXml } = await import("../../../foundations/xml/mod.ts");
    const run = await this.env.simulate(printXml(this.working!));
    if (run.ok) return run.value;
    throw new LibraryError(
      error(`Unable to simulate changes in CIB${run.error === "" ? "" : `: ${run.error}`}`),
    );
  }

  /** Refuses `--wait` on a file. */
  requireWaitable(waitSeconds: number): void {
    if (waitSeconds >= 0 && !this.env.cib.live) {
      throw new LibraryError(error("Cannot use '-f' together with '--wait'"));
    }
  }

  /** Waits for what this command has touched. One that has read no CIB, such as `status wait`, waits for everything. */
  async awaitRest(seconds: number): Promise<ToolResult> {
    const only = this.first && (await touchedResources(this.env, this.first, this.words));
    return this.env.tool(waitCommand(seconds, only ?? null));
  }

  /** Waits until the cluster has nothing left to do; 0 for as long as it takes, below 0 not at all. */
  async waitForIdle(seconds: number): Promise<void> {
    if (seconds < 0) return;
    const limit = seconds > 0 ? ` (timeout: ${seconds} second${seconds === 1 ? "" : "s"})` : "";
    this.report.info(`Waiting for the cluster to apply configuration changes${limit}...`);
    const result = await this.awaitRest(seconds);
    if (result.code === 0) return;
    const said = joinLines([result.stderr, result.stdout]);
    throw new LibraryError(error(result.code === 124 ? `waiting timeout\n\n${said}` : said));
  }
}

/** For checks that are used outside a verb: it has no options and prints nothing. */
export function quietContext(env: PcsEnvironment): PcsContext {
  const ignore = (): void => {};
  return new PcsContext(env, new Options(new Map()), ignore, ignore);
}

export function compareVersions(a: SchemaVersion, b: SchemaVersion): number {
  return a[0] - b[0] || a[1] - b[1];
}
