import { errOut } from "../../../internal/command-support/program/mod.ts";

/** Warns of a mistyped property or meta-attribute; `holder` names the element that it is set on. */
export async function warnOfSetting(holder: string, name: string, value: string): Promise<void> {
  const { settingMistake } = await import("../../../internal/foundations/cib/mod.ts");
  const mistake = settingMistake(holder, name, value);
  if (mistake !== null) errOut(`Warning: ${mistake}\n`);
}
