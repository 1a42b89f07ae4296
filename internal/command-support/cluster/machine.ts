/** What this machine shows of why its node is not in the cluster. */
import { lookup } from "node:dns/promises";
import { existsSync } from "node:fs";
import { networkInterfaces } from "node:os";
import { canonicalAddress, printable } from "../../foundations/base/mod.ts";
import { optionValue, parseConf, sectionsNamed } from "../../foundations/corosync-conf/mod.ts";
import { Paths, rootPrefix, textOrEmpty, within } from "../../host/os/mod.ts";
import type { Facts } from "../../reports/status/mod.ts";

const UNITS = ["corosync", "sbd", "pacemaker"];
const PATIENCE_MS = 2_000;
const LONGEST_ERROR = 400;

/** A sandbox's nodes have no units or addresses of their own, and a remote node has no corosync.conf. */
export async function readMachine(
  node: string,
  isStopped: boolean,
): Promise<Pick<Facts, "machine">> {
  if (rootPrefix() !== "") return {};
  if (!existsSync(Paths.corosyncConf))
    return existsSync(Paths.pacemakerAuthkey) ? {} : { machine: { isBlank: true } };
  const [lastError, addresses] = await Promise.all([
    isStopped ? lastFailure() : null,
    lostAddresses(node),
  ]);
  return lastError || addresses
    ? { machine: { ...(lastError && { lastError }), ...addresses } }
    : {};
}

async function printed(argv: string[]): Promise<string> {
  if (Bun.which(argv[0]!) === null) return "";
  const run = Bun.spawn(argv, { stdin: "ignore", stderr: "ignore", timeout: PATIENCE_MS });
  return (await run.stdout.text()).trim();
}

/** The last error of the first daemon that has failed, from its own run. */
async function lastFailure(): Promise<string | null> {
  for (const unit of UNITS) {
    const state = await printed(["systemctl", "show", "-p", "Result", "-p", "InvocationID", unit]);
    const [result, run] = ["Result", "InvocationID"].map(
      (key) => new RegExp(`^${key}=(.+)$`, "m").exec(state)?.[1],
    );
    if (result === undefined || result === "success") continue;
    const filter =
      run === undefined
        ? ["-b", `_SYSTEMD_UNIT=${unit}.service`]
        : [`_SYSTEMD_INVOCATION_ID=${run}`];
    const last = (...words: string[]): Promise<string> =>
      printed(["journalctl", "-q", "-n1", "-o", "cat", ...words, ...filter]);
    const line = (await last("-p", "err")) || (await last()) || result;
    return `${unit}: ${printable(line).slice(0, LONGEST_ERROR)}`;
  }
  return null;
}

/** Null unless this machine has none of the addresses that corosync.conf gives it. */
async function lostAddresses(node: string): Promise<{ lacks: string[]; has: string[] } | null> {
  const conf = parseConf(textOrEmpty(Paths.corosyncConf));
  const entry = (conf.ok ? sectionsNamed(conf.value, "nodelist") : [])
    .flatMap((list) => sectionsNamed(list, "node"))
    .find((each) => optionValue(each, "name") === node);
  const named =
    entry?.options.flatMap(({ name, value }) => (/^ring\d_addr$/.test(name) ? value : [])) ?? [];
  const found = await within(
    PATIENCE_MS,
    Promise.all(named.map((each) => lookup(each, { all: true }))).catch(() => null),
  );
  const lacks = found?.flat().map(({ address }) => address) ?? [];
  const own = Object.values(networkInterfaces()).flatMap((each) => each ?? []);
  const isOwn = (address: string): boolean =>
    own.some((each) => canonicalAddress(each.address) === canonicalAddress(address));
  // An interface without a carrier is not listed, so a pulled cable must not look like a changed address.
  const bound = await Promise.all(
    lacks.map(
      async (each) =>
        isOwn(each) || (await printed(["ip", "-o", "address", "show", "to", each])) !== "",
    ),
  );
  if (lacks.length === 0 || bound.includes(true)) return null;
  return {
    lacks,
    has: own.flatMap(({ address, internal }) =>
      internal || address.startsWith("fe80:") ? [] : address,
    ),
  };
}
