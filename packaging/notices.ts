/** Prints the notices of all that the executable contains, from the installed packages. */
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";

const root = join(import.meta.dir, "..");
const read = (...path: string[]): string => readFileSync(join(root, ...path), "utf8").trim();
const section = (title: string, text: string): string =>
  `${title}\n${"=".repeat(title.length)}\n\n${text}\n`;

interface Locked {
  version: string;
  license: string;
  dev?: boolean;
}

/** For a library that only names its licence. MIT's terms are the same for all, so zod's text serves. */
function declaredLicence(folder: string, license: string): string {
  const { author } = JSON.parse(read(folder, "package.json"));
  if (license !== "MIT" || author === undefined)
    throw new Error(`${folder} has no licence file, so it cannot be shipped`);
  const terms = /Permission is hereby.*/s.exec(read("node_modules/zod/LICENSE"))![0];
  return `By ${author.name ?? author}. It has no licence file; its package.json names this licence:\n\n${terms}`;
}

function library([folder, { version, license }]: [string, Locked]): string {
  const files = readdirSync(join(root, folder)).filter((name) =>
    /^(licen[cs]e|notice|copy)/i.test(name),
  );
  const texts = files.sort().map((name) => read(folder, name));
  if (texts.length === 0) texts.push(declaredLicence(folder, license));
  return section(
    `${folder.split("node_modules/").at(-1)} ${version} (${license})`,
    texts.join("\n\n"),
  );
}

const locked: Record<string, Locked> = JSON.parse(read("package-lock.json")).packages;
const libraries = Object.entries(locked).filter(([folder, { dev }]) => folder !== "" && !dev);
const runtime = section(
  `Bun ${Bun.version} (revision ${Bun.revision}), with changed entry point and crash texts`,
  read("node_modules/bun-types/docs/project/license.mdx").replace(/^---.*?---\s+/s, ""),
);
await Bun.write(Bun.stdout, [runtime, ...libraries.map(library)].join("\n\n"));
