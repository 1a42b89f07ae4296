/** Booth's configuration and key. All routes take `full`: whoever has the key can move tickets. */
import { z } from "zod";
import {
  authfileOf,
  BOOTH_FOLDER,
  isBoothFileName,
  parseBoothConf,
} from "../../../administration/pcs/mod.ts";
import { settingsText } from "../../../foundations/base/mod.ts";
import { dataJson, json } from "../input.ts";
import { type CallerWorld, Refusal, Route } from "../route.ts";
import { isUsable, putOne } from "./files.ts";
import { form } from "./form.ts";

const File = z.object({
  name: z.string().refine(isBoothFileName, "is not allowed"),
  data: z.string(),
});

function typeOf(isKey: boolean): string {
  return isKey ? "booth_authfile" : "booth_config";
}

const setConfig = new Route(form, {
  right: "full",
  input: dataJson(
    z.object({
      config: File,
      authfile: File.refine(
        ({ data }) => isUsable(typeOf(true), data),
        "is empty or damaged",
      ).nullish(),
    }),
  ),
  handle(world, { config, authfile }) {
    // The key comes first: a configuration without its key is of no use.
    for (const file of authfile ? [authfile, config] : [config]) {
      const type = typeOf(file === authfile);
      const { code, message } = putOne(world, { ...file, type, rewrite_existing: true });
      if (code === "unexpected") {
        throw new Refusal(`Unable to save booth configuration: ${file.name}: ${message}`);
      }
    }
    return "Booth configuration saved.";
  },
});

const SavedFile = File.extend({ is_authfile: z.boolean().default(false) }).refine(
  ({ is_authfile, data }) => isUsable(typeOf(is_authfile), data),
  "is empty or damaged",
);

const saveFiles = new Route(form, {
  right: "full",
  input: z.object({ data_json: json(z.array(SavedFile)), rewrite_existing: z.string().optional() }),
  handle(world, { data_json: files, rewrite_existing }) {
    const [existing, saved, failed]: [string[], string[], Record<string, string>] = [[], [], {}];
    for (const { name, data, is_authfile } of files) {
      const { code, message } = putOne(world, {
        name,
        data,
        type: typeOf(is_authfile),
        rewrite_existing: rewrite_existing !== undefined,
      });
      if (code === "unexpected") failed[name] = message;
      else (code === "written" ? saved : existing).push(name);
    }
    return { existing, saved, failed };
  },
});

function readKey(world: CallerWorld, path: string): { name: string; data: string } {
  const name = path.slice(BOOTH_FOLDER.length + 1);
  if (!path.startsWith(`${BOOTH_FOLDER}/`) || !isBoothFileName(name)) {
    throw new Refusal(`Authfile of specified config is not in '${BOOTH_FOLDER}'`);
  }
  const key = world.disk.read(world.path(path));
  if (key === null) throw new Refusal(`Unable to read booth key '${path}': it does not exist`);
  return { name, data: Buffer.from(key).toString("base64") };
}

const getConfig = new Route(form, {
  right: "full",
  input: z.object({ name: File.shape.name.default("booth") }),
  handle(world, input) {
    const name = `${input.name}.conf`;
    const bytes = world.disk.read(world.path(`${BOOTH_FOLDER}/${name}`));
    if (bytes === null) throw new Refusal("Config doesn't exist");
    const data = settingsText(bytes);
    const lines = parseBoothConf(data);
    if ("wrong" in lines) {
      throw new Refusal(
        `Unable to read booth config '${name}': unexpected line '${lines.wrong[0]}'`,
      );
    }
    const path = authfileOf(lines);
    const authfile = path === null ? { name: null, data: null } : readKey(world, path);
    return { config: { name, data }, authfile };
  },
});

export const boothCommands: Record<string, Route> = {
  booth_set_config: setConfig,
  booth_save_files: saveFiles,
  booth_get_config: getConfig,
};
