/** Changes by an XPath that does not select an ordinary element. The CIB takes them in another form. */

import type { CibRefusal, CibSource } from "../../../internal/command-support/crm/mod.ts";
import { err, ok, type Result } from "../../../internal/foundations/base/mod.ts";
import { CibFailures, type CibRequest, diffCib } from "../../../internal/foundations/cib/mod.ts";
import {
  findAttributes,
  findXPath,
  mayEndInAttribute,
  XPathLimitError,
} from "../../../internal/foundations/xml/mod.ts";

/**
 * The request to send for `request`. Attributes are deleted by a patch, which nodes of every version
 * read alike. They cannot be modified or replaced: the input for that is an element.
 */
export async function resolveXPathChange(
  source: CibSource,
  request: CibRequest,
): Promise<Result<CibRequest, CibRefusal>> {
  const { xpath, ...rest } = request;
  const { operation, user } = rest;
  if (xpath === undefined || !/^(delete|modify|replace)/.test(operation)) return ok(request);
  if (operation === "replace" && xpath === "/cib" && rest.input?.name === "cib") return ok(rest);
  if (!mayEndInAttribute(xpath)) return ok(request);
  const whole = await source.request({
    operation: "query",
    ...(user === undefined ? {} : { user }),
  });
  if (!whole.ok) return whole;
  const before = whole.value.output!;
  const after = before.clone();
  try {
    const attributes = findAttributes(after, xpath);
    if (attributes.length === 0) return ok(request);
    if (!operation.startsWith("delete")) return err({ ...CibFailures.noObject, output: null });
    const owners = new Set(attributes.map(({ parent }) => parent));
    // Elements and attributes in one XPath: deleting only some of them would be a surprise.
    if (findXPath(after, xpath)!.length > owners.size)
      return err({ ...CibFailures.invalid, output: null });
    const meant = operation === "delete_all" ? attributes : attributes.slice(0, 1);
    for (const { parent, name } of meant) parent.unset(name);
  } catch (error) {
    if (!(error instanceof XPathLimitError)) throw error;
    return err({ ...CibFailures.tooCostly, message: error.message, output: null });
  }
  const patch = diffCib(before, after);
  if (patch === null) return err({ ...CibFailures.invalid, output: null });
  patch.first("version")?.remove();
  return ok({ ...rest, operation: "apply_patch", input: patch });
}
