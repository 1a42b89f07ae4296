/** Repeats `muster check --take-over` in the commands by which a cluster is taken over. */

import { parseConf } from "../../../foundations/corosync-conf/mod.ts";
import { type Element, parseXml } from "../../../foundations/xml/mod.ts";
import {
  findingLine,
  NO_MACHINE,
  runChecks,
  TAKE_OVER_CHECKS,
} from "../../../reports/check/mod.ts";
import type { PcsEnvironment } from "../frame/environment.ts";

/** A line for each finding. A CIB file need not belong to this machine, so only that file is checked. */
export async function unsupportedInUse(
  env: PcsEnvironment,
  cib: Element | null,
): Promise<string[]> {
  const text = env.cib.live ? await env.corosyncConf.read() : null;
  const conf = text?.ok ? parseConf(text.value) : null;
  const machine = env.cib.live ? await env.machineFacts?.() : undefined;
  return runChecks(TAKE_OVER_CHECKS, {
    ...(machine ?? NO_MACHINE),
    cib,
    corosyncConf: conf?.ok ? conf.value : null,
    nowSeconds: Math.floor(env.nowMs / 1000),
  }).map(findingLine);
}

/** The CIB on this node's disk, for commands that work while its cluster is stopped. */
export async function storedCib(env: PcsEnvironment): Promise<Element | null> {
  const text = await env.systemFile("/var/lib/pacemaker/cib/cib.xml");
  const stored = text.ok ? parseXml(text.value) : text;
  return stored.ok ? stored.value : null;
}
