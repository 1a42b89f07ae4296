/**
 * `npm run lab` lists the checks on machines, from the table in README.md.
 * `npm run lab -- NAME [ARGUMENT…]` runs one, with a package built from this tree unless LAB_DEB names one.
 */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { quickPackage, unusable } from "./harness/machines.ts";

/** The table of variables is left out, since their names are in capitals. */
const programs = [
  ...readFileSync(join(import.meta.dir, "README.md"), "utf8").matchAll(
    /^\| (`[^A-Z].*?) \| (.*) \|$/gm,
  ),
].flatMap(([, files, about]) =>
  [...files!.matchAll(/`([^` ]+)[^`]*`/g)].map(([, file]) => ({
    name: file!.replace(/^(\.\.\/\w+|(?!platforms)\w+)\/|\.(ts|sh)$/g, ""),
    path: join(import.meta.dir, file!),
    about: about!.replaceAll("`", ""),
  })),
);

function fail(text: string): never {
  console.error(text);
  process.exit(2);
}

const [wanted, ...words] = process.argv.slice(2);
if (wanted === undefined || wanted === "--help") {
  console.log(
    "Usage: npm run lab -- NAME [STACK [CHECK…]]\nThe stack is 'local' (muster) or 'reference' (the originals).\n",
  );
  for (const { name, about } of programs) console.log(`  ${name.padEnd(27)} ${about}`);
  process.exit(0);
}
const { path } =
  programs.find(({ name }) => name === wanted.replace(/\.(ts|sh)$/, "")) ??
  fail(`No check is called '${wanted}'. 'npm run lab' lists them.`);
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
