/** What `pcs config restore` on another node asks for. */
import { z } from "zod";
import { type Dialect, Refusal, Route } from "../route.ts";
import { form } from "./form.ts";

/** The archive is a form's field of raw bytes, which the usual reader would refuse as no UTF-8. */
const archiveForm: Dialect = {
  ...form,
  methods: ["POST"],
  read(_query, body) {
    const escaped = /(?:^|&)tarball=([^&]*)/.exec(body)?.[1] ?? "";
    const bytes = escaped
      .replaceAll("+", " ")
      .replace(/%([0-9a-f]{2})/gi, (_, hex: string) => String.fromCharCode(Number(`0x${hex}`)));
    return { tarball: bytes };
  },
};

const configRestore = new Route(archiveForm, {
  right: "full",
  input: z.object({ tarball: z.string().min(1, "is empty") }),
  async handle(world, { tarball }) {
    const path = world.path(`/var/lib/pcsd/restore-${world.uuid()}.tar.bz2`);
    world.disk.writeAtomic(path, Buffer.from(tarball, "latin1"), 0o600);
    try {
      const done = await world.run(["pcs", "config", "restore", "--local", path]);
      if (done.code !== 0) throw new Refusal(done.stderr.replace(/^Error: /, "").trim());
      return "Succeeded";
    } finally {
      world.disk.remove(path);
    }
  },
});

/**
 * pcs 0.11 pauses the original's background copying of known-hosts before a restore. muster copies
 * only when a command changes the file, so there is nothing to pause, and nothing to switch on.
 */
const setSyncOptions = new Route(form, {
  right: "full",
  input: z.object({
    sync_thread_pause: z.string().optional(),
    sync_thread_disable: z.string().optional(),
  }),
  handle(_world, { sync_thread_pause: pause, sync_thread_disable: disable }) {
    if (pause !== undefined) return "sync thread paused";
    if (disable !== undefined) return "sync thread disabled";
    throw new Refusal("This pcsd does not synchronize files in the background");
  },
});

export const restoreCommands: Record<string, Route> = {
  config_restore: configRestore,
  set_sync_options: setSyncOptions,
};
