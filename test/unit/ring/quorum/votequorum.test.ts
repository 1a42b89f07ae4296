import { describe, expect, test } from "bun:test";
import { type QuorumOptions, VoteQuorum } from "../../../../internal/ring/quorum/mod.ts";
import { decodeServiceHeader } from "../../../../internal/ring/wire/mod.ts";

const BASE: QuorumOptions = {
  enabled: true,
  votes: 1,
  expectedVotes: 3,
  twoNode: false,
  waitForAll: false,
  lastManStanding: false,
  lastManStandingWindowMs: 10_000,
  autoTieBreaker: null,
  allowDownscale: false,
  expectedVotesTracking: false,
  device: null,
};

/** Nodes whose messages reach all of their partition in one order, as on a ring. */
class Cluster {
  readonly nodes = new Map<number, VoteQuorum>();
  #partitions: number[][] = [];
  #seq = 1;
  #held: [number, Uint8Array][] | null = null;
  readonly #options: QuorumOptions;

  constructor(options: Partial<QuorumOptions>) {
    this.#options = { ...BASE, ...options };
  }

  boot(id: number): void {
    const quorum: VoteQuorum = new VoteQuorum(id, this.#options, {
      send: (message) => this.#send(id, message),
      changed: () => {},
      log: () => {},
    });
    this.nodes.set(id, quorum);
  }

  crash(id: number): void {
    this.nodes.delete(id);
  }

  /** As on a ring, what is sent meanwhile is delivered only when all have acted. */
  together(act: () => void): void {
    const held: [number, Uint8Array][] = [];
    this.#held = held;
    act();
    this.#held = null;
    for (const [from, message] of held) this.#send(from, message);
  }

  #send(from: number, message: Uint8Array): void {
    if (this.#held !== null) return void this.#held.push([from, message]);
    const peers = this.#partitions.find((ids) => ids.includes(from)) ?? [from];
    const header = decodeServiceHeader(message)!;
    for (const id of peers) this.nodes.get(id)?.deliver(header.fn, from, message);
  }

  /** The ring changes: each partition synchronizes by itself. */
  ring(...partitions: number[][]): void {
    this.#partitions = partitions;
    this.#seq += 4;
    for (const ids of partitions) {
      const change = { ring: { rep: ids[0]!, seq: this.#seq }, members: ids, transitional: ids };
      for (const id of ids) this.nodes.get(id)!.syncInit(change);
      const messages = ids.flatMap((id) =>
        this.nodes
          .get(id)!
          .syncMessages()
          .map((message) => ({ id, message })),
      );
      for (const { id, message } of messages) this.#send(id, message);
      for (const id of ids) this.nodes.get(id)!.syncActivate();
    }
  }

  quorate(...ids: number[]): boolean[] {
    return ids.map((id) => this.nodes.get(id)!.status().quorate);
  }
}

function started(options: Partial<QuorumOptions>, ...ids: number[]): Cluster {
  const cluster = new Cluster({ expectedVotes: ids.length, ...options });
  for (const id of ids) cluster.boot(id);
  cluster.ring(ids);
  return cluster;
}

describe("votequorum", () => {
  test("the majority lives on, the minority does not", () => {
    const cluster = started({}, 1, 2, 3);
    expect(cluster.quorate(1, 2, 3)).toEqual([true, true, true]);
    cluster.ring([1], [2, 3]);
    expect(cluster.quorate(1, 2, 3)).toEqual([false, true, true]);
    cluster.ring([1, 2, 3]);
    expect(cluster.quorate(1, 2, 3)).toEqual([true, true, true]);
  });

  test("two_node: either half lives on, but a fresh node waits for the other", () => {
    const options = { twoNode: true, waitForAll: true, expectedVotes: 2 };
    const cluster = new Cluster(options);
    cluster.boot(1);
    cluster.ring([1]);
    expect(cluster.quorate(1)).toEqual([false]);
    expect(cluster.nodes.get(1)!.status().flags).toEqual(["2Node", "WaitForAll"]);
    cluster.boot(2);
    cluster.ring([1, 2]);
    expect(cluster.quorate(1, 2)).toEqual([true, true]);
    cluster.ring([1], [2]);
    expect(cluster.quorate(1, 2)).toEqual([true, true]);
    expect(cluster.nodes.get(1)!.status()).toMatchObject({ neededVotes: 1, expectedVotes: 2 });
  });

  test("wait_for_all is lifted by a partition that has seen everybody", () => {
    const cluster = started({ waitForAll: true }, 1, 2, 3);
    cluster.ring([1, 2], [3]);
    cluster.crash(3);
    cluster.boot(3);
    cluster.ring([1, 2], [3]);
    expect(cluster.quorate(1, 2, 3)).toEqual([true, true, false]);
    cluster.ring([1, 2, 3]);
    cluster.ring([1], [2, 3]);
    expect(cluster.quorate(1, 2, 3)).toEqual([false, true, true]);
  });

  test("wait_for_all holds a majority back that has never been whole", () => {
    const cluster = new Cluster({ waitForAll: true });
    cluster.boot(1);
    cluster.boot(2);
    cluster.ring([1, 2]);
    expect(cluster.quorate(1, 2)).toEqual([false, false]);
    cluster.nodes.get(1)!.cancelWaitForAll();
    expect(cluster.quorate(1, 2)).toEqual([true, true]);
  });

  test("auto_tie_breaker: of two halves the one with the lowest node lives on", () => {
    const cluster = started({ autoTieBreaker: "lowest" }, 1, 2, 3, 4);
    cluster.ring([1, 2], [3, 4]);
    expect(cluster.quorate(1, 2, 3, 4)).toEqual([true, true, false, false]);
  });

  test.each([
    ["lowest", [1], [2]],
    ["highest", [2], [1]],
    ["lowest", [1, 2], [3, 4]],
  ] as const)(
    "auto_tie_breaker %s: %j stays the only side when %j boots apart",
    (rule, won, lost) => {
      const cluster = started({ autoTieBreaker: rule }, ...won, ...lost);
      cluster.ring([...won], [...lost]);
      for (const id of lost) cluster.boot(id);
      cluster.ring([...won], [...lost]);
      expect(cluster.quorate(won[0], lost[0])).toEqual([true, false]);
    },
  );

  test("auto_tie_breaker_node: highest, or the first of a list that is there", () => {
    const highest = started({ autoTieBreaker: "highest" }, 1, 2, 3, 4);
    highest.ring([1, 2], [3, 4]);
    expect(highest.quorate(1, 2, 3, 4)).toEqual([false, false, true, true]);
    const listed = started({ autoTieBreaker: [3, 1] }, 1, 2, 3, 4);
    listed.ring([1, 2], [3, 4]);
    expect(listed.quorate(1, 3)).toEqual([false, true]);
  });

  test("last_man_standing: after the window the remaining ones are the cluster", () => {
    const cluster = started({ lastManStanding: true }, 1, 2, 3, 4, 5);
    cluster.ring([1, 2, 3], [4, 5]);
    expect(cluster.nodes.get(1)!.status().neededVotes).toBe(3);
    for (const id of [1, 2, 3]) cluster.nodes.get(id)!.tick(10_001);
    expect(cluster.nodes.get(1)!.status()).toMatchObject({ neededVotes: 2, expectedVotes: 3 });
    cluster.ring([1, 2], [3]);
    expect(cluster.quorate(1, 2, 3)).toEqual([true, true, false]);
  });

  test("expected votes set by hand reach every node", () => {
    const cluster = started({}, 1, 2, 3);
    cluster.ring([1], [2, 3]);
    cluster.nodes.get(1)!.setExpectedVotes(1);
    expect(cluster.nodes.get(1)!.status()).toMatchObject({ quorate: true, neededVotes: 1 });
    expect(cluster.nodes.get(2)!.status().expectedVotes).toBe(3);
  });

  test("without a provider every membership may act", () => {
    expect(started({ enabled: false, expectedVotes: 9 }, 1).quorate(1)).toEqual([true]);
  });
});

describe("what a user may ask for", () => {
  test("expected votes: not below the present ones, which must still make a quorum", () => {
    const one = started({}, 1, 2, 3).nodes.get(1)!;
    expect([2, 3, 4, 5, 6].map((votes) => one.mayExpect(votes))).toEqual([
      false,
      true,
      true,
      true,
      false,
    ]);
  });

  test("expected votes: a side without quorum has none to lose", () => {
    expect(started({ expectedVotes: 5 }, 1).nodes.get(1)!.mayExpect(3)).toBe(true);
  });

  test("votes of a node: its partition must keep its quorum", () => {
    const cluster = started({}, 1, 2, 3);
    cluster.ring([1, 2], [3]);
    const one = cluster.nodes.get(1)!;
    expect(one.mayVote(9, 1)).toBe("unknown");
    // Two of three votes are here; without node 2's own only one of three would be.
    expect(one.mayVote(2, 0)).toBe(false);
    expect(one.mayVote(2, 3)).toBe(true);
    // Node 3 is away: its votes count for nothing in this partition.
    expect(one.mayVote(3, 9)).toBe(true);
  });
});

describe("a cluster that changes", () => {
  const reload = (cluster: Cluster, options: Partial<QuorumOptions>, ...ids: number[]): void => {
    for (const id of ids) cluster.nodes.get(id)!.reconfigure({ ...BASE, ...options });
  };

  test("a node counts the vote that a reload gives back to it", () => {
    const cluster = started({}, 1, 2, 3);
    reload(cluster, {}, 1, 2, 3);
    cluster.nodes.get(1)!.setVotes(3, 0);
    reload(cluster, {}, 1, 2, 3);
    for (const node of cluster.nodes.values()) expect(node.status().totalVotes).toBe(3);
  });

  test("votes that a reload takes back are no longer expected", () => {
    const cluster = started({}, 1, 2, 3);
    cluster.nodes.get(1)!.setVotes(2, 5);
    reload(cluster, {}, 1, 2, 3);
    for (const node of cluster.nodes.values())
      expect(node.status()).toMatchObject({ quorate: true, expectedVotes: 3, neededVotes: 2 });
  });

  test.each(["stopped", "still running"])("four less a node that is %s need two votes", (how) => {
    const cluster = started({}, 1, 2, 3, 4);
    if (how === "stopped") cluster.ring([1, 2, 3]);
    reload(cluster, { expectedVotes: 3, listed: [1, 2, 3] }, 1, 2, 3);
    if (how !== "stopped") cluster.ring([1, 2, 3], [4]);
    cluster.ring([1, 2], [3]);
    expect(cluster.quorate(1, 2, 3)).toEqual([true, true, false]);
  });

  test("a node that is added counts before it runs", () => {
    const cluster = started({}, 1, 2, 3);
    reload(cluster, { expectedVotes: 4 }, 1, 2, 3);
    cluster.ring([1, 2]);
    expect(cluster.quorate(1, 2)).toEqual([false, false]);
  });

  test("wait_for_all holds again after quorum was lost, until it is cancelled", () => {
    const cluster = started({ waitForAll: true }, 1, 2, 3);
    cluster.ring([1], [2], [3]);
    cluster.ring([1, 2], [3]);
    expect(cluster.quorate(1, 2)).toEqual([false, false]);
    cluster.nodes.get(1)!.cancelWaitForAll();
    expect(cluster.quorate(1, 2)).toEqual([true, true]);
  });

  test("the most votes ever expected are remembered until a user lowers them", () => {
    const cluster = started({ allowDownscale: true, expectedVotes: 3 }, 1, 2, 3, 4);
    cluster.nodes.get(4)!.announceLeaving();
    cluster.ring([1, 2, 3]);
    cluster.nodes.get(1)!.setExpectedVotes(3);
    expect([2, 4].map((id) => cluster.nodes.get(id)!.mostExpected)).toEqual([3, 4]);
  });

  test.each([1, 3])("tracked votes of node %i hold for all who start with it", (id) => {
    const cluster = new Cluster({ expectedVotesTracking: true });
    for (const each of [1, 2, 3, 4]) cluster.boot(each);
    cluster.nodes.get(id)!.expectAtLeast(7);
    cluster.ring([1, 2, 3]);
    expect(cluster.quorate(1, 2, 3)).toEqual([false, false, false]);
    cluster.ring([1, 2, 3, 4]);
    expect(cluster.quorate(1, 2, 3, 4)).toEqual([true, true, true, true]);
  });

  test("nodes that expect more votes share the quorum of those that they join together", () => {
    const cluster = started({ expectedVotesTracking: true }, 3, 4, 5);
    for (const id of [1, 2]) {
      cluster.boot(id);
      cluster.nodes.get(id)!.expectAtLeast(13);
    }
    cluster.ring([1, 2, 3, 4, 5]);
    expect(cluster.quorate(1, 2, 3)).toEqual([true, true, true]);
  });

  test("allow_downscale shrinks a cluster to the configured votes and no further", () => {
    const cluster = started({ allowDownscale: true, expectedVotes: 3 }, 1, 2, 3, 4, 5);
    const quorate = [5, 4, 3, 2].map((id) => {
      cluster.nodes.get(id)!.announceLeaving();
      cluster.ring([1, 2, 3, 4].slice(0, id - 1));
      return cluster.quorate(1)[0];
    });
    expect(quorate).toEqual([true, true, true, false]);
  });

  test("allow_downscale: a reload restores the bound that a user lowered during an outage", () => {
    const options = { allowDownscale: true, expectedVotes: 3 };
    const cluster = started(options, 1, 2, 3);
    cluster.ring([1]);
    cluster.nodes.get(1)!.setExpectedVotes(1);
    cluster.ring([1, 2, 3]);
    reload(cluster, options, 1, 2, 3);
    for (const id of [3, 2]) {
      cluster.nodes.get(id)!.announceLeaving();
      cluster.ring([1, 2].slice(0, id - 1));
    }
    expect(cluster.quorate(1)).toEqual([false]);
  });

  test.each(["after", "during"])("allow_downscale: a stop %s a cut helps no minority", (when) => {
    const cluster = started({ allowDownscale: true, expectedVotes: 3 }, 1, 2, 3, 4, 5, 6, 7);
    if (when === "after") cluster.ring([1, 2, 3], [4, 5, 6, 7]);
    // Without a ring nobody hears of it before the next synchronization.
    else cluster.ring();
    cluster.nodes.get(3)!.announceLeaving();
    cluster.ring([1, 2, 3], [4, 5, 6, 7]);
    cluster.ring([1, 2], [4, 5, 6, 7]);
    expect(cluster.quorate(1, 2, 4)).toEqual([false, false, true]);
  });

  test("a stopped node is removed beside a low expected_votes: only a majority gains", () => {
    const cluster = started({ expectedVotes: 1, listedVotes: 4 }, 1, 2, 3, 4);
    cluster.ring([1], [2, 3]);
    reload(cluster, { expectedVotes: 1, listedVotes: 3 }, 1, 2, 3);
    expect(cluster.quorate(1, 2, 3)).toEqual([false, true, true]);
  });

  test("last_man_standing: a window that ends while a minority forms gives it nothing", () => {
    const cluster = started({ lastManStanding: true }, 1, 2, 3, 4, 5);
    cluster.ring([1, 2, 3, 4]);
    const node = cluster.nodes.get(1)!;
    node.syncInit({ ring: { rep: 1, seq: 12 }, members: [1], transitional: [1] });
    node.tick(10_000);
    cluster.ring([1], [2, 3, 4]);
    expect(cluster.quorate(1, 2)).toEqual([false, true]);
  });
});

describe("a ring that forms twice", () => {
  function begin(cluster: Cluster, members: number[]): void {
    const change = { ring: { rep: members[0]!, seq: 8 }, members, transitional: members };
    for (const id of members) cluster.nodes.get(id)!.syncInit(change);
  }

  test.each([[[1, 2]], [[1, 2, 3]]])("two of five win no tie after an unfinished %j", (first) => {
    const cluster = started({ autoTieBreaker: "lowest", waitForAll: true }, 1, 2, 3, 4, 5);
    begin(cluster, first);
    cluster.ring([1, 2], [3, 4, 5]);
    expect(cluster.quorate(1, 3)).toEqual([false, true]);
  });

  test("the half that has lost a tie does not win it the second time", () => {
    const cluster = started({ autoTieBreaker: [1, 3] }, 1, 2, 3, 4);
    cluster.ring([1, 2], [3, 4]);
    cluster.ring([1, 2], [3, 4]);
    expect(cluster.quorate(1, 3)).toEqual([true, false]);
  });

  test("nor does one of the three that last_man_standing has left", () => {
    const cluster = started({ autoTieBreaker: "lowest", lastManStanding: true }, 1, 2, 3, 4);
    cluster.ring([1, 2, 3], [4]);
    for (const node of cluster.nodes.values()) node.tick(10_000);
    cluster.ring([1], [2, 3]);
    cluster.ring([1], [2, 3]);
    expect(cluster.quorate(1, 2)).toEqual([false, true]);
  });
});

test("two_node: a lone node may expect its peer again", () => {
  const cluster = started({ twoNode: true }, 1, 2);
  cluster.ring([1], [2]);
  const node = cluster.nodes.get(1)!;
  expect([node.mayExpect(2), node.mayVote(1, 1), node.mayVote(1, 0)]).toEqual([true, true, false]);
});

describe("a node that has learnt of more votes than its file has", () => {
  test.each([
    { members: [1, 2, 3], askedHere: true, expected: 3 },
    { members: [1, 2, 3], askedHere: false, expected: 5 },
    { members: [1, 2, 4], askedHere: true, expected: 5 },
    { members: [1, 2], askedHere: true, expected: 5 },
  ])("reloads: %j", ({ members, askedHere, expected }) => {
    const file = { ...BASE, listed: [1, 2, 3], listedVotes: 3 };
    const cluster = started(file, 1, 2, 3, 4, 5);
    cluster.ring([...members]);
    cluster.nodes.get(1)!.reconfigure(file, askedHere);
    expect(cluster.nodes.get(2)!.status().expectedVotes).toBe(expected);
  });
});

describe.each([
  [3, 1, 2],
  [1, 3, 2],
  [1, 2, 3],
])("a file that is edited on node 3 alone; %d, %d and %d reload in this order", (...order) => {
  const file = { ...BASE, listed: [1, 2, 3], listedVotes: 3 };

  test.each([
    { votes: 2, expectedVotes: 4, listedVotes: 4 },
    { expectedVotes: 4, listed: [1, 2, 3, 4], listedVotes: 4 },
  ])("counts on all, and so does its undoing: %j", (edit) => {
    const cluster = started(file, 1, 2, 3);
    const expectedAfter = (third: QuorumOptions): number[] => {
      cluster.together(() => {
        for (const id of order)
          cluster.nodes.get(id)!.reconfigure(id === 3 ? third : file, id === 3);
      });
      return [...cluster.nodes.values()].map((node) => node.status().expectedVotes);
    };
    expect(expectedAfter({ ...file, ...edit })).toEqual([4, 4, 4]);
    expect(expectedAfter(file)).toEqual([3, 3, 3]);
  });
});

describe.each([
  [1, 2, 3],
  [2, 1, 3],
  [3, 2, 1],
])("one reload, read by %d, %d and %d in this order", (...order) => {
  const file = { ...BASE, listed: [1, 2, 3], listedVotes: 3 };
  const RIGHT = ["3/3/3/2", "3/3/3/2", "3/3/3/2"];

  /** Expected, highest expected, total and needed votes of each node. */
  function reloaded(cluster: Cluster, asker: number, options: QuorumOptions = file): string[] {
    cluster.together(() => {
      for (const id of order) cluster.nodes.get(id)!.reloadBegins();
      for (const id of order) cluster.nodes.get(id)!.reconfigure(options, id === asker);
    });
    return [...cluster.nodes.values()]
      .map((node) => node.status())
      .map((is) => [is.expectedVotes, is.highestExpected, is.totalVotes, is.neededVotes].join("/"));
  }

  test("takes votes from one node and gives one back to another", () => {
    const cluster = started(file, 1, 2, 3);
    cluster.nodes.get(1)!.setVotes(1, 4);
    cluster.nodes.get(1)!.setVotes(2, 0);
    expect(reloaded(cluster, 3)).toEqual(RIGHT);
  });

  test("takes votes back while it changes another option", () => {
    const cluster = started(file, 1, 2, 3);
    cluster.nodes.get(1)!.setVotes(1, 2);
    expect(reloaded(cluster, 1, { ...file, waitForAll: true })).toEqual(RIGHT);
  });

  test("reaches a node that had no quorum when it told of more votes", () => {
    const cluster = started(file, 1, 2, 3);
    cluster.nodes.get(1)!.setExpectedVotes(5);
    for (const id of [2, 3]) cluster.boot(id);
    cluster.ring([1], [2], [3]);
    cluster.ring([1, 2, 3]);
    expect(reloaded(cluster, 2)).toEqual(RIGHT);
  });

  test("lowers the needed votes that a node has left behind", () => {
    const cluster = new Cluster(file);
    for (const id of order) cluster.boot(id);
    cluster.nodes.get(1)!.expectAtLeast(4);
    cluster.ring([1, 2, 3]);
    cluster.ring([1, 2, 3]);
    cluster.boot(1);
    cluster.ring([1, 2, 3]);
    expect(reloaded(cluster, 1)).toEqual(RIGHT);
  });
});

describe("a ring whose synchronization is broken off", () => {
  /** What node 1 of three tells within a second. */
  function told(...rings: number[][]): boolean[] {
    const reports: boolean[] = [];
    const one = new VoteQuorum(1, BASE, {
      send: () => {},
      changed: ({ quorate }) => reports.push(quorate),
      log: () => {},
    });
    const begin = (members: number[], seq: number) =>
      one.syncInit({ ring: { rep: 1, seq }, members, transitional: [1] });
    begin([1, 2, 3], 4);
    for (const id of [2, 3]) {
      const [info] = new VoteQuorum(id, BASE, { send() {}, changed() {}, log() {} }).syncMessages();
      one.deliver(decodeServiceHeader(info!)!.fn, id, info!);
    }
    one.syncActivate();
    expect(reports.splice(0)).toEqual([true]);
    for (const [at, members] of rings.entries()) begin(members, 8 + 4 * at);
    if (one.nextTick <= 1_000) one.tick(one.nextTick);
    return reports;
  }

  test("tells that it is too small, so that the watchdog starves in time", () => {
    expect(told([1])).toEqual([false]);
  });

  test("says nothing where the votes suffice, or are yet to come in", () => {
    expect([told([1, 2]), told([1], [1, 2, 3])]).toEqual([[], []]);
  });
});

test("wait_for_all waits for every node, but not for a quorum device that never votes", () => {
  const device = { votes: 1, syncTimeoutMs: 30_000 };
  const options = { waitForAll: true, device, expectedVotes: 5, listedVotes: 4 };
  const cluster = started(options, 1, 2, 3);
  expect(cluster.quorate(1, 2, 3)).toEqual([false, false, false]);
  cluster.boot(4);
  cluster.ring([1, 2, 3, 4]);
  expect(cluster.quorate(1, 2, 3, 4)).toEqual([true, true, true, true]);
});

test("a node that the others have given up does not get quorum back when a window ends", () => {
  const cluster = started({ lastManStanding: true }, 1, 2, 3, 4, 5);
  cluster.ring([1, 2, 3, 4]);
  const one = cluster.nodes.get(1)!;
  one.parted([2, 3, 4]);
  one.tick(one.nextTick);
  expect(one.status()).toMatchObject({ quorate: false, expectedVotes: 5 });
  cluster.ring([1, 2, 3, 4]);
  expect(cluster.quorate(1)).toEqual([true]);
});
