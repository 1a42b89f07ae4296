/** Changes of the secrets' files as shell scripts, which any node can run whatever its version. */

import { existsSync } from "node:fs";
import { dirname, join } from "node:path";
import { shellQuote } from "../../internal/foundations/base/mod.ts";
import { SECRETS_FOLDER, sumOf } from "../../internal/host/agents/mod.ts";
import { readRegular } from "../../internal/host/files/mod.ts";
import { underRoot } from "../../internal/host/os/mod.ts";

/**
 * In braces, so that half a script does nothing. The folders above belong to hacluster, who must
 * not lead root elsewhere.
 */
function script(lines: string[]): string {
  const folder = underRoot(SECRETS_FOLDER);
  return `{ set -e; umask 077
mkdir -p ${shellQuote(folder)}; cd -P ${shellQuote(folder)}
case $PWD in */lrm/secrets) [ -O . ] ;; *) false ;; esac ||
  { echo "$PWD must be a folder lrm/secrets that belongs to $(id -un)" >&2; exit 1; }
${lines.join("\n")}
}\n`;
}

/** All are on disk before the first takes its place: a value and its sum change together. */
function writing(files: [path: string, content: Buffer][]): string[] {
  const aside = files.map(
    ([path, content], at) =>
      `mkdir -p ./${shellQuote(dirname(path))}; echo ${content.toBase64()} | base64 -d >.$$.${at}; sync .$$.${at}`,
  );
  return [...aside, ...files.map(([path], at) => `mv -fT .$$.${at} ./${shellQuote(path)}`)];
}

export function storeScript(resource: string, name: string, value: string): string {
  const path = join(resource, name);
  const sum = sumOf(Buffer.from(value));
  return script(
    writing([
      [path, Buffer.from(`${value}\n`)],
      [`${path}.sign`, Buffer.from(`${sum}\n`)],
    ]),
  );
}

export function removeScript(resource: string, name: string): string {
  const path = shellQuote(join(resource, name));
  return script([`rm -f ./${path} ./${path}.sign`]);
}

/** Gives a node the files of this one, and no others. */
export function mirrorScript(): string {
  const folder = underRoot(SECRETS_FOLDER);
  if (!existsSync(folder))
    throw new Error(`there is no ${folder}: run this as root on a node that has the secrets`);
  const paths = [...new Bun.Glob("*/*").scanSync(folder)];
  const kept = ["", ...paths].map(shellQuote).join("|");
  return script([
    ...writing(paths.map((path) => [path, readRegular(join(folder, path))])),
    `for file in */*; do case $file in ${kept}) ;; *) rm -f "./$file" ;; esac; done`,
  ]);
}
