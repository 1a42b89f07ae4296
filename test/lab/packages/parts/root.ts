/** A throw-away root over one of the lab's, with the files of a cluster in it. Nothing is started. */
import {
  copyFileSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { dirname, join } from "node:path";
import { ensure } from "../../harness/checks.ts";
import { lab, type Ran } from "../../harness/machines.ts";

export interface Order {
  name: string;
  /** The lab's root that it begins with. */
  base: string;
  /** Packages that it needs in /tmp: `new.deb`, `old.rpm`. */
  needs: string[];
  steps: Step[];
}

/** Its title, and what is done and looked at. */
export type Step = [string, (root: Root) => unknown];

export const UNITS = ["corosync", "pacemaker", "pcsd"];
export const CLUSTER_FILES = [
  "/etc/corosync/corosync.conf",
  "/etc/corosync/authkey",
  "/etc/pacemaker/authkey",
  "/var/lib/corosync/ringid_1",
  "/var/lib/pacemaker/cib/cib.xml",
  "/var/lib/pacemaker/cib/cib-1.raw",
  "/var/lib/pcsd/known-hosts",
  "/var/lib/pcsd/pcsd.key",
  "/var/log/corosync/corosync.log",
  "/var/log/pacemaker/pacemaker.log",
  "/var/log/pcsd/pcsd.log",
];

const ENTER = `mount -t proc proc "$0/proc" && mount --rbind /dev "$0/dev" && exec chroot "$0" bash -ec "$1"`;
const ENVIRONMENT = {
  PATH: "/usr/sbin:/usr/bin:/sbin:/bin",
  HOME: "/root",
  DEBIAN_FRONTEND: "noninteractive",
};
const APT = `APT::Get::Assume-Yes "true"; APT::Install-Recommends "false"; quiet "2";
Dpkg::Options { "--force-confold"; "--force-unsafe-io"; };\n`;

export class Root {
  readonly #scratch = mkdtempSync("/var/tmp/muster-packages.");
  readonly path = join(this.#scratch, "root");
  #files: string[] = [];
  #units: string[] = [];
  #user = "";

  constructor(base: string) {
    for (const name of ["root", "upper", "work"]) mkdirSync(join(this.#scratch, name));
    const layers = `lowerdir=${lab("rootfs", base).out.trim()},upperdir=${this.#scratch}/upper,workdir=${this.#scratch}/work`;
    const mounted = Bun.spawnSync(["mount", "-t", "overlay", "overlay", "-o", layers, this.path]);
    ensure(mounted.success, `${mounted.stderr}`);
    copyFileSync("/etc/resolv.conf", join(this.path, "etc/resolv.conf"));
    this.write("/usr/sbin/policy-rc.d", "#!/bin/sh\nexit 101\n", 0o755);
    this.write("/etc/apt/apt.conf.d/test", APT);
  }

  [Symbol.dispose](): void {
    if (Bun.spawnSync(["umount", this.path]).success) rmSync(this.#scratch, { recursive: true });
  }

  run(line: string, timeout = 900_000): Ran {
    const words = ["unshare", "--mount", "--pid", "--fork", "sh", "-c", ENTER, this.path, line];
    const done = Bun.spawnSync(words, { env: ENVIRONMENT, stdin: "ignore", timeout });
    return { ok: done.success, out: `${done.stdout}${done.stderr}` };
  }

  must(line: string): string {
    const { ok, out } = this.run(line);
    ensure(ok, `# ${line}\n${out.slice(-1500)}`);
    return out;
  }

  has(path: string): boolean {
    return existsSync(join(this.path, path));
  }

  write(path: string, text: string, mode = 0o644): void {
    mkdirSync(dirname(join(this.path, path)), { recursive: true });
    writeFileSync(join(this.path, path), text, { mode });
  }

  /** Makes it a node of a cluster, with these files besides the usual ones. */
  configure(files: string[] = [], units = UNITS): void {
    this.#files = [...CLUSTER_FILES, ...files];
    this.#units = units;
    for (const file of this.#files) this.write(file, `# my ${file}\n`);
    this.must(`systemctl enable ${units.join(" ")}`);
    this.#user = this.must("id hacluster");
  }

  ensureFiles(): void {
    const lost = this.#files.filter(
      (file) => !this.has(file) || readFileSync(join(this.path, file), "utf8") !== `# my ${file}\n`,
    );
    ensure(lost.length === 0, `lost: ${lost.join(" ")}`);
    this.ensureUser();
  }

  ensureUser(): void {
    ensure(this.must("id hacluster") === this.#user, "hacluster is another user");
  }

  /** All that the node needs at its next boot is as it was configured. */
  ensureCluster(): void {
    this.ensureFiles();
    for (const unit of this.#units)
      this.must(`test -e /etc/systemd/system/multi-user.target.wants/${unit}.service`);
    this.must("ls -d /etc/pam.d/pcsd /var/lib/pacemaker/pengine /usr/sbin/pcs");
  }
}
