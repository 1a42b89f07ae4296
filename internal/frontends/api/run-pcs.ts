import { z } from "zod";
import { GetoptError, parseLine } from "../../administration/pcs/mod.ts";
import { json, Word } from "./input.ts";
import type { Right } from "./permissions.ts";
import { form } from "./remote/form.ts";
import { type Dialect, jsonText, Route } from "./route.ts";

/**
 * What a user without root may have run, and the right that it takes. More words may follow, except
 * after a bare `status`. What changes root's hosts or tokens takes "full", as `known_hosts_change` does.
 */
export const runPcsCommands: Record<string, Right> = {
  "cluster auth": "full",
  "cluster corosync": "read",
  "cluster destroy": "full",
  "cluster disable": "write",
  "cluster enable": "write",
  "cluster node": "full",
  "cluster start": "write",
  "cluster stop": "write",
  "cluster sync": "full",
  "config restore": "full",
  "host auth": "full",
  "host deauth": "full",
  "pcsd deauth": "full",
  "pcsd status": "member",
  "pcsd sync-certificates": "full",
  "quorum device status": "read",
  "quorum status": "read",
  status: "read",
  "status corosync": "read",
  "status pcsd": "member",
  "status quorum": "read",
  "status status": "read",
};

/** These name a file that root would read or make. */
export const FILE_OPTIONS = /^(-f|--corosync_conf|--booth-conf|--booth-key|--token)/;

function rightOf(command: string[]): Right | undefined {
  return Object.entries(runPcsCommands).find(([name]) => {
    const words = name.split(" ");
    return (
      words.every((word, i) => command[i] === word) && (words.length > 1 || command.length === 1)
    );
  })?.[1];
}

/**
 * Options as pcs itself reads them, written anew as one word each; null when anything else stands
 * among them. `--debug` is dropped, since it may print tokens.
 */
export function onlyOptions(given: string[]): string[] | null {
  try {
    // The second `--` must come out as the only word: an option without its value would eat one.
    const { options, words, waitValue } = parseLine([...given, "--", "--"]);
    if (words.length !== 1 || words[0] !== "--") return null;
    const written = options.flatMap(([name, text]) => {
      const value = name === "--wait" ? (waitValue ?? "") : text;
      if (name === "--debug") return [];
      return value !== "" && name.startsWith("--") ? `${name}=${value}` : name + value;
    });
    // An empty value cannot be written so, and would take the next word.
    const again = parseLine([...written, "--", "--"]);
    return again.words.length === 1 && again.options.length === written.length ? written : null;
  } catch (error) {
    if (error instanceof GetoptError) return null;
    throw error;
  }
}

function answer(status: string, data: object = {}): Response {
  return jsonText(JSON.stringify({ status, data }, null, 2));
}

const dialect: Dialect = { ...form, methods: ["POST"], invalid: () => answer("error") };

/** More than any command has: each option may be given once. */
const MOST_OPTIONS = 128;

/** `POST /run_pcs`: pcs as root in the caller's name, a fixed set of commands only. */
export const runPcs = new Route(dialect, {
  right: "member",
  input: z.object({
    command: json(z.array(Word)).default([]),
    options: json(z.array(Word).max(MOST_OPTIONS).transform(onlyOptions)).default([]),
    stdin: z.string().default(""),
  }),
  async handle(world, { command, options, stdin }) {
    const right = rightOf(command);
    if (right === undefined || options === null) return answer("bad_command");
    const namesFile = options.some((option) => FILE_OPTIONS.test(option));
    if (!world.may(namesFile ? "full" : right)) return answer("permission_denied");
    const done = await world.run(["pcs", ...options, "--", ...command], stdin);
    return answer("ok", { stdout: done.stdout, stderr: done.stderr, code: done.code });
  },
});
