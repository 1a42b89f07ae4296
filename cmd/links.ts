/** `muster links`: the executable's other names, where no package has made them. */

import { lstatSync, mkdirSync, readlinkSync, symlinkSync, unlinkSync } from "node:fs";
import { basename, join } from "node:path";
import {
  errOut,
  form,
  out,
  ownCommand,
  REPORT_OPTIONS,
} from "../internal/command-support/program/mod.ts";
import { commands } from "./commands.ts";

export const main = ownCommand({
  forms: {
    "": form({
      args: "FOLDER",
      about: `Makes a link to this executable for each program in FOLDER, so that pcs, crm_mon and the others are
available under their own names. Other files of these names are left alone.`,
      options: {
        remove: { type: "boolean", description: "remove those links" },
        ...REPORT_OPTIONS,
      },
      run: ({ remove, _: [folder] }) => changeLinks(folder!, remove === true),
    }),
  },
  examples: { "muster links ~/.local/bin": "get pcs and the other programs without a package" },
  exitCodes: { 0: "done", 1: "a link was not made, or a wrong command line" },
  usageCode: 1,
});

function changeLinks(folder: string, remove: boolean): number {
  const paths = Object.keys(commands)
    .filter((name) => commands[name]?.subcommand !== true)
    .map((name) => join(folder, name));
  try {
    const ours = paths.filter(isOurs);
    for (const path of ours) unlinkSync(path);
    if (!remove) return link(folder, paths);
    out(`removed ${ours.length} links from ${folder}\n`);
    return 0;
  } catch (error) {
    errOut(
      `muster links: cannot change ${folder} (${(error as Error).message}): name a folder that you can write to\n`,
    );
    return 1;
  }
}

function isOurs(path: string): boolean {
  const entry = lstatSync(path, { throwIfNoEntry: false });
  return (
    entry?.isSymbolicLink() === true && basename(readlinkSync(path)) === basename(process.execPath)
  );
}

function link(folder: string, paths: string[]): number {
  mkdirSync(folder, { recursive: true });
  const taken = paths.filter((path) => lstatSync(path, { throwIfNoEntry: false }));
  for (const path of paths) if (!taken.includes(path)) symlinkSync(process.execPath, path);
  out(`made ${paths.length - taken.length} links in ${folder}\n`);
  for (const path of taken) errOut(`muster links: ${path} is another program and was left alone\n`);
  return taken.length === 0 ? 0 : 1;
}
