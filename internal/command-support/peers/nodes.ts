import { homedir } from "node:os";
import { join } from "node:path";
import type { KnownHost, NodeAccess } from "../../administration/pcs/mod.ts";
import type { TokenStore } from "../../frontends/api/mod.ts";
import { underRoot } from "../../host/os/mod.ts";
import { errOut } from "../program/mod.ts";

/** root's hosts are the machine's; others have their own, as with pcs. */
function knownHostsFile(): string {
  if (process.getuid?.() === 0) return underRoot("/var/lib/pcsd/known-hosts");
  return join(homedir(), ".pcs", "known-hosts");
}

/** A pcs that pcsd started speaks to other nodes in its caller's name, not in root's. */
function caller(): { caller?: { user: string; groups: string } } {
  const { CIB_user: user = "", CIB_user_groups: groups = "" } = process.env;
  return user === "" || user === "root" ? {} : { caller: { user, groups } };
}

async function store() {
  const { KnownHostsStore } = await import("../../frontends/api/mod.ts");
  const { disk } = await import("../../host/files/mod.ts");
  return new KnownHostsStore(disk, knownHostsFile());
}

async function givenTokens(): Promise<TokenStore> {
  const { TokenStore: Store } = await import("../../frontends/api/mod.ts");
  const { disk } = await import("../../host/files/mod.ts");
  return new Store(disk, underRoot("/var/lib/pcsd/pcs_users.conf"));
}

/** Other nodes through their pcsd; what it takes is imported when a verb asks. With `asNode`, it speaks in nobody's name. */
export function nodeAccess(timeoutMs: number, asNode = false): NodeAccess {
  let warned = false;
  return {
    async known() {
      const file = await store();
      if (!warned && file.isDamaged()) {
        warned = true;
        errOut(
          `Warning: Unable to parse the known-hosts file '${knownHostsFile()}', it must be JSON in UTF-8\n`,
        );
      }
      const hosts = file.hosts();
      return new Map(
        Object.entries(hosts).map(([name, host]): [string, KnownHost] => [
          name,
          { destinations: host.dest_list, token: host.token },
        ]),
      );
    },
    async remember(add, remove) {
      const entries = [...add].map(([name, host]) => [
        name,
        { dest_list: host.destinations, token: host.token },
      ]);
      (await store()).change(Object.fromEntries(entries), [...remove]);
    },
    async call(host, path, form = {}, limitMs = timeoutMs, binary = {}) {
      const { callPcsd } = await import("../../host/pcsd/mod.ts");
      const { destinations, token } = host;
      const target = { destinations, ...(token === "" ? {} : { token }), ...(!asNode && caller()) };
      const answer = await callPcsd(target, path, form, Math.min(timeoutMs, limitMs), binary);
      return answer.ok ? answer : { ok: false, ...answer.failure };
    },
    randomKey: (bytes) => crypto.getRandomValues(new Uint8Array(bytes)),
    async isPair(certificate, key) {
      const { isPair } = await import("../../frontends/api/mod.ts");
      return isPair(certificate, key);
    },
    async accept(token) {
      const { SUPERUSER } = await import("../../frontends/api/mod.ts");
      const given = await givenTokens();
      if (given.userOf(token) === null) given.add(SUPERUSER, token, Date.now());
    },
    async revoke(tokens) {
      const given = await givenTokens();
      const unknown = tokens.filter((token) => given.userOf(token) === null);
      given.remove(tokens.length === 0 ? "all" : [...tokens]);
      return unknown;
    },
    elapsedMs: () => performance.now(),
    sleep: (ms) => Bun.sleep(ms),
  };
}
