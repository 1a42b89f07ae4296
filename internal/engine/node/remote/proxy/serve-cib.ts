/** Stands in for pacemaker-based. */
import { CibFailures } from "../../../../foundations/cib/mod.ts";
import { Rc } from "../lrmd/messages.ts";
import { orZero, tag, word } from "../lrmd/xml.ts";
import {
  COMMAND_FIELDS,
  callOf,
  hasOption,
  inputOf,
  readCib,
  reply,
  signed,
} from "./cib-command.ts";
import { commitTransaction } from "./cib-transaction.ts";
import { schemaFiles } from "./schema-files.ts";
import { formality, type Service, served, type Tool } from "./service.ts";
import { CIB_OPERATIONS } from "./words.ts";

const CHANGES = "cib_diff_notify";

/** A patch for a CIB newer than any: the tool finds that it has missed some, and asks for all. */
const NEWEST = { admin_epoch: 2 ** 31 - 1, epoch: 0, num_updates: 0 };
const READ_ANEW = tag(
  "diff",
  { format: 2 },
  tag("version", {}, tag("source", NEWEST) + tag("target", NEWEST)),
);

function operate(tool: Tool): void {
  const call = callOf(tool.request);
  if (call === null) return reply(tool, Rc.unsupported);
  tool.ask("cib", signed(tool, call), (answer) => {
    if (!answer.ok) return reply(tool, answer.error.legacy);
    reply(tool, Rc.ok, hasOption(tool.request, "discardReply") ? null : answer.value.output);
  });
}

function sendSchemas(tool: Tool): void {
  const newestThere = inputOf(tool.request)?.get("version") ?? "";
  readCib(tool, { noChildren: true }, (cib) => reply(tool, Rc.ok, schemaFiles(newestThere, cib)));
}

function follow(tool: Tool): void {
  const head = { t: "cib_notify", subt: CHANGES, cib_op: "cib_apply_diff", cib_rc: 0 };
  tool.watch(CHANGES, { cib: true }, (line) => {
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
    served("cib_schemas", "Asks for newer schema files", {}, sendSchemas),
    ...Object.values(CIB_OPERATIONS).map((name) =>
      served(name, "Queries or changes the CIB", COMMAND_FIELDS, operate),
    ),
    served(
      "cib_commit_transact",
      "Makes all of several changes, or none",
      COMMAND_FIELDS,
      commitTransaction,
    ),
    served(
      "cib_notify",
      "Follows the CIB",
      { cib_notify_type: word, cib_notify_activate: orZero },
      (tool, { cib_notify_type: type, cib_notify_activate: wanted }) => {
        if (wanted === 0) tool.unwatch(type);
        else if (type === CHANGES) follow(tool);
        tool.acknowledge(tag("ack", { status: 0 }));
      },
    ),
  ],
};
