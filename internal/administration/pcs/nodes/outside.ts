import { KeyValues } from "../frame/arguments.ts";
import type { PcsContext } from "../frame/context.ts";
import type { Options } from "../frame/options.ts";
import { CommandLineError } from "../frame/report.ts";
import { targets } from "./everywhere.ts";
import { reportLibraryAnswer } from "./library-answer.ts";

/** `cluster node add-outside MEMBER NODE ...`: a member of another cluster runs `cluster node add`. */
export async function nodeAddOutside(
  context: PcsContext,
  argv: string[],
  options: Options,
): Promise<void> {
  options.allowOnly([
    "--enable",
    "--force",
    "--no-watchdog-validation",
    "--start",
    "--wait",
    "--request-timeout",
    "--skip-offline",
  ]);
  const [member, name, ...words] = argv;
  if (member === undefined || name === undefined) throw new CommandLineError();
  const given = new KeyValues(words, ["addr", "device"]);
  given.allowOnly(["addr", "device", "watchdog"]);
  const listed = (key: string): string[] | undefined =>
    given.repeated(key).length > 0 ? given.repeated(key) : undefined;
  const watchdog = given.unique().get("watchdog");
  const request = {
    nodes: [{ name, addrs: listed("addr"), devices: listed("device"), watchdog }],
    wait: options.has("--wait") && options.waitText(),
    start: options.has("--start"),
    enable: options.has("--enable"),
    no_watchdog_validation: options.has("--no-watchdog-validation"),
    force_flags: [
      ...(options.force ? ["FORCE"] : []),
      ...(options.has("--skip-offline") ? ["SKIP_OFFLINE_NODES"] : []),
    ],
  };
  const [target] = await targets(context, [member]);
  const form = { data_json: JSON.stringify(request) };
  const answer = await context.env.nodes.call(target!.host, "remote/cluster_add_nodes", form);
  reportLibraryAnswer(context, member, answer);
  context.report.stopOnErrors();
}
