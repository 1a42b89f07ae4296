import { hostname } from "node:os";
import { printable } from "../../internal/base/mod.ts";
import { rootPrefix } from "../../internal/host/paths.ts";
import { errOut, out } from "../io.ts";
import { collectPart } from "./collect.ts";
import { IncidentError, type Missing, type Part, partJson, readIncident } from "./file.ts";
import { packPart } from "./pack.ts";
import { replay } from "./replay.ts";
import { partFrom, saveIncident } from "./save.ts";

const USAGE = `muster incident: what happened, in one file

Usage: muster incident COMMAND

  save FILE      packs configuration history, scheduler inputs, and membership and operation events of
                 this node and of all others that answer (through pcsd). It says which kinds of
                 secrets it removed, and which older documents it had no room for.
  replay FILE    shows the timeline, decides every transition again with its reasons, and compares it
                 with what was done. Exit code 1 when some transition comes out otherwise.
  part [NAME]    this node's own part, as JSON; what pcsd gives to the others

In a sandbox 'muster sandbox incident FILE' saves what all its nodes know.
`;

/** How long another node may take to pack its part. */
const PEER_MS = 60_000;

async function ownName(): Promise<string> {
  const { callEngine } = await import("../../internal/host/local-client.ts");
  const answer = await callEngine("info", {}).catch(() => null);
  return answer?.ok === true ? answer.value.nodeName : hostname();
}

async function ownPart(name: string): Promise<Part> {
  return packPart(collectPart(rootPrefix(), name));
}

async function* allParts(): AsyncGenerator<Part | Missing> {
  const own = await ownName();
  yield ownPart(own);
  const { nodeAccess } = await import("../pcs/nodes.ts");
  const access = nodeAccess(PEER_MS);
  for (const [node, host] of await access.known()) {
    if (node === own) continue;
    const answer = await access.call(host, "remote/incident");
    yield answer.ok ? partFrom(node, answer.body) : { node, why: "it does not answer, or refuses" };
  }
}

export async function main(argv: string[]): Promise<number> {
  const [verb, path] = argv;
  try {
    if (verb === "part") {
      for (const piece of partJson(await ownPart(argv[1] ?? (await ownName())))) out(piece);
      out("\n");
      return 0;
    }
    if (verb === "save" && path !== undefined) {
      for (const line of await saveIncident(path, allParts())) out(`${line}\n`);
      return 0;
    }
    if (verb === "replay" && path !== undefined) {
      const { lines, same } = replay(await readIncident(path));
      out(`${lines.map((line) => printable(line)).join("\n")}\n`);
      return same ? 0 : 1;
    }
  } catch (error) {
    if (!(error instanceof IncidentError)) throw error;
    errOut(`muster incident: ${error.message}\n`);
    return 1;
  }
  const asked = verb === "--help" || verb === "-h" || verb === "help";
  (asked ? out : errOut)(USAGE);
  return asked ? 0 : 1;
}
