/**
 * Pacemaker's daemons under their own names. The engine does their work, so they only answer `metadata`,
 * from which crmsh learns the parameters of fence devices and, before version 4.6.2, the cluster options.
 */

import { runTool, ToolError } from "../../internal/command-support/crm/mod.ts";
import { out } from "../../internal/command-support/program/mod.ts";
import { ExitCode } from "../../internal/foundations/base/mod.ts";
import { printXml } from "../../internal/foundations/xml/mod.ts";
import { listXml } from "./common/option-lists.ts";
import { daemonOptionList } from "./common/option-table.ts";

/** The daemons' meta-data know fewer types than `--list-options`. */
const PLAIN_TYPES: Record<string, string> = {
  duration: "time",
  timeout: "time",
  nonnegative_integer: "integer",
  port: "integer",
  score: "integer",
  version: "string",
};

export function main(argv: string[], name: string): Promise<number> {
  const summary = `'${name} metadata' prints the options of this part of the cluster as XML.`;
  return runTool({ name, summary, options: [] }, argv, ["text"], ({ options }) => {
    if (options.rest.join(" ") !== "metadata") {
      const advice = "pacemakerd does this daemon's work. Start it with 'pcs cluster start'";
      throw new ToolError(ExitCode.USAGE, `Only 'metadata' is supported: ${advice}`);
    }
    const list = daemonOptionList(name);
    const plain = list.options.map((option) => ({
      ...option,
      type: PLAIN_TYPES[option.type] ?? option.type,
    }));
    out(printXml(listXml({ ...list, options: plain }), { pretty: true }));
    return ExitCode.OK;
  });
}
