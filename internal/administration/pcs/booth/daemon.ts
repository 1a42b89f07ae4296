/** Commands that drive the programs and the unit of the booth package. */
import { resourcesOf } from "../cib/sections.ts";
import type { PcsContext } from "../frame/context.ts";
import type { Options } from "../frame/options.ts";
import { CommandLineError, error, LibraryError } from "../frame/report.ts";
import type { Verb } from "../frame/route.ts";
import { joinLines } from "../frame/text.ts";
import { boothResources, requireBoothResources } from "./cib.ts";
import { type BoothFiles, boothFiles, boothUnit, startsAllAtBoot } from "./files.ts";

type Arguments = [context: PcsContext, argv: string[], options: Options];

/** `booth status` ends so when no daemon runs. */
const NOT_RUNNING = 7;

const DONE = { enable: "enabled", disable: "disabled", start: "started", stop: "stopped" };

async function requireBooth(context: PcsContext): Promise<void> {
  if (await context.env.isInstalled("booth")) return;
  context.die("The program booth was not found. Install the package 'booth' on this machine");
}

/** `booth enable | disable | start | stop`: the daemon of an arbitrator. A site's is a resource. */
export function serviceVerb(action: keyof typeof DONE): Verb {
  return async (context, argv, options) => {
    options.allowOnly(["--name"]);
    if (argv.length > 0) throw new CommandLineError();
    const unit = boothUnit(boothFiles(context, options));
    await requireBooth(context);
    const run = await context.env.serviceControl(action, unit);
    if (run.code !== 0) {
      context.die(`Unable to ${action} ${unit}: ${joinLines([run.stderr, run.stdout])}`);
    }
    context.report.info(`${unit} ${DONE[action]}`);
    if (action === "disable" && (await startsAllAtBoot(context))) {
      context.report.warning(
        `booth.service is enabled, and still starts ${unit} at boot. To prevent that, run ` +
          "'systemctl disable booth.service'",
      );
    }
  };
}

/** `booth restart`: the resource that runs the daemon of this site. */
export async function boothRestart(...[context, argv, options]: Arguments): Promise<void> {
  options.allowOnly(["--force", "--name"]);
  if (argv.length > 0) throw new CommandLineError();
  const files = boothFiles(context, options);
  for (const { id } of await requireBoothResources(context, files, options.force)) {
    const run = await context.env.tool(["crm_resource", "--restart", "--resource", id]);
    if (run.code === 0) continue;
    context.die(`Unable to restart resource '${id}':\n${joinLines([run.stderr, run.stdout])}`);
  }
}

/** `booth ticket grant | revoke TICKET [SITE]`. */
export function ticketVerb(operation: "grant" | "revoke"): Verb {
  return async (context, argv, options) => {
    options.allowOnly(["--name"]);
    const [ticket, given] = argv;
    if (ticket === undefined || argv.length > 2) throw new CommandLineError();
    const files = boothFiles(context, options);
    const site = given || (await ownSite(context, files));
    await requireBooth(context);
    const run = await context.env.tool(["booth", operation, "-c", files.name, "-s", site, ticket]);
    if (run.code === 0) return;
    const reason = joinLines([run.stderr, run.stdout]);
    context.die(
      `unable to ${operation} booth ticket '${ticket}' for site '${site}', reason: ${reason}`,
    );
  };
}

/** The address in the group of this cluster's booth resource. */
async function ownSite(context: PcsContext, files: BoothFiles): Promise<string> {
  const cib = await context.env.cib.read();
  const booths = cib.ok ? boothResources(resourcesOf(cib.value), files.config) : [];
  const addresses = booths
    .flatMap(({ parent }) => (parent?.name === "group" ? parent.elements("primitive") : []))
    .filter((member) => member.get("type") === "IPaddr2")
    .flatMap((member) => member.elements("instance_attributes"))
    .flatMap((set) => set.elements("nvpair"))
    .filter((pair) => pair.get("name") === "ip");
  const address = addresses.length === 1 ? addresses[0]!.get("value") : null;
  if (address !== null) return address;
  throw new LibraryError(error("cannot determine local site ip, please specify site parameter"));
}

/** `booth status`. */
export async function boothStatus(...[context, argv, options]: Arguments): Promise<void> {
  options.allowOnly(["--name"]);
  if (argv.length > 0) throw new CommandLineError();
  const { name } = boothFiles(context, options);
  await requireBooth(context);
  const ask = async (verb: string, subject: string): Promise<string> => {
    const run = await context.env.tool(["booth", verb, "-c", name]);
    if (run.code === 0 || (verb === "status" && run.code === NOT_RUNNING)) return run.stdout;
    const reason = joinLines([run.stderr, run.stdout]);
    return context.die(`unable to get status of booth ${subject}${reason && `: ${reason}`}`);
  };
  const daemon = await ask("status", "daemon");
  const sections = [
    ["TICKETS:", await ask("list", "tickets")],
    ["PEERS:", await ask("peers", "peers")],
    ["DAEMON STATUS:", daemon],
  ] as const;
  for (const [heading, text] of sections) if (text !== "") context.print(heading, text);
}
