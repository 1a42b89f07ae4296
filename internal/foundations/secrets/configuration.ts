/** The secrets in a CIB. */
import type { Result } from "../base/mod.ts";
import { type Element, escapeAttribute } from "../xml/mod.ts";
import { isSecretSetting, privateParameters } from "./names.ts";

/** Stands for a secret of the configuration. */
export const MASK = "(secret)";

/** Attributes with free text: of settings and alert recipients, and of a bundle's container. */
const FREE_TEXT = ["value", "options", "run-command"];

interface Secret {
  element: Element;
  attribute: string;
  value: string;
}

interface Catalog {
  metadata(agent: string): Promise<Result<string, unknown>>;
}

/** Tells secrets by their names and values, and by what these agents call private. */
export async function secretTest(
  catalog: Catalog,
  agents: string[],
): Promise<(name: string, value: string) => boolean> {
  const described = [...new Set(agents)].filter((name) => /^(ocf|stonith):/.test(name));
  const texts = await Promise.all(described.map((name) => catalog.metadata(name)));
  const marked = new Set(texts.flatMap((text) => privateParameters(text.ok ? text.value : null)));
  return (name, value) => isSecretSetting(name, value, marked);
}

async function secretsIn(cibs: Element[], catalog: Catalog): Promise<Secret[]> {
  const elements = cibs.flatMap((cib) => [...cib.walk()]);
  const agents = elements
    .filter(({ name }) => name === "primitive" || name === "template")
    .map((each) => ["class", "provider", "type"].flatMap((name) => each.get(name) ?? []).join(":"));
  const isSecret = await secretTest(catalog, agents);
  return elements.flatMap((element) =>
    FREE_TEXT.flatMap((attribute) => {
      const value = element.get(attribute) ?? "";
      const name = element.name === "nvpair" ? (element.get("name") ?? "") : attribute;
      return isSecret(name, value) ? { element, attribute, value } : [];
    }),
  );
}

/** Changes `cib`, and tells whether it had a secret. */
export async function hideSecrets(cib: Element, catalog: Catalog): Promise<boolean> {
  const secrets = await secretsIn([cib], catalog);
  for (const { element, attribute } of secrets) element.set(attribute, MASK);
  return secrets.length > 0;
}

/** A dry run prints old and new values, and all of a resource that it moves into a group or clone. */
export async function hideSecretsInChanges(
  changes: string[],
  cibs: Element[],
  catalog: Catalog,
): Promise<string[]> {
  if (changes.length === 0) return changes;
  const hide = (line: string, { attribute, value }: Secret): string =>
    line
      .replaceAll(` ${attribute}="${escapeAttribute(value)}"`, ` ${attribute}="${MASK}"`)
      .replaceAll(` '${value}'`, ` '${MASK}'`);
  const secrets = await secretsIn(cibs, catalog);
  return changes.map((line) => secrets.reduce(hide, line));
}
