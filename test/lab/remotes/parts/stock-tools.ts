/** The root `remote` has Pacemaker's daemon but none of its tools: they are taken from `reference`. */
import { lstatSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { ensure } from "../../harness/checks.ts";
import { LAB_DIR, lab } from "../../harness/machines.ts";

const PACKAGES =
  "{pacemaker-cli-utils,libpacemaker,libpe-status,libcrmcluster,libc{fg,map,pg,orosync},libquorum}";

/** Where the host has what the machines see as /lab. */
export const SHARED = join(LAB_DIR, "run", process.env["LAB_ID"]!, "fence");

/** Writes /lab/NAME with the tools and whatever else `more` tells tar to take. */
export function packStockTools(name: string, more: string[] = []): void {
  const root = lab("rootfs", "reference").out.trim();
  const lists = new Bun.Glob(`var/lib/dpkg/info/${PACKAGES}*.list`).scanSync(root);
  const files = [...lists]
    .flatMap((list) => readFileSync(join(root, list), "utf8").split("\n"))
    .filter((path) => /^\/usr\/(sbin|lib)\//.test(path) && !lstatSync(root + path).isDirectory())
    .map((path) => `.${path}`);
  const tools = ["-C", root, "./usr/sbin/crm_node", ...files];
  const packed = Bun.spawnSync(["tar", "-cf", join(SHARED, name), ...more, ...tools]);
  ensure(packed.success, String(packed.stderr));
}
