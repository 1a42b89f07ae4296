import { restoreNode } from "../../internal/administration/pcs/mod.ts";
import { makeEnvironment } from "../../internal/command-support/pcs/mod.ts";
import { errOut, form, out, STEP_OPTIONS } from "../../internal/command-support/program/mod.ts";

export const restore = form({
  args: "NODE",
  about: `Gives a blank or outdated machine this node's corosync.conf, keys, tokens, certificates and SBD
settings. NODE keeps its id, attributes and constraints. Run it on a healthy node.`,
  options: {
    start: { type: "boolean", description: "then start the cluster on NODE" },
    force: {
      type: "boolean",
      description: "go on although this node has no quorum, or NODE belongs to another cluster",
    },
    ...STEP_OPTIONS,
  },
  run: ({ start = false, force = false, _: [node] }) =>
    restoreNode(node!, { start, force }, makeEnvironment(), { out, err: errOut }),
});
