/** Which parameters hold secrets. */
import { isTrue } from "../base/mod.ts";
import { type Element, parseXml } from "../xml/mod.ts";
import { HIDDEN, lineWithoutSecrets, PASSWORD_NAME } from "./text.ts";

/** Secret as the name of a parameter, but too common to be looked for in free text. */
const KEY_NAME = /key$|^(pin|pw)$|_kg$/i;
/** Agents call these private too, but their values are ordinary words in a log. */
const USER_NAME = /^(user|login)(.?name)?$/i;
const SECRET_DESCRIPTION = /pass(word|phrase)|secret|\b(api|access|auth\w*) (key|token)/i;
/** `password_file` and `passwd_script` say where a secret is. */
const LOCATION_NAME = /(file|path|script|dir)$/i;
/** What `cibsecret` leaves in the CIB. */
const KEPT_OUTSIDE = "lrm://";

export function isPasswordName(name: string): boolean {
  return PASSWORD_NAME.test(name) || KEY_NAME.test(name);
}

/** `marked`: the names that agents call private. */
export function isPrivateName(name: string, marked: ReadonlySet<string>): boolean {
  return marked.has(name) && !USER_NAME.test(name);
}

/** Whether a value of the configuration is a secret, or has one in it. */
export function isSecretSetting(name: string, value: string, marked: ReadonlySet<string>): boolean {
  if (value === "" || value === KEPT_OUTSIDE) return false;
  const isLocation = LOCATION_NAME.test(name) && value.startsWith("/");
  if (!isLocation && (isPasswordName(name) || isPrivateName(name, marked))) return true;
  return lineWithoutSecrets(value) !== value;
}

/** The value of a node attribute as reports show it. A score is no secret, whatever its resource is called. */
export function shownAttribute(name: string, value: string): string {
  const isSecret = !/^(master-|#health)/.test(name) && isSecretSetting(name, value, new Set());
  return isSecret ? HIDDEN : value;
}

/** Those marked private, and texts whose description says what they are: few agents use the mark. */
export function privateParameters(metadata: string | null): string[] {
  const parsed = parseXml(metadata ?? "");
  const secret = (parameter: Element): boolean =>
    isTrue(parameter.get("private")) ||
    (parameter.first("content")?.get("type") === "string" &&
      SECRET_DESCRIPTION.test(parameter.first("shortdesc")?.text ?? ""));
  const parameters = parsed.ok ? parsed.value.descendants("parameter") : [];
  return parameters.filter(secret).map((parameter) => parameter.get("name") ?? "");
}
