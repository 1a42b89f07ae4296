/**
 * lintian and rpmlint find no error for which packaging/README.md gives no reason.
 * Usage: bun run test/lab/packages/lint.ts PACKAGE.deb PACKAGE.rpm
 */
import { copyFileSync, readFileSync } from "node:fs";
import { basename, join } from "node:path";
import { ensure } from "../harness/checks.ts";
import { lab, unusable } from "../harness/machines.ts";
import { Root } from "./parts/root.ts";

const reasons = readFileSync(join(import.meta.dir, "../../../packaging/README.md"), "utf8");

function lint(root: Root, file: string): void {
  const name = basename(file);
  copyFileSync(file, join(root.path, "tmp", name));
  const { ok, out } = root.run(
    `${name.endsWith(".deb") ? "lintian --allow-root" : "rpmlint"} /tmp/${name}`,
  );
  const errors = [...out.matchAll(/(?:^E: muster:| E:) (\S+).*/gm)];
  const unexplained = errors.filter(([, tag]) => !reasons.includes(`\`${tag}\``));
  if (unexplained.length === 0 && (ok || errors.length > 0))
    return console.log(`ok      ${name}: ${errors.length} errors, each with a reason`);
  console.log(`FAILED  ${name}:\n${unexplained.map(([line]) => line).join("\n") || out}`);
  process.exitCode = 1;
}

const files = process.argv.slice(2);
ensure(files.length > 0, "name the packages");
if (unusable() !== null) console.log(`SKIPPED: ${unusable()}`);
else {
  const made = lab("rootfs", "linters", "lintian", "rpmlint");
  ensure(made.ok, made.out);
  using root = new Root("linters");
  // Debian's rpmlint needs it and does not say so.
  root.must("apt-get install rpm");
  for (const file of files) lint(root, file);
}
