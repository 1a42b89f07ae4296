import { carryDigests, replaceDigests } from "../../engine/scheduler/mod.ts";
import { upgradeCib } from "../../foundations/cib/mod.ts";
import {
  HIDDEN,
  isPasswordName,
  isPrivateName,
  lineWithoutSecrets,
  privateParameters,
  Sought,
} from "../../foundations/secrets/mod.ts";
import { Comment, type Element, parseXml, printXml } from "../../foundations/xml/mod.ts";
import { withoutArguments } from "./secret-arguments.ts";

/** Not passwords, and still nobody else's business. */
const PERSONAL_NAME = /private|^auth|auth$|login|^user|cert/i;
/** Named after a resource, whatever that is called; a replay needs them. */
const CLUSTER_ATTRIBUTE = /^(fail-count|last-failure|master)-/;
const FREE_TEXT = ["value", "description", "exit-reason", "options", "run-command"];
const WEB_HOOK = /^(https?:\/\/[^/?]+[/?]).+/i;
/** Some services take their token as the user's name. */
const WEB_USER = /^(https?:\/\/)[^/?]+(?=@)/i;

/** A line of a daemon's log, up to where it quotes an agent or the configuration. */
const OUR_WORDS =
  /^\w{3} +\d+ [\d:.]+ (\S+ muster-\w+ )?\[\d+\] .*?( output \[|, reason: |: Change in |$)/;

/** The meta-data of `class:provider:type`; null when it cannot be had. */
type Describe = (agent: string) => Promise<string | null>;

/** Removes the secrets of one node's documents and logs, and learns from each for the next. */
export class Secrets {
  /** What was removed, in words for the user. */
  readonly kinds = new Set<string>();
  readonly #describe: Describe;
  readonly #agents = new Set<string>();
  readonly #privateNames = new Set<string>();
  readonly #values = new Sought();
  /** Mostly ordinary words, so they are looked for only in what agents said. */
  readonly #arguments = new Sought();
  /** Of nodes and resources: they stay, even where somebody took one for a password. */
  readonly #ids = new Set<string>();

  constructor(describe: Describe) {
    this.#describe = describe;
  }

  /**
   * A CIB without secrets; null when it cannot be read, and so cannot be cleaned. Digests that were
   * made with a secret are made anew without it, so that a replay finds definitions unchanged (and
   * nobody can guess at the secret). `nowMs`: when it was saved, for rules that look at the time.
   * `compare` is shown both documents, if anything was removed.
   */
  async cib(
    xml: string,
    nowMs: number,
    localOffset = 0,
    compare?: (original: Element, hidden: Element) => void,
  ): Promise<string | null> {
    const parsed = parseXml(xml);
    if (!parsed.ok) return null;
    const upgraded = upgradeCib(parsed.value);
    const original = upgraded.ok ? upgraded.value : parsed.value;
    const hidden = original.clone();
    const all = [...hidden.walk()];
    await this.#learn(all);
    const changed = all.filter((element) => this.#clean(element)).length;
    const repeated = all.filter((element) =>
      rewrite(element, (text, name) =>
        this.#values.hide(name === "exit-reason" ? this.#arguments.hide(text) : text),
      ),
    ).length;
    // Also where nothing was hidden: the history outlives a password, and its resource.
    if (upgraded.ok) carryDigests(original, hidden, nowMs, localOffset, HIDDEN);
    else replaceDigests(hidden, () => HIDDEN);
    if (changed + repeated > 0) compare?.(original, hidden);
    return printXml(hidden);
  }

  /** Best called after the documents: agents print their passwords in any form. */
  line(line: string): string {
    const ours = OUR_WORDS.exec(line)?.[0] ?? "";
    const text = ours + this.#arguments.hide(line.slice(ours.length));
    return lineWithoutSecrets(this.#values.hide(text), (kind) => this.kinds.add(kind));
  }

  async #learn(all: Element[]): Promise<void> {
    for (const element of all) {
      for (const name of element.get("op-secure-params")?.match(/\S+/g) ?? [])
        this.#privateNames.add(name);
      if (element.name === "node") this.#ids.add(element.get("uname") ?? "");
      if (element.name !== "primitive" && element.name !== "template") continue;
      this.#ids.add(element.id);
      const agent = ["class", "provider", "type"]
        .flatMap((name) => element.get(name) ?? [])
        .join(":");
      if (this.#agents.has(agent) || !/^(ocf|stonith)(:\w[\w.+-]*)+$/.test(agent)) continue;
      this.#agents.add(agent);
      for (const name of privateParameters(await this.#describe(agent)))
        this.#privateNames.add(name);
    }
  }

  /** True when a value was hidden. */
  #clean(element: Element): boolean {
    if (element.children.some((child) => child instanceof Comment)) {
      element.children = element.children.filter((child) => !(child instanceof Comment));
      this.kinds.add("comments");
    }
    // Parameters of an operation or an agent stand as attributes.
    if (element.name === "attributes" || element.name === "parameters") {
      return element.attributeNames().filter((name) => this.#hide(element, name, name)).length > 0;
    }
    if (element.name === "nvpair" && this.#hide(element, "value", element.get("name") ?? ""))
      return true;
    return rewrite(element, (text, attribute) => {
      const rest = element.name === "recipient" ? this.#onlyHost(text) : this.#withoutSecrets(text);
      const name = attribute === "value" ? (element.get("name") ?? "") : attribute;
      if (element.ancestor("node_state") !== null) return rest;
      return withoutArguments(name, rest, (word) =>
        this.#found("arguments of commands", word, this.#arguments),
      );
    });
  }

  #withoutSecrets(text: string): string {
    return lineWithoutSecrets(text, (kind, value) => this.#found(kind, value));
  }

  /** Whoever knows the address of a web hook may use it. */
  #onlyHost(text: string): string {
    const hide = (_: string, kept: string): string => {
      // The path or the user alone may be an ordinary word.
      this.#found("tokens in addresses", text);
      return kept + HIDDEN;
    };
    // The user last: a password beside it is to be looked for in the logs.
    return this.#withoutSecrets(text.replace(WEB_HOOK, hide)).replace(WEB_USER, hide);
  }

  #hide(element: Element, attribute: string, name: string): boolean {
    const value = element.get(attribute);
    if (value === null) return false;
    if (
      CLUSTER_ATTRIBUTE.test(name) &&
      (element.ancestor("node_state") ?? element.ancestor("node"))
    )
      return false;
    if (isPasswordName(name)) this.#found("passwords, keys and tokens", value);
    else if (isPrivateName(name, this.#privateNames))
      this.#found("parameters that agents call private", value);
    else if (PERSONAL_NAME.test(name)) this.kinds.add("user names and other credentials");
    else return false;
    element.set(attribute, HIDDEN);
    return true;
  }

  #found(kind: string, value: string, sought: Sought = this.#values): void {
    this.kinds.add(kind);
    // An agent's output is logged line by line.
    for (const text of [value, ...value.split(/\r?\n/)]) {
      if (!this.#ids.has(text)) sought.add(text);
    }
  }
}

/** True when some free text of the element came out otherwise. */
function rewrite(element: Element, change: (text: string, attribute: string) => string): boolean {
  let changed = false;
  for (const name of FREE_TEXT) {
    const text = element.get(name);
    if (text === null) continue;
    element.set(name, change(text, name));
    changed ||= element.get(name) !== text;
  }
  return changed;
}
