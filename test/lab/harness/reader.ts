/** A member of haclient whose ACL reads everything but passwords, and how she asks pcsd. */
import { must, on } from "./machines.ts";
import { rest } from "./services.ts";

export const SECRET = "kept-from-reader";

/** Also the service `web`, which has that password. */
export async function makeReader(nodes: readonly string[]): Promise<void> {
  for (const node of nodes)
    must(node, "useradd -m -G haclient reader && echo reader:lab | chpasswd");
  must(
    "node1",
    `set -e; pcs resource create web ocf:pacemaker:Dummy passwd=${SECRET} op monitor interval=2s
    pcs acl role create looking read xpath /cib deny xpath "//nvpair[@name='passwd']"
    pcs acl user create reader looking; pcs acl enable`,
  );
  await rest("node1");
}

export function logIn(user: string): string {
  return must(
    "node1",
    `curl -sk -d username=${user} -d password=lab https://node1:2224/remote/auth`,
  );
}

/** The answer's body, then its status. */
export function askPcsd(token: string, path: string, input: Record<string, unknown> = {}): string {
  const data = path.startsWith("api/")
    ? `--json '${JSON.stringify(input)}'`
    : Object.entries(input)
        .map(([name, value]) => `--data-urlencode '${name}=${JSON.stringify(value)}'`)
        .join(" ");
  return on(
    "node1",
    `curl -sk -m 90 -w ' %{http_code}' -b token=${token} ${data} https://node1:2224/${path}`,
  ).out;
}
