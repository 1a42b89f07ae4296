/**
 * Gets the runtime for another processor from npm, as package-lock.json has it, and prints its path.
 * Usage: bun run packaging/runtime.ts x64|aarch64 FOLDER
 */
import { join } from "node:path";
import { $ } from "bun";

const [processor, folder = "."] = process.argv.slice(2);
const name = `@oven/bun-linux-${processor}`;
const { packages } = await Bun.file(join(import.meta.dir, "../package-lock.json")).json();
const { version, integrity } = packages[`node_modules/${name}`];

const packed = await $`npm pack --loglevel=error --pack-destination ${folder} ${name}@${version}`
  .nothrow()
  .quiet();
if (packed.exitCode !== 0) fail(`npm could not get it\n${packed.stderr}`);
const tarball = join(folder, packed.text().trim());
const hash = Bun.CryptoHasher.hash("sha512", await Bun.file(tarball).bytes(), "base64");
if (`sha512-${hash}` !== integrity) fail("its checksum is not that of package-lock.json");
await $`tar -C ${folder} -xzf ${tarball} package/bin/bun`;
console.log(join(folder, "package/bin/bun"));

function fail(why: string): never {
  console.error(`package: ${name} ${version}: ${why}`);
  process.exit(1);
}
