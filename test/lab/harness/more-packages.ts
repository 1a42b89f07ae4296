import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { LAB_DIR, unusable } from "./machines.ts";

/** The nodes have no network: Debian packages go into the layer that they share, before they boot. */
export function withPackages(...names: string[]): void {
  if (unusable() !== null) return;
  const setup = join(LAB_DIR, `${names.join("+")}.sh`);
  const resolver = `cat >/etc/resolv.conf <<'X'\n${readFileSync("/etc/resolv.conf", "utf8")}\nX`;
  // Here needrestart would see the host's processes.
  const apt = "NEEDRESTART_SUSPEND=1 apt-get -qq -y --no-install-recommends install";
  writeFileSync(
    setup,
    `${resolver}\n${apt} ${names.join(" ")} >/dev/null && rm /etc/resolv.conf\n`,
  );
  process.env["LAB_SETUP"] = setup;
}
