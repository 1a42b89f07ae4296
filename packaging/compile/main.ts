/**
 * Builds dist/muster, one executable, and dist/bin with a symlink for each command. Run with Bun.
 * MUSTER_RUNTIME names another Bun to build on, MUSTER_PROCESSOR (x64, aarch64) what that one runs on.
 */
import { mkdirSync, readFileSync, renameSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { commands } from "../../cmd/commands.ts";
import { rewordCrashTexts } from "./crash-text.ts";
import { directImports } from "./direct-imports.ts";
import { replaceEntry } from "./entry.ts";

const root = resolve(import.meta.dir, "../..");
const dist = resolve(process.env["MUSTER_DIST"] ?? join(root, "dist"));
mkdirSync(dist, { recursive: true });

// Built aside and renamed: a running cluster keeps the executable that it was started with.
const target = join(dist, "muster");
const aside = join(dist, `.muster.${process.pid}`);
const workers = new Bun.Glob("cmd/*/*-worker.ts").scanSync({ cwd: root, absolute: true });
const entrypoints = [join(root, "cmd/main.ts"), ...[...workers].sort()];
const runtime = process.env["MUSTER_RUNTIME"];
const processor = process.env["MUSTER_PROCESSOR"] ?? process.arch;
const executablePath = runtime === undefined ? undefined : resolve(runtime);
// The bundler leaves temporary files in the working directory.
process.chdir(dist);
await Bun.build({
  entrypoints,
  plugins: [directImports],
  minify: { syntax: true, whitespace: true },
  bytecode: true,
  format: "esm",
  // One piece for each command: what a command does not use is not loaded.
  splitting: true,
  compile: {
    outfile: aside,
    // The current folder may be anybody's, and we run as root.
    autoloadBunfig: false,
    autoloadDotenv: false,
    autoloadTsconfig: false,
    autoloadPackageJson: false,
    ...(executablePath !== undefined && {
      executablePath,
      target: `bun-linux-${processor}` as Bun.Build.CompileTarget,
    }),
  },
});
const executable = readFileSync(aside);
replaceEntry(executable);
rewordCrashTexts(executable);
writeFileSync(aside, executable);
renameSync(aside, target);

const bin = join(dist, "bin");
rmSync(bin, { recursive: true, force: true });
mkdirSync(bin);
for (const name of ["muster", ...Object.keys(commands)]) {
  if (commands[name]?.subcommand !== true) symlinkSync("../muster", join(bin, name));
}
console.log(`built ${target}`);
