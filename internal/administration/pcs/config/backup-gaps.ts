/** What a restored cluster needs and its backup does not hold. */
import { isTrue, settingsText } from "../../../foundations/base/mod.ts";
import { parseConf } from "../../../foundations/corosync-conf/mod.ts";
import { parseXml } from "../../../foundations/xml/mod.ts";
import { quorumDevice } from "../corosync/model.ts";
import type { ArchiveEntry } from "../frame/environment.ts";
import { isSbdEntry } from "./sbd-backup.ts";

/** The archive's folder for the quorum device's certificates. */
export const CERTIFICATES = "qdevice";

export function backupGaps(entries: readonly ArchiveEntry[]): string[] {
  const textOf = (file: string): string =>
    settingsText(entries.find(({ name }) => name === file)?.content ?? new Uint8Array());
  const [conf, cib] = [parseConf(textOf("corosync.conf")), parseXml(textOf("cib.xml"))];
  const device = conf.ok ? quorumDevice(conf.value) : null;
  const pairs = cib.ok ? cib.value.descendants("nvpair") : [];
  const gaps: string[] = [];
  if (
    device !== null &&
    device.modelOptions.get("tls") !== "off" &&
    !entries.some(({ name }) => name.startsWith(`${CERTIFICATES}/`))
  )
    gaps.push(
      "The backup lacks the certificates of the quorum device, which gives no vote to a node that has lost them. In that case, run 'pcs quorum device remove' and add the device again",
    );
  if (
    !entries.some(isSbdEntry) &&
    pairs.some((pair) => pair.get("name") === "have-watchdog" && isTrue(pair.get("value")))
  )
    gaps.push(
      "The backup lacks the settings of SBD and the watchdog. If a node has lost them, set them up before you start it; see 'muster help fencing'",
    );
  if (pairs.some((pair) => pair.get("value") === "lrm://"))
    gaps.push(
      "The passwords that cibsecret keeps are not restored. Run 'cibsecret sync' on a node that has them, or set them again",
    );
  return gaps;
}
