import { makeEnvironment } from "../../internal/command-support/pcs/mod.ts";
import { errOut, out, parseWords, UsageError } from "../../internal/command-support/program/mod.ts";
import { restoreNode } from "../../internal/pcs/mod.ts";

export function restore(words: string[]): Promise<number> {
  const {
    start = false,
    force = false,
    _: [node, ...stray],
  } = parseWords(words, { start: { type: "boolean" }, force: { type: "boolean" } });
  if (node === undefined || stray.length > 0)
    throw new UsageError("restore takes one node; see --help");
  return restoreNode(node, { start, force }, makeEnvironment(), { out, err: errOut });
}
