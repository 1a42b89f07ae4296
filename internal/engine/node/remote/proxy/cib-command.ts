/** Pacemaker's requests about the CIB, and the replies to them. */
import { z } from "zod";
import { CibFailures } from "../../../../foundations/cib/mod.ts";
import { type Element, parseXml, printXml } from "../../../../foundations/xml/mod.ts";
import type { CibCall } from "../../tools/local.ts";
import { orZero, tag } from "../lrmd/xml.ts";
import type { Tool } from "./service.ts";
import { CIB_FLAGS, CIB_OPERATIONS, CibOption, ownWord } from "./words.ts";

export const COMMAND_FIELDS = { cib_section: z.string().optional(), cib_callopt: orZero };

export function hasOption(command: Element, option: keyof typeof CibOption): boolean {
  return (Number(command.get("cib_callopt")) & CibOption[option]) !== 0;
}

export function inputOf(command: Element): Element | null {
  return command.first("cib_calldata")?.first() ?? null;
}

/** Null when we have nothing like it. */
export function callOf(command: Element): CibCall | null {
  const has = (option: keyof typeof CibOption): boolean => hasOption(command, option);
  const operation = ownWord(CIB_OPERATIONS, command.get("cib_op"));
  if (operation === undefined || has("dryRun")) return null;
  const [section, input] = [command.get("cib_section"), inputOf(command)];
  return {
    operation: operation === "delete" && has("multiple") ? "delete_all" : operation,
    ...(section !== null && { [has("xpath") ? "xpath" : "scope"]: section }),
    ...(input !== null && { input: printXml(input) }),
    ...Object.fromEntries(CIB_FLAGS.map((flag) => [flag, has(flag)])),
  };
}

/** With the user in whose name the tool asks. */
export function signed({ request }: Tool, call: CibCall): object {
  const user = request.get("cib_user");
  return { ...call, caller: user ? { user } : null };
}

/** What the tool may see of the CIB. A refusal is its reply. */
export function readCib(
  tool: Tool,
  how: Pick<CibCall, "noChildren">,
  then: (cib: Element) => void,
): void {
  tool.ask("cib", signed(tool, { operation: "query", ...how }), (answer) => {
    if (!answer.ok) return reply(tool, answer.error.legacy);
    const cib = parseXml(answer.value.output ?? "");
    if (cib.ok) then(cib.value);
    else reply(tool, CibFailures.protocol.legacy);
  });
}

export function reply(tool: Tool, rc: number, output: string | null = null): void {
  const echoed = ["cib_op", "cib_callid", "cib_callopt"].map((key) => [key, tool.request.get(key)]);
  const head = { t: "cib", ...Object.fromEntries(echoed), cib_clientid: tool.session, cib_rc: rc };
  tool.reply(tag("cib-reply", head, output === null ? "" : tag("cib_calldata", {}, output)));
}
