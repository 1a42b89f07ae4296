import { hostname } from "node:os";
import type { CibSource } from "../../../internal/command-support/crm/mod.ts";
import { ToolError } from "../../../internal/command-support/crm/mod.ts";
import { callerVariable } from "../../../internal/command-support/program/mod.ts";
import { ExitCode } from "../../../internal/foundations/base/mod.ts";

/** A node as the CIB knows it. */
export interface KnownNode {
  /** Its key in the CIB. */
  uuid: string;
  /** A Pacemaker Remote node: it has no entry of its own among the nodes. */
  remote: boolean;
}

/**
 * Where nodes are named, and in which attribute. The engine answers such plain paths at once; a
 * union or a function would have agents wait behind other users' costly searches.
 */
const NAMED = [
  ["/cib/configuration/nodes/node", "uname"],
  [
    "/cib/configuration/resources//primitive[@class='ocf'][@provider='pacemaker'][@type='remote']",
    "id",
  ],
  ["/cib/configuration/resources//meta_attributes/nvpair[@name='remote-node']", "value"],
  ["/cib/status/node_state[@remote_node='true']", "id"],
] as const;

/** Finds a node by name (in any case) among cluster nodes, remote nodes and guests; null if unknown. */
export async function findNode(source: CibSource, name: string): Promise<KnownNode | null> {
  const lower = name.toLowerCase();
  for (const [xpath, attribute] of NAMED) {
    const result = await source.request({ operation: "query", xpath, noChildren: true });
    // To an agent "no such node" has the exit code of an attribute that is not set.
    if (!result.ok && result.error.code === ExitCode.DISCONNECT)
      throw new ToolError(
        result.error.code,
        `Could not connect to the CIB: ${result.error.message}`,
      );
    if (!result.ok && result.error.code !== ExitCode.NOSUCH) return null;
    const output = result.ok ? result.value.output : null;
    if (output === null) continue;
    const all = output.name === "xpath-query" ? output.elements() : [output];
    const found = all.find((each) => each.get(attribute)?.toLowerCase() === lower);
    if (found?.name === "node") return { uuid: found.id, remote: found.get("type") === "remote" };
    if (found !== undefined) return { uuid: found.get(attribute)!, remote: true };
  }
  return null;
}

/** As {@link findNode}, with the tools' complaint when there is no such node. */
export async function requireNode(source: CibSource, name: string): Promise<KnownNode> {
  const node = await findNode(source, name);
  if (node !== null) return node;
  throw new ToolError(ExitCode.NOSUCH, `Could not map name=${name} to a UUID`);
}

/** Name of the node we run on: what an agent's environment says, else the engine, else the host. */
export async function localNodeName(source: CibSource): Promise<string> {
  const named = callerVariable("OCF_RESKEY_CRM_meta_on_node");
  if (named !== undefined && named !== "") return named;
  if (source.kind === "live") {
    const { callEngine } = await import("../../../internal/command-support/crm/mod.ts");
    const info = await callEngine("info", {});
    if (info.ok) return info.value.nodeName;
  }
  return hostname();
}
