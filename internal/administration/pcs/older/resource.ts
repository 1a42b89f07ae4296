import { isPair, lastWord, type OlderForms, section, withTodaysRole } from "./form.ts";
import type { OptionList } from "./options.ts";

/** Words that begin a part of `resource create` and `resource update`. */
const KEYWORDS = ["op", "meta", "clone", "promotable", "master", "bundle", "group"];

/** Meta attributes that have an effect only on a clone. */
const OF_A_CLONE =
  /^((master|promoted|clone)-(node-)?max|clone-min|notify|ordered|interleave|globally-unique)=/;

function belongsToClone(word: string): boolean {
  return OF_A_CLONE.test(word);
}

/** The words cut before each keyword. The first part has no keyword, and may be empty. */
function partsOf(words: readonly string[]): string[][] {
  const parts: string[][] = [[]];
  for (const word of words) {
    if (KEYWORDS.includes(word)) parts.push([word]);
    else parts.at(-1)!.push(word);
  }
  return parts;
}

/** Only an operation's `role` is a role: an agent may have a parameter of that name. */
function withTodaysOperationRoles(words: readonly string[]): string[] {
  return partsOf(words).flatMap((part) => (part[0] === "op" ? part.map(withTodaysRole) : part));
}

/** `--clone` and `--master` stood for the keyword in their place. Returns whether one was given. */
function placeKeyword(words: string[], options: OptionList, wordsBefore: number): boolean {
  const option = ["--clone", "--cloneopt", "--master"].find((name) => options.has(name));
  if (option === undefined) return false;
  const place = options.wordsBefore.get(option)! - wordsBefore;
  options.take(option === "--cloneopt" ? "--clone" : option);
  const keyword = option === "--master" ? "master" : "clone";
  words.splice(place < 0 ? words.length : place, 0, keyword, ...options.takeAll("--cloneopt"));
  return true;
}

/** `resource create ID AGENT [params] ... [--clone | --master | master] [OPTION=VALUE]...`. */
function create(args: string[], options: OptionList, name: string[]): string[] | null {
  const [id, agent, ...words] = args;
  if (id === undefined || agent === undefined) return null;
  const head = [...name, id, agent];
  const hadOption = placeKeyword(words, options, head.length);
  if (words[0] === "params") words.shift();
  const parts = partsOf(withTodaysOperationRoles(words));
  const places = parts.filter(([word = ""]) => !["", "op", "meta"].includes(word) && !isPair(word));
  // After another keyword, `master` is the id of a clone, bundle or group.
  const [wrapper] = places.filter(([word]) => KEYWORDS.includes(word!));
  const isMaster = wrapper?.[0] === "master";
  if (wrapper === undefined || (!isMaster && !hadOption)) return [...head, ...parts.flat()];
  const cloneMeta = wrapper.slice(1);
  const others = parts.filter((part) => part !== wrapper);
  // Until pcs 0.9.157, `--clone meta notify=true` set the attribute on the clone.
  const primitive = others.flatMap((part) => {
    if (part[0] !== "meta") return part;
    cloneMeta.push(...part.filter(belongsToClone));
    return section(
      "meta",
      part.slice(1).filter((word) => !belongsToClone(word)),
    );
  });
  if (cloneMeta.length > 0) options.add("--future");
  const keyword = isMaster ? ["promotable", `${id}-master`] : [wrapper[0]!];
  return [...head, ...primitive, ...keyword, ...section("meta", cloneMeta)];
}

/** `resource master [MASTER-ID] ID [meta] [OPTION=VALUE]...`. Later lines of a script name the master. */
function master(args: string[]): string[] {
  const ids = args.filter((word) => word !== "meta" && !isPair(word)).reverse();
  if (ids.length === 1) ids.push(`${ids[0]}-master`);
  return ["resource", "promotable", ...ids, ...section("meta", args.filter(isPair))];
}

/** `resource | stonith [show] [ID... | --full | --groups]` showed either state or configuration. */
function show(ids: string[], options: OptionList, noun: string): string[] {
  if (noun === "resource" && options.takeFlag("--groups")) return [noun, "group", "list", ...ids];
  const full = options.takeFlag("--full") || options.takeFlag("--all");
  return full || ids.length > 0 ? [noun, "config", ...ids] : [noun, "status"];
}

/** The same without the word `show`, which was the default. */
function showByDefault(args: string[], options: OptionList, noun: string): string[] | null {
  const hasOlderOption = options.has("--full") || options.has("--groups");
  return args.length === 0 && hasOlderOption ? show([], options, noun) : null;
}

/** `[ID [NODE [OPERATION [INTERVAL]]]]` of the fail count commands, with today's names. */
function namedFilter(args: readonly string[]): string[] {
  const names = ["", "node=", "operation=", "interval="];
  const firstPair = args.findIndex(isPair);
  return args.map((word, i) => (firstPair >= 0 && i >= firstPair ? "" : (names[i] ?? "")) + word);
}

/** Only a constraint that stays can have a lifetime. */
function move(args: string[], options: OptionList): string[] | null {
  options.take("--autodelete");
  const hasLifetime = args.some((word) => word.startsWith("lifetime="));
  return hasLifetime ? ["resource", "move-with-constraint", ...args] : null;
}

function updateDefaults(args: string[], _options: OptionList, name: string[]): string[] | null {
  return args.length > 0 && isPair(args[0]!) ? [...name, "update", ...args] : null;
}

export const RESOURCE_FORMS: OlderForms = [
  ["resource create", create],
  ["resource master", master],
  [
    "resource update",
    (args, _options, name) => [
      ...name,
      ...args.slice(0, 1),
      ...withTodaysOperationRoles(args.slice(1)),
    ],
  ],
  ["resource op add", (args, _options, name) => [...name, ...args.map(withTodaysRole)]],
  ["resource|stonith show", (args, options, [noun]) => show(args, options, noun!)],
  ["resource|stonith", (args, options, [noun]) => showByDefault(args, options, noun!)],
  ["status resources", (args, options) => showByDefault(args, options, "resource")],
  ["status groups", (args) => ["resource", "group", "list", ...args]],
  ["resource|stonith defaults", updateDefaults],
  ["resource|stonith op defaults", updateDefaults],
  ["resource move", move],
  [
    "resource move|move-with-constraint|ban|clear",
    (_args, options) => {
      options.rename("--master", "--promoted");
      return null;
    },
  ],
  ["resource failcount show", (args, _options, name) => [...name, ...namedFilter(args)]],
  ["resource failcount reset", (args) => ["resource", "cleanup", ...namedFilter(args)]],
  [
    "resource|stonith cleanup|refresh",
    (args, options, name) => {
      options.rename("--full", "--strict");
      return [...name, ...args, ...options.takeAsPairs("node")];
    },
  ],
  [
    "resource bundle create|reset|update",
    (args, options, name) => {
      // With --force, today's pcs stores an option of this name.
      if (options.has("--force")) return null;
      return [...name, ...args.map((word) => word.replace(/^masters=/, "promoted-max="))];
    },
  ],
  ["acl|alert show", lastWord("config")],
  ["tag list", lastWord("config")],
];
