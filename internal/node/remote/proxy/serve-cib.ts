/** Stands in for pacemaker-based. */
import { z } from "zod";
import { CibFailures } from "../../../cib/mod.ts";
import { printXml } from "../../../xml/mod.ts";
import { Rc } from "../lrmd/messages.ts";
import { orZero, tag, word } from "../lrmd/xml.ts";
import { formality, type Service, served, type Tool } from "./service.ts";
import { CIB_FLAGS, CIB_OPERATIONS, CibOption } from "./words.ts";

const command = z.object({
  cib_section: z.string().optional(),
  cib_callopt: orZero,
  cib_user: word.optional(),
});

/** A patch for a CIB newer than any: the tool finds that it has missed some, and asks for all. */
const NEWEST = { admin_epoch: 2 ** 31 - 1, epoch: 0, num_updates: 0 };
const READ_ANEW = tag(
  "diff",
  { format: 2 },
  tag("version", {}, tag("source", NEWEST) + tag("target", NEWEST)),
);

function reply(tool: Tool, rc: number, output: string | null = null): void {
  const echoed = ["cib_op", "cib_callid", "cib_callopt"].map((key) => [key, tool.request.get(key)]);
  const head = { t: "cib", ...Object.fromEntries(echoed), cib_clientid: tool.session, cib_rc: rc };
  tool.reply(tag("cib-reply", head, output === null ? "" : tag("cib_calldata", {}, output)));
}

function operate(tool: Tool, operation: string, fields: z.output<typeof command>): void {
  const has = (option: keyof typeof CibOption) => (fields.cib_callopt & CibOption[option]) !== 0;
  if (has("dryRun")) return reply(tool, Rc.unsupported);
  const input = tool.request.first("cib_calldata")?.first();
  const call = {
    operation: operation === "delete" && has("multiple") ? "delete_all" : operation,
    [has("xpath") ? "xpath" : "scope"]: fields.cib_section,
    input: input && printXml(input),
    ...Object.fromEntries(CIB_FLAGS.map((flag) => [flag, has(flag)])),
    caller: fields.cib_user ? { user: fields.cib_user } : null,
  };
  tool.ask("cib", call, (answer) => {
    if (answer.ok) reply(tool, Rc.ok, has("discardReply") ? null : answer.value.output);
    else reply(tool, answer.error.legacy);
  });
}

function follow(tool: Tool): void {
  const head = { t: "cib_notify", subt: "cib_diff_notify", cib_op: "cib_apply_diff", cib_rc: 0 };
  tool.watch({ cib: true }, (line) => {
    const patch = line.type === "patch" ? line.xml : READ_ANEW;
    tool.event(tag("notify", head, tag("cib_update_result", {}, patch)));
  });
}

export const cibService: Service = {
  kindIn: "cib_op",
  refuse: (tool) => reply(tool, CibFailures.notSupported.legacy),
  requests: [
    formality("register", "A tool says who it is", (tool) => reply(tool, Rc.ok)),
    formality("noop", "Asks for a sign of life", (tool) => reply(tool, Rc.ok)),
    formality("cib_schemas", "Asks for newer schema files; ours are no files", (tool) =>
      reply(tool, Rc.ok, tag("schemas")),
    ),
    ...Object.entries(CIB_OPERATIONS).map(([operation, name]) =>
      served(name, "Queries or changes the CIB", command.shape, (tool, fields) =>
        operate(tool, operation, fields),
      ),
    ),
    served(
      "cib_notify",
      "Follows the CIB",
      { cib_notify_type: word, cib_notify_activate: orZero },
      (tool, { cib_notify_type: type, cib_notify_activate: wanted }) => {
        if (type === "cib_diff_notify" && wanted !== 0) follow(tool);
        tool.acknowledge(tag("ack", { status: 0 }));
      },
    ),
  ],
};
