/**
 * `npm run lab` lists the checks on machines, from the table in programs.ts.
 * `npm run lab -- NAME [ARGUMENT…]` runs one, with a package built from this tree unless LAB_DEB names one.
 */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { quickPackage, unusable } from "./harness/machines.ts";
import { nameOf, PROGRAMS } from "./programs.ts";

function fail(text: string): never {
  console.error(text);
  process.exit(2);
}

const [wanted, ...words] = process.argv.slice(2);
if (wanted === undefined || wanted === "--help") {
  console.log(
    "Usage: npm run lab -- NAME [STACK [CHECK…]]\nThe stack is 'local' (muster) or 'reference' (the originals).\n",
  );
  for (const program of PROGRAMS)
    console.log(`  ${nameOf(program).padEnd(27)} ${program.about.replaceAll("`", "")}`);
  process.exit(0);
}
const { file } =
  PROGRAMS.find((program) => nameOf(program) === wanted.replace(/\.(ts|sh)$/, "")) ??
  fail(`No check is called '${wanted}'. 'npm run lab' lists them.`);
const path = join(import.meta.dir, file);
const missing = unusable();
if (missing !== null) fail(missing);
const source = readFileSync(path, "utf8");
// The upgrades take LAB_DEB for the earlier release, and the checks of other platforms need all packages.
if (!/upgrade|platforms/.test(wanted)) process.env["LAB_DEB"] ??= quickPackage();
// These scripts run only muster, and take its package in the place of the stack.
const takesPackage = /^# .*\.sh PACKAGE\.deb/m.test(source) && !words[0]?.endsWith(".deb");
if (takesPackage && words[0] === "reference") fail(`${wanted} runs only with the stack 'local'.`);
const argv = [
  ...(path.endsWith(".ts") ? [process.execPath] : []),
  path,
  ...(takesPackage
    ? [process.env["LAB_DEB"]!, ...words.slice(words[0] === "local" ? 1 : 0)]
    : words),
];
if (takesPackage) delete process.env["LAB_DEB"];
process.exit(
  await Bun.spawn(argv, { env: process.env, stdio: ["inherit", "inherit", "inherit"] }).exited,
);
