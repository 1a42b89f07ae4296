/** The two files that describe a cluster, as this node has them or as the user names them. */

import { machineFacts } from "../../command-support/pcs/mod.ts";
import { fileErrorText, readUserFile } from "../../command-support/program/mod.ts";
import { err, ok, type Result, settingsText } from "../../foundations/base/mod.ts";
import {
  type ConfSection,
  type CorosyncConfig,
  parseConf,
  readConfUnresolved,
} from "../../foundations/corosync-conf/mod.ts";
import { decodeXml, type Element, parseXml } from "../../foundations/xml/mod.ts";
import { decompressed } from "../../host/files/mod.ts";
import { Paths, underRoot } from "../../host/os/mod.ts";
import type { Facts } from "../../reports/check/mod.ts";

/** Pacemaker writes every change of the configuration to its CIB file at once. */
export function readFacts(): Result<Facts> {
  const corosyncConf = readIfThere(underRoot(Paths.corosyncConf), confOf);
  if (!corosyncConf.ok) return corosyncConf;
  const cib = readIfThere(underRoot(Paths.cibFile), cibOf);
  if (!cib.ok) return cib;
  const nowSeconds = Math.floor(Date.now() / 1000);
  return ok({
    ...machineFacts(cib.value),
    corosyncConf: corosyncConf.value,
    cib: cib.value,
    nowSeconds,
  });
}

/** Null if this node has none that can be used. */
export function ownConf(): ConfSection | null {
  const read = readIfThere(underRoot(Paths.corosyncConf), confOf);
  return read.ok ? read.value : null;
}

export function settingsOf(conf: ConfSection | null): CorosyncConfig | null {
  const read = conf && readConfUnresolved(conf);
  return read?.ok ? read.value : null;
}

export function readNamed<T>(path: string, parse: (bytes: Buffer) => Result<T>): Result<T> {
  const read = readIfThere(path, parse);
  if (!read.ok) return read;
  return read.value === null ? err(`cannot read ${path}: there is no such file`) : ok(read.value);
}

function readIfThere<T>(path: string, parse: (bytes: Buffer) => Result<T>): Result<T | null> {
  let bytes: Buffer;
  try {
    bytes = decompressed(readUserFile(path));
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    if (code === "ENOENT") return ok(null);
    const advice = code === "EACCES" ? "; run the check as root" : "";
    return err(`cannot read ${path}: ${fileErrorText(error)}${advice}`);
  }
  const parsed = parse(bytes);
  return parsed.ok ? parsed : err(`cannot read ${path}: ${parsed.error}`);
}

export function confOf(bytes: Buffer): Result<ConfSection> {
  const parsed = parseConf(settingsText(bytes));
  return parsed.ok ? parsed : err(`line ${parsed.error.line}: ${parsed.error.message}`);
}

export function cibOf(bytes: Buffer): Result<Element> {
  if (bytes.toString("latin1", 257, 262) === "ustar")
    return err("it is an archive; unpack it with tar, and name its cib.xml");
  const text = decodeXml(bytes);
  if (!text.ok) return text;
  const parsed = parseXml(text.value, { dropText: true });
  if (!parsed.ok) return err(`line ${parsed.error.line}: ${parsed.error.message}`);
  return parsed.value.name === "cib"
    ? parsed
    : err("it is not a whole CIB, as 'pcs cluster cib' prints it");
}
