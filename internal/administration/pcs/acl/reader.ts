import { aclEnabled } from "../../../foundations/cib/mod.ts";
import { Element } from "../../../foundations/xml/mod.ts";
import type { PcsContext } from "../frame/context.ts";

const ROLE = "muster-reader";

/** Where ACLs are on, a reader of pcsd also needs a role. A user whom the ACLs know keeps the roles that it has. */
export async function admitReader(context: PcsContext, user: string): Promise<void> {
  const cib = await context.cib();
  if (!aclEnabled(cib)) return;
  const acls = cib.ensure("configuration").ensure("acls");
  if (acls.elements("acl_target").some((each) => (each.get("name") ?? each.id) === user)) return;
  const permission = new Element("acl_permission", {
    id: `${ROLE}-read`,
    kind: "read",
    xpath: "/cib",
  });
  if (acls.child("acl_role", ROLE) === null)
    acls.append(new Element("acl_role", { id: ROLE }, [permission]));
  acls.append(new Element("acl_target", { id: user }, [new Element("role", { id: ROLE })]));
  await context.pushCib();
}
