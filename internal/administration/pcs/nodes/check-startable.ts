/** Whether the ring would start with a changed corosync.conf. */
import {
  type ConfSection,
  lastValue,
  readConfUnresolved,
  SHORTEST_KEY_BYTES,
  unsupportedLink,
} from "../../../foundations/corosync-conf/mod.ts";
import { readCorosyncConf } from "../corosync/file.ts";
import { usesUdp } from "../corosync/model.ts";
import type { PcsContext } from "../frame/context.ts";
import { RING_KEY } from "./key-files.ts";

/** The nodes keep a file that they refuse to reload. One that is bad already may be mended in steps. */
export async function requireStartable(context: PcsContext, changed: ConfSection): Promise<void> {
  // A node that removes itself was checked before it lost its file and its key.
  if (!(await context.env.corosyncConf.read()).ok) return;
  for (const whyNot of [
    (_: PcsContext, conf: ConfSection) => whyNoStart(conf),
    whyNoLibrary,
    whyNoKey,
  ]) {
    const why = await whyNot(context, changed);
    if (why === null || (await whyNot(context, await readCorosyncConf(context))) !== null) continue;
    context.report.error(`Corosync would not start after this change: ${why}`);
    context.report.stopOnErrors();
  }
}

/** Only this node is asked. Corosync's packages bring all libraries of compression along, ours do not. */
export async function whyNoLibrary(context: PcsContext, conf: ConfSection): Promise<string | null> {
  const model = lastValue(conf, "totem", "knet_compression_model") ?? "none";
  if (model === "none" || usesUdp(conf)) return null;
  const { stdout } = await context.env.tool(["corosync", "-v"]);
  const available = /^Available compression models:(.*)/m.exec(stdout)?.[1];
  if (available === undefined || available.split(" ").includes(model)) return null;
  return `the library for ${model} is missing here; install it on all nodes, or use zlib or zstd`;
}

/** Only of the key that pcs manages, and only on this node. */
async function whyNoKey(context: PcsContext, conf: ConfSection): Promise<string | null> {
  if (keySource(conf) !== RING_KEY) return null;
  const key = await context.env.systemBytes(RING_KEY);
  if (key !== null && key.length >= SHORTEST_KEY_BYTES) return null;
  return `${RING_KEY} is missing or too short; run 'pcs cluster authkey corosync' first`;
}

/** The file from which the ring takes its key; null when it needs none. */
export function keySource(conf: ConfSection): string | null {
  const read = readConfUnresolved(conf);
  if (!read.ok || read.value.crypto.hash === "none") return null;
  const { key, keyFile } = read.value.crypto;
  return keyFile ?? (key === null ? RING_KEY : "corosync.conf");
}

export function whyNoStart(conf: ConfSection): string | null {
  const read = readConfUnresolved(conf);
  return read.ok ? unsupportedLink(read.value) : read.error.message;
}
