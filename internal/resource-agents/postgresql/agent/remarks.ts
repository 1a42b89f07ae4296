/** What the status is told about a server that works. */
import { DATABASE_REMARKS, type DatabaseRemark, listeningText } from "../published.ts";
import { unusedSlots } from "../slots.ts";
import { tendArchive } from "./archive.ts";
import { printable, publish } from "./attributes.ts";
import { displacedData } from "./copy.ts";
import type { Instance } from "./instance.ts";
import { unmetLimits } from "./limits.ts";
import { missingPrograms } from "./packages.ts";
import type { Survey } from "./ports.ts";
import { complaintAboutFiles, settingLines, settingsFile, writeSettings } from "./settings.ts";

/** `disk.ts` has the other one. */
type Remark = Exclude<DatabaseRemark, "disk-fills">;
type Remarks = Partial<Record<Remark, string>>;

/** Those that are not named are withdrawn. */
export async function publishRemarks(db: Instance, remarks: Remarks): Promise<void> {
  await Promise.all(
    DATABASE_REMARKS.filter((each) => each !== "disk-fills").map((each) =>
      publish(db, each, printable(remarks[each] ?? "")),
    ),
  );
}

/** Those that hold for a primary and a standby alike. */
export async function commonRemarks(db: Instance, survey: Survey): Promise<Remarks> {
  const mistake = await mistakeInSettings(db, survey);
  const isStandby = survey.sending === null;
  const { more, less } = mistake ? { more: [], less: [] } : await unmetLimits(db);
  // A changed value that needs a restart is an "error" of its line. The agent gives restore_command itself.
  const waiting = survey.lines.flatMap(({ name, error }) => (error && name) || []);
  const pending = new Set(mistake ? [] : [...waiting, ...survey.pendingRestart, ...more]);
  for (const name of ["restore_command", ...less]) pending.delete(name);
  return {
    mistake: mistake || (survey.wrongRule ?? ""),
    "listens-on": listeningText(survey.listenAddresses, bindsAhead(db)),
    "archive-fails": await tendArchive(db, survey.lastUnarchived),
    displaced: displacedData(db).join(","),
    "needs-restart": [...pending].sort().join(","),
    "old-program": db.server.hasOldProgram() ? `${db.bindir}/postgres` : "",
    "lacks-programs": missingPrograms(db, "all"),
    "limit-raised": isStandby ? "" : less.join(","),
    "slots-unused": unusedSlots(survey.slots, survey.usualLogBytes, isStandby).join(","),
  };
}

function bindsAhead({ files }: Instance): boolean {
  return ["ipv4", "ipv6"].some(
    (family) => files.read(`/proc/sys/net/${family}/ip_nonlocal_bind`)?.trim() === "1",
  );
}

/** Also keeps the settings that stand in while the files have a mistake; see `writeSettings`. */
async function mistakeInSettings(db: Instance, { lines }: Survey): Promise<string> {
  const { notes } = db;
  const wrong = lines.filter(({ error }) => error !== null);
  const standsIn = notes.get("uses-good-settings");
  const complaint = wrong.length > 0 || standsIn ? await complaintAboutFiles(db) : null;
  if (complaint !== null) {
    const found = wrong.find(
      ({ name, line }) => line && (name === null || complaint.includes(`"${name}"`)),
    );
    if (found) notes.set("mistake", `${found.file}:${found.line} ${complaint.split("; ")[0]}`);
    return notes.get("mistake") || complaint;
  }
  notes.forget("mistake");
  if (standsIn) {
    await writeSettings(db);
    db.server.signal("reload");
  } else {
    const own = lines.filter(
      ({ file, name }) =>
        name && file !== settingsFile(db) && !file?.endsWith("/postgresql.auto.conf"),
    );
    notes.set("good-settings", settingLines(own.map(({ name, value }) => [name!, value ?? ""])));
  }
  return "";
}
