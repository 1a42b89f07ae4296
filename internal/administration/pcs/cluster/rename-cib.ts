import type { Element } from "../../../foundations/xml/mod.ts";
import { configuration, findSection } from "../cib/sections.ts";
import type { PcsContext } from "../frame/context.ts";
import type { Options } from "../frame/options.ts";
import { forceable } from "../frame/report.ts";
import { memberNames } from "../nodes/members.ts";
import { oldAndNewName } from "./rename.ts";

/** An attribute that may hold a node's name. */
interface Mention {
  element: Element;
  attribute: string;
  /** What a message calls the element and the attribute. */
  label: string;
  /** Matches each name in a value that is a list; without it, the whole value is the name. */
  names?: RegExp;
}

/** In a map, `node1:1;node2=2,3`, only what stands before a port is a node. */
const NAMES_IN = new Map([
  ["pcmk_host_list", /[^\s,;]+/g],
  ["pcmk_host_map", /(?<=^|[\s;])[^\s;:=]+/g],
]);

/** `cluster node rename-cib OLD NEW`: in constraints, rules, fencing levels and fence devices. */
export async function nodeRenameCib(
  context: PcsContext,
  argv: string[],
  options: Options,
): Promise<void> {
  options.allowOnly(["-f", "--force"]);
  const [from, to] = oldAndNewName(context, argv);
  if (context.cibIsInEffect) await requireRenamedInCorosync(context, from, to, options.force);
  const cib = await context.cib();
  let changed = false;
  for (const { element, attribute, label, names = /^.*$/s } of mentionsIn(cib)) {
    const before = element.get(attribute) ?? "";
    const after = before.replace(names, (name) => (name === from ? to : name));
    if (after === before) continue;
    element.set(attribute, after);
    context.report.info(`${label} updated from '${before}' to '${after}'`);
    changed = true;
  }
  warnOfPatterns(context, cib);
  if (changed) await context.pushCib();
  else context.report.info("No CIB configuration changes needed for node rename");
}

async function requireRenamedInCorosync(
  context: PcsContext,
  from: string,
  to: string,
  forced: boolean,
): Promise<void> {
  const members = await memberNames(context);
  if (!members.includes(to)) {
    const text = `Node '${to}' is not known to corosync, the node name may be incorrect`;
    context.report.add(forceable(forced, text));
  }
  if (members.includes(from)) {
    const text =
      `Node '${from}' is still known to corosync, the node may not have been renamed in ` +
      "corosync.conf yet";
    context.report.add(forceable(forced, text));
  }
  context.report.stopOnErrors();
}

function mentionsIn(cib: Element): Mention[] {
  return [...configuration(cib).walk()].flatMap((element): Mention[] => {
    const mention = (attribute: string, label: string): Mention[] => [
      { element, attribute, label },
    ];
    if (element.name === "rsc_location") {
      return mention("node", `Location constraint '${element.id}': node`);
    }
    if (element.name === "expression" && element.get("attribute") === "#uname") {
      return mention("value", `Rule '${element.parent!.id}': #uname expression`);
    }
    if (element.name === "fencing-level") {
      const attribute = element.get("target-attribute") === "#uname" ? "target-value" : "target";
      return mention(attribute, `Fencing level '${element.id}': ${attribute}`);
    }
    const name = element.name === "nvpair" ? (element.get("name") ?? "") : "";
    const [names, device] = [NAMES_IN.get(name), element.parent?.parent];
    if (names === undefined || device?.get("class") !== "stonith") return [];
    return [{ element, attribute: "value", label: `Resource '${device.id}': ${name}`, names }];
  });
}

function warnOfPatterns(context: PcsContext, cib: Element): void {
  for (const level of findSection(cib, "fencing-topology")?.elements("fencing-level") ?? []) {
    const pattern = level.get("target-pattern");
    if (pattern === null) continue;
    context.report.warning(
      `Fencing level '${level.id}' uses target-pattern '${pattern}', which may match the renamed ` +
        "node, check the pattern and adjust the configuration if necessary",
    );
  }
  if ((findSection(cib, "acls")?.elements().length ?? 0) === 0) return;
  context.report.warning(
    "ACL rules exist in CIB and may contain references to node names, check the ACL configuration " +
      "and adjust it if necessary",
  );
}
