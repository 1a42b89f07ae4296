import type { PcsContext } from "../frame/context.ts";
import type { ResourcesData } from "./data.ts";

/** Stands in the CIB for a value that `cibsecret` keeps in a file on each node. */
const SECRET_MARK = "lrm://";
const SECRETS_FOLDER = "/var/lib/pacemaker/lrm/secrets";

/** `--show-secrets`: adds this node's value to each secret parameter in `data`. */
export async function revealSecrets(context: PcsContext, data: ResourcesData): Promise<void> {
  for (const resource of [...data.primitives, ...data.groups, ...data.clones]) {
    for (const pair of resource.instance_attributes[0]?.nvpairs ?? []) {
      if (pair.value !== SECRET_MARK || `${resource.id}${pair.name}`.includes("/")) continue;
      const text = await context.env.systemFile(`${SECRETS_FOLDER}/${resource.id}/${pair.name}`);
      if (text.ok) pair.secret = text.value.replace(/\n+$/, "");
      else {
        context.report.warning(
          `Unable to get secret '${pair.name}' for resource '${resource.id}': ${text.error}`,
        );
      }
    }
  }
}
