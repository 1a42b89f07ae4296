import { existsSync, fsyncSync, linkSync, lstatSync, renameSync, rmSync } from "node:fs";
import { join } from "node:path";
import { type Baseline, type Lineage, NO_LINEAGE, type StoredCib } from "../../engine/node/mod.ts";
import { Limits } from "../../foundations/base/mod.ts";
import { diskDigest, spelledDiskDigest } from "../../foundations/cib/mod.ts";
import { decodeXml, Element, parseXml, printXml } from "../../foundations/xml/mod.ts";
import { disk } from "../files/disk.ts";
import {
  createClusterFile,
  inClusterFolder,
  NotRegularError,
  type PathIn,
  readCounter,
  readRegular,
  removeQuickly,
  writeCounter,
} from "../files/regular-file.ts";
import {
  LINEAGE_AFTER_CIB,
  LINEAGE_BEFORE_CIB,
  lineageTexts,
  readLineage,
} from "./lineage-files.ts";

const FILE = "cib.xml";
const SIGNATURE = "cib.xml.sig";
/** Digest of the content that is being put in place; stays only when power fails in between. */
const NEXT_SIGNATURE = "cib.xml.sig.next";
/** Number of the next backup. */
const LAST = "cib.last";
/**
 * Baselines of copies that were changed without quorum: `DIGEST ADMIN_EPOCH EPOCH`, a line each. A copy that
 * is not in it, one that was edited by hand for instance, is its own baseline.
 */
const BASELINES = "cib.grounds";

/** Discarded copies do not rotate with the numbered backups, so they have a limit of their own. */
const MOST_DISCARDED = 10;

export interface LoadedCib {
  cib: Element;
  /** What the CIB stands on; null: on itself. */
  baseline: Baseline | null;
  lineage: Lineage;
  /** What an administrator must know, most important first. */
  remarks: { level: "error" | "warning" | "notice"; message: string }[];
}

/** A CIB as it goes to disk, and to the thread that puts it there. */
export interface CibText {
  text: string;
  digest: string;
  baseline: Baseline | null;
  lineage: Lineage;
  discarded: { checkpoint: string; text: string } | null;
}

export function cibText({ cib, baseline, lineage, discarded }: StoredCib): CibText {
  const print = (element: Element): string => printXml(element, { pretty: true });
  return {
    text: print(cib),
    digest: diskDigest(cib),
    baseline,
    lineage,
    discarded: discarded && { checkpoint: discarded.checkpoint, text: print(discarded.cib) },
  };
}

/** The CIB's folder: cib.xml with its digest, and numbered backups of what was there before. */
export class CibStorage {
  #folder: string;

  constructor(folder: string) {
    this.#folder = folder;
  }

