import { type ConfSection, lastValue } from "../../../foundations/corosync-conf/mod.ts";
import { checkTotem, checkTransportKnet, checkTransportUdp } from "../corosync/check-options.ts";
import { readCorosyncConf, writeCorosyncConf } from "../corosync/file.ts";
import { cryptoOptions, setTotem, setTransport, transportOf } from "../corosync/model.ts";
import { corosyncCommand, corosyncJson, corosyncText, viewCorosyncConf } from "../corosync/show.ts";
import { TRANSPORTS, UDP_TRANSPORTS } from "../corosync/tables.ts";
import { groupByKeywords, keyValues } from "../frame/arguments.ts";
import type { PcsContext } from "../frame/context.ts";
import type { Options } from "../frame/options.ts";
import type { Report } from "../frame/report.ts";
import { CommandLineError, error, forceable } from "../frame/report.ts";
import { formatList } from "../frame/text.ts";
import { checkSbdTimeouts } from "../nodes/check-watchdogs.ts";

/** A node that restarts with another value may not fit those that run on. */
const READ_AT_START = ["ip_version", "netmtu"];

/** `cluster config [show]`. */
export async function configShow(
  context: PcsContext,
  argv: string[],
  options: Options,
): Promise<void> {
  options.allowOnly(["--corosync_conf", "--output-format"]);
  if (argv.length > 0) throw new CommandLineError();
  const format = options.outputFormat();
  const view = viewCorosyncConf(await readCorosyncConf(context));
  if (format === "json") context.print(corosyncJson(view));
  else if (format === "text") context.print(...corosyncText(view));
  else {
    if (view.device !== null) {
      context.report.warning(
        "Quorum device configuration detected but not yet supported by this command.",
      );
    }
    context.print(corosyncCommand(view).join(" \\\n"));
  }
}

/** `cluster config update [transport ...] [compression ...] [crypto ...] [totem ...]`. */
export async function configUpdate(
  context: PcsContext,
  argv: string[],
  options: Options,
): Promise<void> {
  options.allowOnly(["--corosync_conf", "--skip-offline"]);
  const skipOffline = options.has("--skip-offline");
  const groups = groupByKeywords(argv, ["transport", "compression", "crypto", "totem"]);
  const [transport, compression, crypto, totem] = [
    keyValues(groups.flat("transport")),
    keyValues(groups.flat("compression")),
    keyValues(groups.flat("crypto")),
    keyValues(groups.flat("totem")),
  ] as const;
  const conf = await readCorosyncConf(context);
  context.report.all(checkTotem(totem, "update"));
  const kind = transportOf(conf);
  if (kind === "knet") {
    const current = cryptoOptions(conf);
    context.report.all(checkTransportKnet(transport, compression, crypto, "update", current));
  } else if (UDP_TRANSPORTS.includes(kind)) {
    context.report.all(checkTransportUdp(transport, compression, crypto, "update"));
  } else context.report.add(unsupportedTransport(kind));
  context.report.stopOnErrors();
  const needsRestart = [...transport].some(
    ([name, value]) =>
      READ_AT_START.includes(name) && value !== (lastValue(conf, "totem", name) ?? ""),
  );
  if (needsRestart && context.env.corosyncConf.live) {
    const { requireStopped } = await import("../nodes/stopped.ts");
    await requireStopped(context, skipOffline);
  }
  setTotem(conf, totem);
  setTransport(conf, transport, compression, crypto);
  await checkSbdTimeouts(context, conf, null);
  await writeCorosyncConf(context, conf, skipOffline);
}

function unsupportedTransport(transport: string): Report {
  return error(
    `Transport '${transport}' currently configured in corosync.conf is unsupported. Supported ` +
      `transport types are: ${formatList(TRANSPORTS)}`,
  );
}

/** `cluster config uuid generate`. */
export async function uuidGenerate(
  context: PcsContext,
  argv: string[],
  options: Options,
): Promise<void> {
  options.allowOnly(["--force", "--corosync_conf", "--skip-offline"]);
  if (argv.length > 0) throw new CommandLineError();
  const conf = await readCorosyncConf(context);
  if (lastValue(conf, "totem", "cluster_uuid") !== null) {
    context.report.add(forceable(options.force, "Cluster UUID has already been set"));
    context.report.stopOnErrors();
  }
  setUuid(conf, context);
  await writeCorosyncConf(context, conf, options.has("--skip-offline"));
}

/** A new random name for the cluster, 32 hexadecimal digits. */
export function setUuid(conf: ConfSection, context: PcsContext): void {
  setTotem(conf, new Map([["cluster_uuid", context.env.uuid().replaceAll("-", "")]]));
}
