/** Compares what clients of libcpg have heard, in the lines that cpg-record.c prints. */

export interface Recording {
  name: string;
  node: number;
  lines: string[];
  /** The log of the ring on its node. */
  ringLog: string;
}

/** One of totem's rings. A client does not hear of one that ends before it is synchronized. */
interface TotemRing {
  id: string;
  joined: number[];
  left: number[];
}

/** What a client has heard from one ring until the next. */
interface Stretch {
  heard: string[];
  /** libquorum's line for the next ring; null unless it has heard of the same two rings. */
  nodes: string | null;
  /** False when the client has joined during the first ring, and so has heard only the end. */
  isWhole: boolean;
  /** All that its node has been in, from the first ring to the next. */
  rings: TotemRing[];
  /** The nodes that have joined, and of which the client had heard no message before the first ring. */
  newcomers: number[];
}

export interface Comparison {
  rings: string;
  events: number;
  /** Messages that only one has heard, because they were begun before its node met their sender's. */
  begunEarlier: number;
  agree: boolean;
}

function totemRings(log: string): TotemRing[] {
  const pattern =
    /membership \((\w+)\.(\w+)\) was formed. Members(?: joined:([ \d]+))?(?:left:| left:)?([ \d]*)/g;
  const ids = (text = ""): number[] => text.split(" ").filter(Boolean).map(Number);
  return [...log.matchAll(pattern)].map(([, rep, seq, joined, left]) => ({
    id: `${Number.parseInt(rep!, 16)}.${Number.parseInt(seq!, 16)}`,
    joined: ids(joined),
    left: ids(left),
  }));
}

/** By the ids of both rings. */
function stretchesOf({ lines, ringLog }: Recording): Map<string, Stretch> {
  const idOf = (line = ""): string => line.split(" ")[1] ?? "";
  const all = totemRings(ringLog);
  const at = (line?: string): number => all.findIndex(({ id }) => id === idOf(line));
  const nodeLines = lines.filter((line) => line[0] === "N");
  const stretches = new Map<string, Stretch>();
  const told: string[] = [];
  let heard: string[] = [];
  let newcomers: number[] = [];
  for (const line of lines.filter((text) => /^[MCIR] /.test(text))) {
    heard.push(line);
    if (!/^[IR]/.test(line)) continue;
    const start = told.at(-1);
    const next = nodeLines.findIndex((text) => idOf(text) === idOf(line));
    const earlier = told.length > 1 ? at(told.at(-2)) + 1 : 0;
    newcomers.push(...all.slice(earlier, at(start) + 1).flatMap(({ joined }) => joined));
    if (start !== undefined)
      stretches.set(`${idOf(start)} ${idOf(line)}`, {
        heard,
        nodes: idOf(nodeLines[next - 1]) === idOf(start) ? nodeLines[next]! : null,
        isWhole: start[0] === "R",
        rings: all.slice(at(start), at(line) + 1),
        newcomers,
      });
    newcomers = newcomers.filter((node) => !heard.some((text) => text.startsWith(`M ${node} `)));
    told.push(line);
    heard = [];
  }
  return stretches;
}

/** Totem's word for being in the same partition: both went through the same rings, neither leaving. */
function wentTogether(one: Stretch, other: Stretch, nodes: number[]): boolean {
  const [a, b] = [one, other].map(({ rings }) => rings.map(({ id }) => id).join());
  const changes = [one, other].flatMap(({ rings }) => rings.slice(1));
  return a === b && !changes.some(({ left }) => left.some((node) => nodes.includes(node)));
}

/**
 * Corosync finishes a message that a new ring has cut in two, and nodes that lack its beginning throw
 * it away. So the first message of a stock node that is new to `other` may be missing there.
 * libcpg does the same with a message in parts, which can be the first of any process on a new node.
 */
function withoutBegunEarlier(heard: string[], other: Stretch, stock: number[]): string[] {
  const firsts = other.newcomers
    .filter((node) => stock.includes(node))
    .map((node) => heard.find((line) => line.startsWith(`M ${node} `)));
  const firstsInParts = firstMessagesInParts(heard).filter((line) =>
    other.newcomers.some((node) => line.startsWith(`M ${node} `)),
  );
  const excused = [...firsts, ...firstsInParts];
  return heard.filter((line) => !excused.includes(line) || other.heard.includes(line));
}

/** The first message of each process, if libcpg had to send it in parts. */
function firstMessagesInParts(lines: string[]): string[] {
  const messages = lines.filter((line) => line[0] === "M");
  const bySender = Map.groupBy(messages, (line) => line.split(" ", 3).join());
  return [...bySender.values()]
    .map(([first]) => first!)
    .filter((line) => Number(line.split(" ")[3]) > 2 ** 20);
}

/** One entry for each stretch in which both clients' nodes were in the same partition. */
export function commonStretches(a: Recording, b: Recording, stock: number[]): Comparison[] {
  const ofB = stretchesOf(b);
  return [...stretchesOf(a)].flatMap(([rings, one]) => {
    const other = ofB.get(rings);
    if (other === undefined || !wentTogether(one, other, [a.node, b.node])) return [];
    const [x, y] = [
      withoutBegunEarlier(one.heard, other, stock),
      withoutBegunEarlier(other.heard, one, stock),
    ];
    const events = Math.min(x.length, y.length);
    const shorter = x.length === events ? one : other;
    const from = shorter.isWhole ? 0 : -events;
    const sameNodes = one.nodes === null || other.nodes === null || one.nodes === other.nodes;
    return {
      rings,
      events,
      begunEarlier: from === 0 ? one.heard.length + other.heard.length - x.length - y.length : 0,
      agree: sameNodes && x.slice(from).join() === y.slice(from).join(),
    };
  });
}

export interface PieceComparison {
  /** Messages in parts that the piece lacks, because its client joined between their parts. */
  joinedBetweenParts: number;
  agree: boolean;
}

/**
 * Whether a client has heard a piece of what another on its node has. Either may lose its ring first.
 * libcpg drops the parts of a message whose first part it has missed, which can only be a sender's first.
 */
export function comparePiece(piece: Recording, whole: Recording): PieceComparison {
  const [own = [], all = []] = [piece, whole].map(({ lines }) =>
    lines.filter((line) => /^[MCR] /.test(line)),
  );
  const at = own.length === 0 ? 0 : all.indexOf(own[0]!);
  const excused = firstMessagesInParts(all.slice(at));
  let [next, joinedBetweenParts] = [0, 0];
  for (const line of all.slice(at)) {
    if (next === own.length) break;
    if (line === own[next]) next += 1;
    else if (excused.includes(line)) joinedBetweenParts += 1;
    else return { joinedBetweenParts, agree: false };
  }
  return { joinedBetweenParts, agree: at >= 0 };
}
