import { typedArgument } from "../frame/arguments.ts";

export const DISCOVERY: readonly string[] = ["always", "exclusive", "never"];

/** What a location constraint is for: a resource, or all whose names match. */
export interface Located {
  attribute: "rsc" | "rsc-pattern";
  value: string;
}

export function locatedResource(word: string): Located {
  const [type, value] = typedArgument(word, ["resource", "regexp"], "resource");
  return { attribute: type === "regexp" ? "rsc-pattern" : "rsc", value };
}
