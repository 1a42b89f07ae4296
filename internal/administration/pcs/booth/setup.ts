import { shell } from "../../../foundations/base/mod.ts";
import { checkNames, checkValue, emptyValue, hardness, oneOf } from "../checks/mod.ts";
import { checkTicketName } from "../constraint/ticket.ts";
import { groupByKeywords, keyValues } from "../frame/arguments.ts";
import type { PcsContext } from "../frame/context.ts";
import type { Options } from "../frame/options.ts";
import { CommandLineError, error, forceable, LibraryError, type Report } from "../frame/report.ts";
import { byCodePoint, formatList } from "../frame/text.ts";
import { type BoothLine, GLOBAL_KEYS, TICKET_KEYS, ticketNames } from "./config-file.ts";
import {
  boothConfText,
  boothFiles,
  readBoothConf,
  writeBoothConf,
  writeBoothFile,
} from "./files.ts";
import { fetchBooth } from "./transfer.ts";

type Arguments = [context: PcsContext, argv: string[], options: Options];

const KEY_BYTES = 64;

function failOn(context: PcsContext, reports: readonly Report[]): void {
  context.report.all(reports);
  if (context.report.hasErrors) throw new LibraryError();
}

/** `booth setup sites A B ... [arbitrators C ...]`. */
export async function boothSetup(...[context, argv, options]: Arguments): Promise<void> {
  options.allowOnly(["--force", "--booth-conf", "--booth-key", "--name"]);
  const peers = groupByKeywords(argv, ["sites", "arbitrators"]);
  peers.repeatOnly();
  const [sites, arbitrators] = [peers.flat("sites"), peers.flat("arbitrators")];
  if (sites.length === 0) throw new CommandLineError();
  const files = boothFiles(context, options);
  failOn(context, checkPeers(sites, [...sites, ...arbitrators]));
  const line = (key: string) => (value: string) => ({ key, value, details: [] });
  const lines: BoothLine[] = [
    line("authfile")(files.key),
    ...sites.map(line("site")),
    ...arbitrators.map(line("arbitrator")),
  ];
  const roles = [
    ["Booth key", files.key],
    ["Booth configuration", files.config],
  ] as const;
  for (const [role, path] of roles) {
    const { env } = context;
    const exists = files.live
      ? (await env.systemBytes(path)) !== null
      : env.fileKind(path) !== "none";
    if (options.force || !exists) continue;
    // As the original: files that the user names are written over.
    failOn(context, [forceable(!files.live, `${role} file '${path}' already exists`)]);
  }
  const key = context.env.nodes.randomKey(KEY_BYTES);
  await writeBoothFile(context, files, "Booth key", files.key, key);
  await writeBoothConf(context, files, lines);
}

function checkPeers(sites: readonly string[], peers: readonly string[]): Report[] {
  const reports: Report[] = [];
  if (sites.length < 2) {
    reports.push(
      error(`lack of sites for booth configuration (need 2 at least): sites ${formatList(sites)}`),
    );
  }
  if (peers.length % 2 === 0) {
    reports.push(error(`odd number of peers is required (entered ${peers.length} peers)`));
  }
  const twice = new Set(peers.filter((peer, i) => peers.indexOf(peer) !== i));
  if (twice.size > 0) {
    reports.push(error(`duplicate address for booth configuration: ${formatList(twice)}`));
  }
  return reports;
}

/** `booth config [NODE]`. */
export async function boothConfig(...[context, argv, options]: Arguments): Promise<void> {
  options.allowOnly(["--name", "--request-timeout"]);
  if (argv.length > 1) throw new CommandLineError();
  const [node] = argv;
  const files = boothFiles(context, options);
  const text =
    node === undefined
      ? await boothConfText(context, files)
      : (await fetchBooth(context, node, files)).config.data;
  context.print(text.trimEnd());
}

/** `booth ticket add NAME [name=value]...`. */
export async function ticketAdd(...[context, argv, options]: Arguments): Promise<void> {
  options.allowOnly(["--force", "--booth-conf", "--name", "--booth-key"]);
  const [name, ...words] = argv;
  if (name === undefined) throw new CommandLineError();
  const wanted = keyValues(words);
  const files = boothFiles(context, options);
  const lines = await readBoothConf(context, files);
  const mode = wanted.get("mode");
  if (mode !== undefined) wanted.set("mode", mode.toLowerCase());
  const taken = ticketNames(lines).includes(name)
    ? [error(`booth ticket name '${name}' already exists in configuration`)]
    : [];
  failOn(context, [
    ...checkTicketName(name),
    ...taken,
    ...checkTicketOptions(wanted, options.force),
  ]);
  const details = [...wanted]
    .sort(([a], [b]) => byCodePoint(a, b))
    .map(([key, value]) => ({ key, value, details: [] }));
  await writeBoothConf(context, files, [...lines, { key: "ticket", value: name, details }]);
  const inherited =
    lines.find(({ key, value }) => key === "ticket" && value === "__defaults__")?.details ?? [];
  const setting = (key: string): string =>
    wanted.get(key) ?? inherited.find((line) => line.key === key)?.value ?? "";
  if (
    !files.live ||
    setting("mode") === "manual" ||
    Number.parseFloat(setting("acquire-after")) > 0
  )
    return;
  const instance = options.has("--name") ? ["--name", options.value("--name") ?? ""] : [];
  const safe = [
    name,
    ...words.filter((word) => !word.startsWith("acquire-after=")),
    "acquire-after=120",
    ...instance,
  ];
  context.report.warning(
    "Without acquire-after, another site starts the services while a site that is cut off is still stopping them. " +
      `Give it more seconds than they need to stop: ${shell`pcs booth ticket remove ${[name, ...instance]}; pcs booth ticket add ${safe}`}`,
  );
}

function checkTicketOptions(options: ReadonlyMap<string, string>, forced: boolean): Report[] {
  const hard = hardness(forced);
  const pick = (banned: boolean) =>
    new Map([...options].filter(([name]) => GLOBAL_KEYS.includes(name) === banned));
  const reports = [
    ...checkNames(pick(false), TICKET_KEYS, "booth ticket", { hard }),
    ...checkNames(pick(true), TICKET_KEYS, "booth ticket"),
  ];
  for (const [name, value] of options) {
    if (name !== "mode" && value.trim() === "") reports.push(emptyValue(name, ""));
  }
  const mode = options.get("mode");
  if (mode !== undefined) {
    reports.push(...checkValue("mode", mode.trim(), oneOf("auto", "manual"), { hard }));
  }
  return reports;
}

/** `booth ticket delete NAME`. */
export async function ticketRemove(...[context, argv, options]: Arguments): Promise<void> {
  options.allowOnly(["--booth-conf", "--name", "--booth-key"]);
  const [name] = argv;
  if (name === undefined || argv.length > 1) throw new CommandLineError();
  const files = boothFiles(context, options);
  const lines = await readBoothConf(context, files);
  if (!ticketNames(lines).includes(name)) {
    failOn(context, [error(`booth ticket name '${name}' does not exist`)]);
  }
  const kept = lines.filter(({ key, value }) => key !== "ticket" || value !== name);
  await writeBoothConf(context, files, kept);
}
