/** Masks the values that an export would replace by references. */
import type { AgentCatalog } from "../pcs/mod.ts";
import { type Element, escapeAttribute } from "../xml/mod.ts";
import { MASK } from "./mapping/attributes.ts";
import { agentNames, secretTest } from "./plan/agents.ts";

/** Attributes with free text: of settings and alert recipients, and of a bundle's container. */
const FREE_TEXT = ["value", "options", "run-command"];

interface Secret {
  element: Element;
  attribute: string;
  value: string;
}

async function secretsIn(cib: Element, catalog: AgentCatalog): Promise<Secret[]> {
  const isSecret = await secretTest(catalog, agentNames(cib));
  return [...cib.walk()].flatMap((element) =>
    FREE_TEXT.flatMap((attribute) => {
      const value = element.get(attribute) ?? "";
      const name = element.name === "nvpair" ? (element.get("name") ?? "") : attribute;
      return isSecret(name, value) ? { element, attribute, value } : [];
    }),
  );
}

/** Changes `cib`, and tells whether it had a secret. */
export async function hideSecrets(cib: Element, catalog: AgentCatalog): Promise<boolean> {
  const secrets = await secretsIn(cib, catalog);
  for (const { element, attribute } of secrets) element.set(attribute, MASK);
  return secrets.length > 0;
}

/** A dry run prints a value that it replaces, and all of a resource that it moves into a group or clone. */
export async function hideSecretsInChanges(
  changes: string[],
  cib: Element,
  catalog: AgentCatalog,
): Promise<string[]> {
  const secrets = await secretsIn(cib, catalog);
  const hide = (line: string, { attribute, value }: Secret): string =>
    line
      .replaceAll(` ${attribute}="${escapeAttribute(value)}"`, ` ${attribute}="${MASK}"`)
      .replaceAll(` ${attribute}: '${value}' `, ` ${attribute}: '${MASK}' `);
  return changes.map((line) => secrets.reduce(hide, line));
}