  /**
   * Reads the CIB. A damaged one is moved aside, and the newest backup that is whole is taken; with
   * none, an empty CIB. Never throws for what is in the files.
   */
  load(): LoadedCib {
    const remarks: LoadedCib["remarks"] = [];
    const found = this.#read(FILE, [SIGNATURE, NEXT_SIGNATURE]);
    if (found.state === "good") {
      const lineage = readLineage((name) => readText(this.#path(name)));
      return { cib: found.cib, baseline: this.#baselineOf(found), lineage, remarks };
    }
    if (found.state === "bad") {
      const kept = this.#keepBad();
      const message = `${join(this.#folder, FILE)} is damaged (${found.reason}); kept as ${kept}`;
      remarks.push({ level: "error", message });
    }
    for (const name of this.#backups()) {
      const backup = this.#read(name, [`${name}.sig`]);
      if (backup.state === "bad") {
        const message = `Backup ${name} is damaged (${backup.reason})`;
        remarks.push({ level: "warning", message });
      }
      if (backup.state !== "good") continue;
      const { cib } = backup;
      const version = `${cib.get("admin_epoch")}.${cib.get("epoch")}`;
      const message = `Continuing with backup ${name}, version ${version}`;
      remarks.push({ level: found.state === "bad" ? "error" : "warning", message });
      return { cib, baseline: this.#baselineOf(backup), lineage: NO_LINEAGE, remarks };
    }
    if (found.state === "bad") {
      const message = "No backup is usable: starting with an empty configuration";
      remarks.push({ level: "error", message });
    }
    return { cib: emptyCib(), baseline: null, lineage: NO_LINEAGE, remarks };
  }

  /** Puts a CIB in place; when this returns it survives loss of power. Throws when it does not. */
  save(cib: Element, baseline: Baseline | null): void {
    this.write(cibText({ cib, baseline, lineage: NO_LINEAGE, discarded: null }));
  }

  /** The part of {@link save} that waits for the disk. */
  write({ text, digest, baseline, lineage, discarded }: CibText): void {
    const texts = lineageTexts(lineage);
    inClusterFolder(this.#folder, (at, folder) => {
      // Both exist before either is synced, so that the file system commits once.
      const signature = writeAside(at, SIGNATURE, digest, () => writeAside(at, FILE, text));
      keepBaseline(at, digest, baseline);
      if (discarded !== null) keepDiscarded(at, discarded, disk.list(this.#folder));
      replaceLineage(at, LINEAGE_BEFORE_CIB, texts);
      // Only now: attempts that fail must not use up the older configurations.
      backUp(at);
      // At any moment one of the two signatures fits the file that is in place.
      renameSync(signature, at(NEXT_SIGNATURE));
      renameSync(at(aside(FILE)), at(FILE));
      renameSync(at(NEXT_SIGNATURE), at(SIGNATURE));
      replaceLineage(at, LINEAGE_AFTER_CIB, texts);
      fsyncSync(folder);
    });
  }

  #baselineOf({ digest }: { digest: string }): Baseline | null {
    const line = readBaselines(this.#path(BASELINES)).find((each) => each.startsWith(`${digest} `));
    const [adminEpoch, epoch] = line?.split(" ").slice(1).map(Number) ?? [];
    return adminEpoch === undefined || epoch === undefined ? null : [adminEpoch, epoch];
  }

  #path(name: string): string {
    return join(this.#folder, name);
  }

  /** Names of the backups, newest first. */
  #backups(): string[] {
    const next = readCounter(this.#path(LAST)) % Limits.cibBackups;
    const age = (name: string): number => {
      const number = Number.parseInt(name.slice(4), 10);
      return (next - 1 - number + 2 * Limits.cibBackups) % Limits.cibBackups;
    };
    const names = disk.list(this.#folder).filter((name) => /^cib-\d+\.raw$/.test(name));
    return names.sort((a, b) => age(a) - age(b));
  }

  #read(
    name: string,
    signatures: string[],
  ):
    | { state: "good"; cib: Element; digest: string }
    | { state: "bad"; reason: string }
    | { state: "missing" } {
    const bytes = readBytes(this.#path(name));
    if (bytes === null) return { state: "missing" };
    const text = decodeXml(bytes);
    if (!text.ok) return { state: "bad", reason: text.error };
    const parsed = parseXml(text.value, { dropText: true });
    if (!parsed.ok) return { state: "bad", reason: parsed.error.message };
    const cib = parsed.value;
    if (cib.name !== "cib") return { state: "bad", reason: `<${cib.name}> is not a CIB` };
    const expected = signatures
      .map((signature) => readText(this.#path(signature)))
      .filter((sum) => sum !== null)
      .map((sum) => sum.trim());
    // As the original: a CIB without a digest beside it was put there by hand, and is taken.
    const digest = diskDigest(cib);
    const fits = (sum: string): boolean => sum === digest || sum === spelledDiskDigest(text.value);
    if (expected.length > 0 && !expected.some(fits)) {
      return { state: "bad", reason: "its digest does not match" };
    }
    if (cib.first("status") === null) cib.append(new Element("status"));
    return { state: "good", cib, digest };
  }

  #keepBad(): string {
    let number = 0;
    while (existsSync(this.#path(`cib.auto.${number}`))) number += 1;
    const kept = this.#path(`cib.auto.${number}`);
    renameSync(this.#path(FILE), kept);
    rmSync(this.#path(SIGNATURE), { force: true });
    rmSync(this.#path(NEXT_SIGNATURE), { force: true });
    return kept;
  }
}

/** Always under the same name, so that attempts that were cut short leave no more than one behind. */
function aside(name: string): string {
  return `.${name}.new`;
}

function writeAside(at: PathIn, name: string, content: string, beforeSync?: () => void): string {
  const path = at(aside(name));
  createClusterFile(path, content, 0o600, (fd) => {
    beforeSync?.();
    fsyncSync(fd);
  });
  return path;
}

/** Before the copy is in place; what is said of those before it, backups among them, stays. */
function keepBaseline(at: PathIn, digest: string, baseline: Baseline | null): void {
  const before = readBaselines(at(BASELINES));
  const others = before.filter((line) => !line.startsWith(`${digest} `));
  if (baseline === null && others.length === before.length) return;
  const added = baseline === null ? [] : [`${digest} ${baseline.join(" ")}`];
  const lines = [...others, ...added].slice(-Limits.cibBackups);
  renameSync(writeAside(at, BASELINES, lines.map((line) => `${line}\n`).join("")), at(BASELINES));
}

/** Most writes change nothing here, and most clusters never need the record of fenced nodes. */
function replaceLineage<Name extends string>(
  at: PathIn,
  name: Name,
  texts: Record<Name, string>,
): void {
  const empty: Record<string, string> = lineageTexts(NO_LINEAGE);
  const present = existsSync(at(name)) ? readText(at(name)) : empty[name];
  if (present !== texts[name]) renameSync(writeAside(at, name, texts[name]), at(name));
}

/** `present`: the names in the folder. */
function keepDiscarded(
  at: PathIn,
  { checkpoint, text }: NonNullable<CibText["discarded"]>,
  present: string[],
): void {
  renameSync(writeAside(at, "cib.discarded", text), at(`cib-${checkpoint}.raw`));
  const newestFirst = present
    .filter((name) => /^cib-discarded-.*\.raw$/.test(name) && name !== `cib-${checkpoint}.raw`)
    .sort((a, b) => lstatSync(at(b)).mtimeMs - lstatSync(at(a)).mtimeMs);
  for (const name of newestFirst.slice(MOST_DISCARDED - 1)) rmSync(at(name), { force: true });
}

function readBaselines(path: string): string[] {
  // Most clusters have none, and an exception at each write costs time.
  if (!existsSync(path)) return [];
  return (readText(path) ?? "").split("\n").filter((line) => /^\w+ \d+ \d+$/.test(line));
}

/** The file that is about to be replaced gets a second name, which costs no copy. */
function backUp(at: PathIn): void {
  const number = readCounter(at(LAST)) % Limits.cibBackups;
  const previous = (number + Limits.cibBackups - 1) % Limits.cibBackups;
  const inode = (name: string) => lstatSync(at(name), { throwIfNoEntry: false })?.ino;
  const present = inode(FILE);
  if (present === undefined || present === inode(`cib-${previous}.raw`)) return;
  const name = `cib-${number}.raw`;
  try {
    for (const old of [name, `${name}.sig`]) removeQuickly(at(old));
    linkSync(at(FILE), at(name));
    writeCounter(at(LAST), (number + 1) % Limits.cibBackups);
    linkSync(at(SIGNATURE), at(`${name}.sig`));
  } catch {
    // A backup less must not keep the new configuration from being written.
  }
}

function readText(path: string): string | null {
  const bytes = readBytes(path);
  return bytes === null ? null : new TextDecoder().decode(bytes);
}

/** Null when nothing has that name; empty for what is no regular file. */
function readBytes(path: string): Uint8Array | null {
  try {
    return readRegular(path);
  } catch (error) {
    if (error instanceof NotRegularError) return new Uint8Array();
    if ((error as NodeJS.ErrnoException).code === "ENOENT") return null;
    throw error;
  }
}

/** The CIB of a cluster that was never configured. */
export function emptyCib(): Element {
  const sections = ["crm_config", "nodes", "resources", "constraints"];
  return new Element(
    "cib",
    {
      crm_feature_set: "3.20.0",
      "validate-with": "pacemaker-4.0",
      epoch: "0",
      num_updates: "0",
      admin_epoch: "0",
    },
    [
      new Element(
        "configuration",
        {},
        sections.map((name) => new Element(name)),
      ),
      new Element("status"),
    ],
  );
}
