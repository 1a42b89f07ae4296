/** `pcs qdevice`: the arbitrator, corosync-qnetd, on this machine. */
import { ARBITRATOR_CERTIFICATES } from "../../../ring/qdevice/mod.ts";
import { invalidValue } from "../checks/mod.ts";
import type { PcsContext } from "../frame/context.ts";
import type { ServiceVerb } from "../frame/environment.ts";
import type { Options } from "../frame/options.ts";
import { CommandLineError, error, forceable, LibraryError } from "../frame/report.ts";
import type { Verb } from "../frame/route.ts";
import { formatList } from "../frame/text.ts";

const NOT_RUNNING = 3;
const SAID = {
  start: ["Starting quorum device...", "started"],
  stop: ["Stopping quorum device...", "stopped"],
  kill: [null, "killed"],
  enable: [null, "enabled"],
  disable: [null, "disabled"],
} satisfies Partial<Record<ServiceVerb, [string | null, string]>>;

function checkModel(argv: readonly string[], mostWords = 1): void {
  const [model] = argv;
  if (model === undefined || argv.length > mostWords) throw new CommandLineError();
  if (model !== "net") throw new LibraryError(invalidValue("model", model, ["net"]));
}

async function isInitialized({ env }: PcsContext): Promise<boolean> {
  const files = await env.systemFolder(ARBITRATOR_CERTIFICATES);
  return files.ok && files.value.some(({ name }) => /^(ca\.pem|cert[89]\.db)$/.test(name));
}

async function control(context: PcsContext, verb: keyof typeof SAID): Promise<void> {
  const [before, after] = SAID[verb];
  if (before !== null) context.report.info(before);
  const done = await context.env.serviceControl(verb, "corosync-qnetd");
  if (done.code !== 0)
    throw new LibraryError(error(`Unable to ${verb} corosync-qnetd: ${done.stderr.trim()}`));
  context.report.info(`quorum device ${after}`);
}

async function refuseIfUsed(context: PcsContext, forced: boolean): Promise<void> {
  const { stdout } = await context.env.tool(["corosync-qnetd-tool", "-l"]);
  const clusters = [...stdout.matchAll(/^Cluster "(.*)":$/gm)].map(([, name]) => name!);
  if (clusters.length === 0) return;
  const text = `Quorum device is currently being used by cluster(s): ${formatList(clusters)}`;
  context.report.add(forceable(forced, text));
  context.report.stopOnErrors();
}

/** `qdevice setup model MODEL [--enable] [--start]`. */
export async function qdeviceSetup(
  context: PcsContext,
  argv: string[],
  options: Options,
): Promise<void> {
  options.allowOnly(["--enable", "--start"]);
  if (argv[0] !== "model") throw new CommandLineError();
  checkModel(argv.slice(1));
  if (await isInitialized(context))
    throw new LibraryError(error("Quorum device 'net' has been already initialized"));
  const made = await context.env.tool(["corosync-qnetd-certutil", "-i"]);
  if (made.code !== 0)
    throw new LibraryError(
      error(`Unable to initialize quorum device 'net': ${made.stderr.trim()}`),
    );
  context.completed.add("the quorum device was initialized");
  context.report.info("Quorum device 'net' initialized");
  if (options.has("--enable")) await control(context, "enable");
  if (options.has("--start")) await control(context, "start");
}

/** `qdevice destroy MODEL [--force]`. */
export async function qdeviceDestroy(
  context: PcsContext,
  argv: string[],
  options: Options,
): Promise<void> {
  options.allowOnly(["--force"]);
  checkModel(argv);
  await refuseIfUsed(context, options.force);
  // Without systemd there is no service to stop.
  if ((await context.env.service("corosync-qnetd")).known) {
    await control(context, "stop");
    await control(context, "disable");
  }
  await context.env.removeAll(ARBITRATOR_CERTIFICATES);
  context.report.info("Quorum device 'net' configuration files removed");
}

/** `qdevice start | stop | kill | enable | disable MODEL`. */
export function qdeviceService(verb: keyof typeof SAID): Verb {
  return async (context, argv, options) => {
    options.allowOnly(verb === "stop" ? ["--force"] : []);
    checkModel(argv);
    if (verb === "start" && !(await isInitialized(context)))
      throw new LibraryError(error("Quorum device 'net' has not been initialized yet"));
    if (verb === "stop") await refuseIfUsed(context, options.force);
    await control(context, verb);
  };
}

/** `qdevice status MODEL [--full] [CLUSTER]`. */
export async function qdeviceStatus(
  context: PcsContext,
  argv: string[],
  options: Options,
): Promise<void> {
  options.allowOnly(["--full"]);
  checkModel(argv, 2);
  const verbose = options.has("--full") ? ["-v"] : [];
  const cluster = argv[1] === undefined ? [] : ["-c", argv[1]];
  let text = "";
  for (const words of [["-s"], ["-l", ...cluster]]) {
    const { code, stdout, stderr } = await context.env.tool([
      "corosync-qnetd-tool",
      ...words,
      ...verbose,
    ]);
    if (code === NOT_RUNNING && !stderr.includes("Permission denied"))
      throw new LibraryError(error("Quorum device 'net' is not running"));
    if (code !== 0)
      throw new LibraryError(
        error(`Unable to get status of quorum device 'net': ${stderr.trim()}`),
      );
    text += stdout;
  }
  context.print(text);
  if (argv[1] !== undefined && !/^Cluster "/m.test(text))
    context.report.warning(
      `No cluster '${argv[1]}' is connected: 'pcs qdevice status net' lists those that are`,
    );
}
