/** Whether machines that are said to be off still answer. Silence proves nothing, but an answer does. */
import { lookup } from "node:dns/promises";
import { connect } from "node:net";
import { networkInterfaces } from "node:os";
import { PORTS } from "../../administration/init/mod.ts";
import { canonicalAddress } from "../../foundations/base/mod.ts";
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
  const own = Object.values(networkInterfaces()).flatMap(
    (all) => all?.map(({ address }) => canonicalAddress(address)) ?? [],
  );
  const addresses = [
    ...new Set(found.flatMap((all) => all?.map(({ address }) => address) ?? [])),
  ].filter((address) => !own.includes(canonicalAddress(address)));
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

function takesOrRefuses(host: string): Promise<boolean> {
  return new Promise((resolve) => {
    const socket = connect({ host, port: PORTS.pcsd });
    const end = (hasAnswered: boolean): void => {
      clearTimeout(timer);
      socket.destroy();
      resolve(hasAnswered);
    };
    const timer = setTimeout(() => end(false), PATIENCE_MS);
    socket.on("connect", () => end(true));
    socket.on("error", ({ code }: NodeJS.ErrnoException) => end(code === "ECONNREFUSED"));
  });
}

async function ip(...words: string[]): Promise<string> {
  if (Bun.which("ip") === null) return "";
  return await Bun.spawn(["ip", ...words], {
    stdin: "ignore",
    stderr: "ignore",
    timeout: PATIENCE_MS,
  }).stdout.text();
}
