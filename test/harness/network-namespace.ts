/** Shell scripts in a network namespace of their own. */

/** Unprivileged where the kernel lets users have namespaces. */
export const UNSHARE: string[] = ["unshare", process.getuid?.() === 0 ? "-n" : "-rn"];

export function inNamespace(
  script: string,
  env: Record<string, string> = {},
): { code: number; output: string } {
  const child = Bun.spawnSync([...UNSHARE, "sh", "-c", script], {
    env: { PATH: "/usr/sbin:/usr/bin:/sbin:/bin", ...env },
    stderr: "pipe",
  });
  return { code: child.exitCode, output: child.stdout.toString() + child.stderr.toString() };
}

export const hasNamespaces: boolean =
  Bun.which("unshare") !== null &&
  Bun.which("ip") !== null &&
  inNamespace("ip link add d0 type veth peer name d1").code === 0;
