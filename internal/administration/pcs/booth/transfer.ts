/** Booth's configuration and key on their way between machines, through pcsd. */
import type { PcsContext } from "../frame/context.ts";
import type { Options } from "../frame/options.ts";
import { CommandLineError } from "../frame/report.ts";
import { explainFailure } from "../nodes/access.ts";
import { askAll, reachable, reportOffline, targets } from "../nodes/everywhere.ts";
import { type NodeFile, parse } from "../nodes/files.ts";
import { memberNames } from "../nodes/members.ts";
import { authfileOf, BOOTH_FOLDER, isBoothFileName, parseBoothConf } from "./config-file.ts";
import {
  type BoothFiles,
  boothConfText,
  boothFiles,
  keyPathIn,
  readBoothConf,
  writeBoothFile,
} from "./files.ts";

type Arguments = [context: PcsContext, argv: string[], options: Options];

/** As pcsd takes and gives it. The key's data are base64. */
interface Transferred {
  config: { name: string; data: string };
  authfile?: { name: string | null; data: string | null };
}

function fileName(path: string): string {
  return path.slice(path.lastIndexOf("/") + 1);
}

/** How messages name an instance: the default one goes without a name. */
function label({ name }: BoothFiles): string {
  return name === "booth" ? "config" : `config '${name}'`;
}

/** `booth sync`: to all nodes of this cluster. */
export async function boothSync(...[context, argv, options]: Arguments): Promise<void> {
  options.allowOnly([
    "--skip-offline",
    "--name",
    "--booth-conf",
    "--booth-key",
    "--request-timeout",
  ]);
  if (argv.length > 0) throw new CommandLineError();
  const files = boothFiles(context, options);
  const names = await memberNames(context);
  const form = { data_json: JSON.stringify(await readForTransfer(context, files)) };
  const skipOffline = options.has("--skip-offline");
  const nodes = await reachable(context, names, skipOffline);
  context.report.info("Sending booth configuration to cluster nodes...");
  await askAll(
    context,
    nodes,
    "remote/booth_set_config",
    () => form,
    ({ name }, answer) => {
      if (answer.ok) context.report.info(`${name}: Booth ${label(files)} saved`);
      else reportOffline(context, explainFailure(name, answer), skipOffline);
    },
  );
  context.report.stopOnErrors();
}

async function readForTransfer(context: PcsContext, files: BoothFiles): Promise<Transferred> {
  const lines = await readBoothConf(context, files);
  const config = { name: `${files.name}.conf`, data: await boothConfText(context, files) };
  const path = files.live ? keyPathIn(context, lines) : authfileOf(lines);
  if (path === null) return { config };
  const { env } = context;
  const key = await (files.live ? env.systemBytes(path) : env.fileBytes(files.key));
  if (key === null) context.die(`Unable to read Booth key '${files.live ? path : files.key}'`);
  return { config, authfile: { name: fileName(path), data: Buffer.from(key).toString("base64") } };
}

/** The configuration that another machine has. */
export async function fetchBooth(
  context: PcsContext,
  node: string,
  files: BoothFiles,
): Promise<Transferred> {
  const [target] = await targets(context, [node]);
  const form = { name: files.name };
  const answer = await context.env.nodes.call(target!.host, "remote/booth_get_config", form);
  if (!answer.ok) context.die(explainFailure(node, answer));
  const given = parse<Transferred>(answer.body);
  const keyName = given?.authfile?.name ?? "booth.key";
  if (typeof given?.config?.data !== "string" || !isBoothFileName(keyName)) {
    context.die(`${node}: Invalid format of response`);
  }
  return given;
}

/** `booth pull NODE`. */
export async function boothPull(...[context, argv, options]: Arguments): Promise<void> {
  options.allowOnly(["--name", "--request-timeout"]);
  const [node] = argv;
  if (node === undefined || argv.length > 1) throw new CommandLineError();
  const files = boothFiles(context, options);
  context.report.info(`Fetching booth ${label(files)} from node '${node}'...`);
  const { config, authfile } = await fetchBooth(context, node, files);
  if (authfile?.name && authfile.data) {
    const key = Buffer.from(authfile.data, "base64");
    await writeBoothFile(context, files, "Booth key", `${BOOTH_FOLDER}/${authfile.name}`, key);
  }
  await writeBoothFile(context, files, "Booth configuration", files.config, config.data);
  context.report.info(`Booth ${label(files)} saved`);
}

/** All configurations and keys of this machine: a node that joins may have to run the booth. */
export async function boothFilesToShare(context: PcsContext): Promise<NodeFile[]> {
  const { env } = context;
  const folder = await env.systemFolder(BOOTH_FOLDER);
  const shared = new Map<string, NodeFile>();
  for (const { name } of folder.ok ? folder.value : []) {
    if (!name.endsWith(".conf") || !isBoothFileName(name)) continue;
    const text = await env.systemFile(`${BOOTH_FOLDER}/${name}`);
    const lines = text.ok ? parseBoothConf(text.value) : null;
    if (!text.ok || lines === null || "wrong" in lines) {
      context.report.warning(`Unable to read Booth configuration '${name}', it is not sent`);
      continue;
    }
    shared.set(name, { id: name, name, type: "booth_config", content: text.value });
    const path = keyPathIn(context, lines);
    const content = path === null ? null : await env.systemBytes(path);
    if (path === null || content === null) continue;
    const key = fileName(path);
    shared.set(key, { id: key, name: key, type: "booth_authfile", content });
  }
  return [...shared.values()];
}
