/** Whether machines that are said to be off still answer. Silence proves nothing, but an answer does. */
import { lookup } from "node:dns/promises";
import { PORTS } from "../../administration/init/mod.ts";
import { knock } from "../../host/health/mod.ts";
import { within } from "../../host/os/mod.ts";

/** Long enough for the kernel's three questions by ARP. */
const PATIENCE_MS = 3_500;

/** The addresses, of these names and addresses, at which another machine answers. */
export async function answering(hosts: readonly string[]): Promise<string[]> {
  const found = await Promise.all(
    hosts.map((host) =>
      within(
        PATIENCE_MS,
        lookup(host, { all: true }).catch(() => null),
      ),
    ),
  );
  const addresses = [...new Set(found.flatMap((all) => all?.map(({ address }) => address) ?? []))];
  const answers = await Promise.all(addresses.map(isThere));
  return addresses.filter((_, at) => answers[at]);
}

/** A firewall may drop the connection, but the machine's kernel still tells its hardware address. */
async function isThere(address: string): Promise<boolean> {
  await ip("neighbour", "flush", "to", address);
  return (
    (await takesOrRefuses(address)) ||
    /\bREACHABLE\b/.test(await ip("neighbour", "show", "to", address))
  );
}

/** The runtime's own sockets would not do: they report every failed connection as refused, also if no machine is there. */
async function takesOrRefuses(address: string): Promise<boolean> {
  const { promise, resolve } = Promise.withResolvers<boolean>();
  const end = knock(address, PORTS.pcsd, ({ miss }) => resolve(!miss || miss.code === "refused"));
  return (await within(PATIENCE_MS, promise).finally(end)) === true;
}

async function ip(...words: string[]): Promise<string> {
  if (Bun.which("ip") === null) return "";
  return await Bun.spawn(["ip", ...words], {
    stdin: "ignore",
    stderr: "ignore",
    timeout: PATIENCE_MS,
  }).stdout.text();
}
