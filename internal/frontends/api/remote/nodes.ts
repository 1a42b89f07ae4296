import { z } from "zod";
import { xpathLiteral } from "../../../foundations/xml/mod.ts";
import { dataJson, NodeName } from "../input.ts";
import { Route } from "../route.ts";
import { form } from "./form.ts";
import { unitState } from "./unit-state.ts";

/** The last step of `pcs cluster node remove`. Where the cluster is stopped, its file is edited. */
export const removeNodesFromCib = new Route(form, {
  right: "write",
  input: dataJson(z.object({ node_list: z.array(NodeName) })),
  async handle(world, { node_list }) {
    const { running } = await unitState(world, "pacemaker");
    const onFile = ["env", `CIB_file=${world.path("/var/lib/pacemaker/cib/cib.xml")}`, "cibadmin"];
    for (const name of node_list) {
      const xpath = `--xpath=/cib/configuration/nodes/node[@uname=${xpathLiteral(name)}]`;
      const done = await world.run(
        running
          ? ["crm_node", "--force", "--remove", name]
          : [...onFile, "--delete-all", "--force", xpath],
      );
      if (done.code !== 0) return { code: "failed", message: (done.stdout + done.stderr).trim() };
    }
    return { code: "success", message: "" };
  },
});
