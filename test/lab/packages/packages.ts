/**
 * Orders of installing, upgrading and purging, each in a throw-away root: after every step the cluster
 * has what it needs and dpkg still installs. Needs the lab's roots and the host's package mirror.
 * Usage: [RELEASED=FOLDER] bun run test/lab/packages/packages.ts FOLDER [ORDER …]
 * The folders hold the .deb and the .rpm of this build and of the last release; the first also the name packages.
 */
import { copyFileSync, mkdirSync } from "node:fs";
import { basename, join } from "node:path";
import { unpacked } from "../../upgrade/packages.ts";
import { choose } from "../harness/checks.ts";
import { unusable } from "../harness/machines.ts";
import { DEB_ORDERS } from "./parts/deb.ts";
import { type Order, Root } from "./parts/root.ts";
import { RPM_ORDERS } from "./parts/rpm.ts";

const [built = "dist/packages", ...wanted] = process.argv.slice(2);
const PROCESSOR = process.arch === "arm64" ? "{arm64,aarch64}" : "{amd64,x86_64}";

/** The file behind `new.deb`, `old.rpm` and so on. */
function find(need: string): string | undefined {
  const [age, format] = need.split(".");
  const cwd = age === "new" ? built : process.env["RELEASED"];
  if (cwd === undefined) return undefined;
  return [...new Bun.Glob(`muster*${PROCESSOR}.${format}`).scanSync({ cwd, absolute: true })]
    .sort()
    .at(-1);
}

function namePackages(): string[] {
  return [...new Bun.Glob("*{_all.deb,.noarch.rpm}").scanSync({ cwd: built, absolute: true })];
}

async function play(order: Order): Promise<string> {
  const missing = order.needs.find((need) => find(need) === undefined);
  const why = unusable() ?? (missing === undefined ? null : `no ${missing} is given`);
  if (why !== null) return `SKIPPED ${order.name}: ${why}`;
  using root = new Root(order.base);
  for (const need of order.needs) {
    const file = need.endsWith(".deb") ? await unpacked(find(need)!) : find(need)!;
    copyFileSync(file, join(root.path, "tmp", need));
  }
  mkdirSync(join(root.path, "tmp/names"));
  for (const file of namePackages())
    copyFileSync(file, join(root.path, "tmp/names", basename(file)));
  const done: string[] = [];
  try {
    for (const [title, run] of order.steps) {
      done.push(title);
      run(root);
    }
    return `ok      ${order.name}: ${done.join(" → ")}`;
  } catch (error) {
    process.exitCode = 1;
    return `FAILED  ${order.name}: ${done.join(" → ")}: ${(error as Error).message}`;
  }
}

// Signals are heard between two orders, when no root is mounted.
for (const signal of ["SIGINT", "SIGTERM"]) process.on(signal, () => process.exit(1));
for (const order of choose([...DEB_ORDERS, ...RPM_ORDERS], wanted)) {
  console.log(await play(order));
  await Bun.sleep(1);
}
