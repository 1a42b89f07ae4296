/** Does what a command has said agree with what the client saw? It knows commands only by their effects and their words. */
import { type Happening, SERVICES, type World } from "./world.ts";

export interface Typed {
  verb: string;
  args: string[];
  /** Null if it was killed. */
  code: number | null;
  /** The last line of its standard output. */
  last: string;
  output: string;
}

export interface Seen {
  happened: Happening[];
  /** On how many nodes web ran before. */
  copies: number;
  /** Nothing is off, broken, stopped, in standby or in maintenance. */
  wasWell: boolean;
  isNodeOff: boolean;
  /** The services that may be down, because somebody has stopped them or has taken their nodes away. */
  excused: string[];
}

const TELLS_OF_FAILURE =
  /DOWN|FAILED|NOT|RESTARTED|FENCED|time is up|still|maintenance until|because it needs/;

/** For a command that ran alone, and to its end. */
export function* disagreements(
  { verb, args, code, last, output }: Typed,
  seen: Seen,
  world: World,
): Generator<string> {
  const { happened, wasWell, excused } = seen;
  const [name = "", node] = args;
  const did = (what: string, resource: string) =>
    happened.filter((each) => each.what === what && each.resource === resource);
  const down = Object.keys(SERVICES).filter((each) => world.server(each) === null);
  if (code === 2) {
    if (happened.some(({ what }) => what !== "synced"))
      yield "it was refused, but something happened";
    if (
      wasWell &&
      verb !== "undo" &&
      !(verb === "restart" && node !== undefined) &&
      !/does not run on|add --yes/.test(output)
    )
      yield "it was refused, although all is well";
    return;
  }
  const [, subject = "", claim] = /^(\S+) (runs on|is stopped|is DOWN)/.exec(last) ?? [];
  if (
    subject in SERVICES &&
    (claim === "runs on") === down.includes(subject) &&
    !last.includes("without")
  )
    yield `its last sentence is untrue: ${subject} is ${down.includes(subject) ? "down" : "up"}`;
  const guestRestarted = did("started", "vm").length > 0 && did("stopped", "vm").length > 0;
  const wasMeant = name === "vm" && verb === "restart";
  if (guestRestarted && !wasMeant && (code === 0 || !/restarted/i.test(output)))
    yield "the guest was restarted, and the command does not say so";
  const hasFailure = happened.some(({ what }) => what === "failed");
  if (code !== 0) {
    if (!TELLS_OF_FAILURE.test(last)) yield "it has failed, but its last sentence does not say so";
    const hasMissedNode = verb === "sync" && seen.isNodeOff;
    if (!hasFailure && down.length === 0 && !/maintenance/.test(verb) && !hasMissedNode)
      yield "it has failed, although nothing went wrong";
    return;
  }
  if (hasFailure) yield "it has succeeded, although an operation has failed";
  for (const each of down.filter((service) => !excused.includes(service)))
    yield `it has succeeded, although ${each} is down`;
  if (!(name in SERVICES)) return;
  if (verb === "stop" && SERVICES[name]!.some((id) => world.nodesOf(id).length > 0))
    yield `a part of ${name} still runs`;
  if (/^(move|restart|reload|start)$/.test(verb) && down.includes(name))
    yield `${name} does not serve`;
  if (verb === "move" && node !== undefined && world.server(name) !== node)
    yield `${name} is not on ${node}`;
  const turns = node === undefined ? world.nodesOf(name) : [node];
  const done = { restart: "started", reload: "reloaded", sync: wasWell && "reloaded" }[verb];
  for (const each of done ? turns : [])
    if (!did(`${done}`, name).some((one) => one.node === each))
      yield `${name} was left out on ${each}`;
  if (verb === "restart" && seen.copies > 1 && did("gap", "web").length > 0)
    yield "all copies of web were stopped at once";
  if (verb === "restart" && did("promoted", "db").length > 1)
    yield "the database has switched twice";
}
