/** Reads the configuration of the cluster, with the caller's rights. */
import { err, ok, type Result } from "../../foundations/base/mod.ts";
import { whyInvalid } from "../../foundations/cib/mod.ts";
import { type Element, parseXml } from "../../foundations/xml/mod.ts";
import type { PcsEnvironment } from "../pcs/mod.ts";
import { type Exported, exportConfiguration, printSections } from "./export.ts";
import { agentNames, secretTest } from "./plan/agents.ts";
import { inShortForm } from "./short/export.ts";

/** The CIB, with the attributes of its root. */
export async function readCib(env: PcsEnvironment): Promise<Result<Element>> {
  const read = await env.cib.read();
  const file = env.variable("CIB_file");
  if (!read.ok && file)
    return err(`cannot use ${file}: ${(await faultOf(env, file)) ?? read.error}`);
  if (!read.ok) {
    return err(
      "cannot read the cluster's configuration: is the cluster running on this node, and are you root or a member of haclient?",
    );
  }
  return read.value.has("epoch")
    ? read
    : err("the ACLs hide the version of the configuration from you; ask for read access to /cib");
}

async function faultOf(env: PcsEnvironment, file: string): Promise<string | null> {
  const text = await env.xmlFile(file);
  if (!text.ok) return text.error;
  const parsed = parseXml(text.value);
  const fault = parsed.ok
    ? whyInvalid(parsed.value)
    : `line ${parsed.error.line}: ${parsed.error.message}`;
  return fault && `it is not a valid CIB: ${fault}`;
}

const INCOMPLETE =
  "# This file is incomplete: the ACLs hide a part of the configuration from the user who exported it.\n";

/** The error has a line for each cause. */
export async function exportCluster(
  env: PcsEnvironment,
  withState: boolean,
  isShort = false,
): Promise<Result<Exported & { text: string }, string[]>> {
  const cib = await readCib(env);
  if (!cib.ok) return err([cib.error]);
  const isSecret = await secretTest(env.agents, agentNames(cib.value));
  const exported = exportConfiguration(cib.value, { withState, isSecret });
  if (!exported.ok) return err(exported.error.map((why) => `cannot export ${why}`));
  const data = isShort ? await inShortForm(env, cib.value, exported.value.data, isSecret) : null;
  const file = data ? { ...exported.value, data, text: printSections(data) } : exported.value;
  if (!(await env.cib.hidesConfiguration?.())) return ok(file);
  return ok({ ...file, text: `${INCOMPLETE}\n${file.text}` });
}
