/** Commands of API v1 that pcs calls under `/remote`, with their parameters in a form. */
import { z } from "zod";
import { json, NodeName, Word } from "../input.ts";
import { pcs, Status, Wait } from "../library.ts";
import { Refusal, Route } from "../route.ts";
import { reports } from "../v1.ts";
import type { CommandResult } from "../world.ts";
import { form } from "./form.ts";

/** The envelope of API v1, with reports in the older layout that these routes have kept. */
function envelope({ code, stdout, stderr }: CommandResult): object {
  return {
    status: code === 0 ? "success" : "error",
    status_msg: null,
    report_list: reports(stderr).map(({ severity, message }) => ({
      severity: severity.level,
      code: message.code,
      info: message.payload,
      forceable: null,
      report_text: message.message,
    })),
    data: code === 0 ? stdout : null,
  };
}

/** For `pcs dr status`. Without parameters, the answer is the bare text. */
const statusText = new Route(form, {
  right: "read",
  input: z.object({ data_json: json(Status).optional() }),
  async handle(world, { data_json: argv }) {
    if (argv !== undefined) return envelope(await world.run(argv));
    const done = await world.run(["pcs", "status"]);
    if (done.code !== 0) throw new Refusal((done.stderr || done.stdout).trim());
    return done.stdout;
  },
});

const NewNode = z.object({
  name: NodeName,
  addrs: z.array(Word).nullish(),
  devices: z.array(Word).nullish(),
  watchdog: Word.nullish(),
});

const AddNodes = z
  .object({
    nodes: z.tuple([NewNode], "must hold exactly one node"),
    wait: Wait,
    start: z.boolean().default(false),
    enable: z.boolean().default(false),
    no_watchdog_validation: z.boolean().default(false),
    force_flags: z.array(z.string()).default([]),
  })
  .transform(({ nodes: [node], wait, force_flags: forced, ...given }) => {
    const flags = {
      ...Object.fromEntries(wait.map((option) => [option, true])),
      "--start": given.start,
      "--enable": given.enable,
      "--no-watchdog-validation": given.no_watchdog_validation,
      "--force": forced.includes("FORCE"),
      "--skip-offline": forced.includes("SKIP_OFFLINE_NODES"),
    };
    return pcs(flags, [
      "cluster",
      "node",
      "add",
      node.name,
      ...(node.addrs ?? []).map((address) => `addr=${address}`),
      ...(node.watchdog ? [`watchdog=${node.watchdog}`] : []),
      ...(node.devices ?? []).map((device) => `device=${device}`),
    ]);
  });

/** For `pcs cluster node add-outside`. */
const addNodes = new Route(form, {
  right: "full",
  input: z.object({ data_json: json(AddNodes) }),
  handle: async (world, { data_json: argv }) => envelope(await world.run(argv)),
});

export const libraryForms: Record<string, Route> = {
  cluster_status_plaintext: statusText,
  cluster_add_nodes: addNodes,
};
